// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.crdt4j.versions.Version.NEWER;
import static org.crdt4j.versions.Version.OLDER;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.crdt4j.versions.Version;
import org.crdt4j.versions.VersionsLaw;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two versions of an application exchange deltas and export files. */
final class VersionsLawTest {

    @Test
    void deltas() throws Exception {
        VersionsLaw.check(
                new ThroughOlder((from, to) -> from.deltasSince(to.version()).forEach(to::receive)));
    }

    @Test
    void exports(@TempDir Path directory) throws Exception {
        VersionsLaw.check(new ThroughOlder((from, to) -> {
            Path file = directory.resolve(from.id() + "-" + to.id());
            from.exportTo(file);
            to.importFrom(file);
        }));
    }

    /** After each exchange the older replica compacts, and the newer one is replaced by one that has all its data from the older. */
    private static final class ThroughOlder implements VersionsLaw.Way {

        private final Map<Version, Replica> replicas = new EnumMap<>(Map.of(OLDER, open(OLDER), NEWER, open(NEWER)));
        private final BiConsumer<Replica, Replica> send;

        ThroughOlder(BiConsumer<Replica, Replica> send) {
            this.send = send;
        }

        private static Replica open(Version version) {
            return Replica.builder(version.name()).codec(version.codec()).open();
        }

        @Override
        public Replica at(Version version) {
            return replicas.get(version);
        }

        @Override
        public void concurrently(Runnable writes) {
            writes.run();
            send.accept(at(NEWER), at(OLDER));
            at(OLDER).compact(List.of(at(OLDER).version()));
            replicas.put(NEWER, open(NEWER));
            send.accept(at(OLDER), at(NEWER));
        }
    }
}
