// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.crdt4j.versions.Version.NEWER;
import static org.crdt4j.versions.Version.OLDER;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.crdt4j.replica.Replica;
import org.crdt4j.versions.Version;
import org.crdt4j.versions.VersionsLaw;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After each exchange, each of two versions of an application opens the directory that the other has written. */
@Tag("slow")
final class VersionsLawStorageTest implements VersionsLaw.Way {

    private final Map<Version, Replica> replicas = new EnumMap<>(Version.class);
    private int restarts;
    private boolean writesSnapshots;

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        replicas.values().forEach(Replica::close);
    }

    @ParameterizedTest(name = "with snapshots: {0}")
    @ValueSource(booleans = {false, true})
    void bothVersions_readWhatWasMeant(boolean withSnapshots) throws Exception {
        writesSnapshots = withSnapshots;
        open();
        VersionsLaw.check(this);
    }

    private void open() {
        for (Version version : Version.values()) {
            String name = "replica-" + ((version == OLDER ? 0 : 1) + restarts) % 2;
            replicas.put(
                    version,
                    Replica.builder(name)
                            .codec(version.codec())
                            .storage(DurableStorage.open(directory.resolve(name), Durability.PROCESS_CRASH))
                            .open());
        }
    }

    @Override
    public Replica at(Version version) {
        return replicas.get(version);
    }

    @Override
    public void concurrently(Runnable writes) {
        writes.run();
        at(NEWER).deltasSince(at(OLDER).version()).forEach(at(OLDER)::receive);
        at(OLDER).deltasSince(at(NEWER).version()).forEach(at(NEWER)::receive);
        if (writesSnapshots) {
            replicas.values().forEach(Replica::checkpoint);
        }
        close();
        restarts++;
        open();
    }
}
