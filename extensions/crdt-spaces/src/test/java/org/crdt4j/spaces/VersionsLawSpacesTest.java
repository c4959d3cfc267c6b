// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.versions.Version.NEWER;

import java.util.EnumMap;
import java.util.Map;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.versions.Version;
import org.crdt4j.versions.VersionsLaw;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two versions of an application share a space, as processes on one store and as clients of one server. */
@Tag("slow")
final class VersionsLawSpacesTest {

    private static final String SPACE = "jobs";

    private final Map<Version, Spaces> running = new EnumMap<>(Version.class);

    @AfterEach
    void close() {
        running.values().forEach(Spaces::close);
    }

    private abstract class InOneSpace implements VersionsLaw.Way {

        abstract Spaces open(Version version);

        final void restart() {
            close();
            for (Version version : Version.values()) {
                running.put(version, open(version));
            }
        }

        final void check() throws Exception {
            restart();
            VersionsLaw.check(this);
        }

        @Override
        public final Space at(Version version) {
            return running.get(version).space(SPACE);
        }
    }

    @Test
    void processes() throws Exception {
        try (Processes processes = new Processes(new MemoryStore())) {
            new InOneSpace() {
                @Override
                Spaces open(Version version) {
                    return processes
                            .start(new Line(processes.store).deaf(), builder -> builder.codec(version.codec()))
                            .spaces();
                }

                /* A process learns of the other's changes when it commits, so the commits wait for all writes. */
                @Override
                public void concurrently(Runnable writes) {
                    running.keySet().forEach(version -> at(version).refresh());
                    processes.started().forEach(process -> process.line().holdCommitOfChanges());
                    writes.run();
                    processes.started().forEach(process -> process.line().mend());
                    restart();
                }
            }.check();
        }
    }

    @Test
    @Tag("long")
    void clients() throws Exception {
        try (Devices devices = new Devices()) {
            Devices.Server server =
                    devices.server(new MemoryStore(), builder -> builder.codec(NEWER.codec()), limits -> limits);
            Map<Version, Store> files = new EnumMap<>(Version.class);
            Map<Version, Cable> cables = new EnumMap<>(Version.class);
            new InOneSpace() {
                @Override
                Spaces open(Version version) {
                    Cable cable = new Cable(server.endpoint());
                    cable.cut();
                    cables.put(version, cable);
                    return Spaces.builder("device")
                            .store(new Line(files.computeIfAbsent(version, none -> new MemoryStore())).store())
                            .server(cable, version::name)
                            .codec(version.codec())
                            .patience(Processes.LONG)
                            .open();
                }

                @Override
                public void concurrently(Runnable writes) {
                    writes.run();
                    cables.values().forEach(Cable::mend);
                    for (int round = 0; round < 2; round++) {
                        running.keySet().forEach(this::synchronize);
                    }
                    restart();
                }

                private void synchronize(Version version) {
                    var synced = at(version).sync().synced();
                    Line.until(() -> {
                        running.get(version).reconnect();
                        return synced.isDone();
                    });
                    synced.join();
                }
            }.check();
        }
    }
}
