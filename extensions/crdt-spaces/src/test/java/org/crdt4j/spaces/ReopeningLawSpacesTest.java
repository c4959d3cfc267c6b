// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.crdt4j.failures.ReopeningLaw;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A space of a server or of a device keeps every write that has returned, whichever calls have failed. */
@Tag("slow")
@Timeout(600)
final class ReopeningLawSpacesTest {

    private static final String SPACE = "shop";

    private final Store store = new MemoryStore();
    private final List<LostChangesException> losses = new CopyOnWriteArrayList<>();

    static LongStream seeds() {
        return ReopeningLaw.seeds(8);
    }

    private SpacesBuilder builder(Line line) {
        return Spaces.builder("process")
                .store(line.store())
                .codec(ReopeningLaw.CODEC)
                .patience(Processes.LONG)
                .onLost(losses::add);
    }

    private abstract class InOneSpace implements ReopeningLaw.Way {

        private final Supplier<Spaces> opener;
        Spaces spaces;

        InOneSpace(Supplier<Spaces> opener) {
            this.opener = opener;
            spaces = opener.get();
        }

        void check(long seed) {
            try {
                ReopeningLaw.check(this, seed, 3, 40);
            } finally {
                spaces.close();
            }
            assertEquals(List.of(), losses);
        }

        @Override
        public Space objects() {
            return spaces.space(SPACE);
        }

        @Override
        public void transaction(Consumer<ReplicaObjects> changes) {
            objects().update(changes);
        }

        @Override
        public void listen(Runnable listener) {
            objects().onChange("", change -> listener.run());
        }

        /* The space is loaded here, so that the next fault hits a call and not the load. */
        @Override
        public boolean recover() {
            objects().confirm(() -> {}).join();
            objects().counter("failures").increment();
            return false;
        }

        @Override
        public void reopen() {
            spaces.close();
            spaces = opener.get();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void server(long seed) {
        try (Spaces other = builder(new Line(store)).open()) {
            new InOneSpace(() -> builder(new Line(store)).open()) {
                @Override
                public Space peer() {
                    objects().confirm(() -> {}).join();
                    other.space(SPACE).refresh();
                    return other.space(SPACE);
                }
            }.check(seed);
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("long")
    void device(long seed) throws Exception {
        try (Devices devices = new Devices()) {
            Devices.Server server =
                    devices.server(new MemoryStore(), builder -> builder.codec(ReopeningLaw.CODEC), limits -> limits);
            Cable cable = new Cable(server.endpoint());
            new InOneSpace(
                    () -> builder(new Line(store)).server(cable, () -> "ann").open()) {
                @Override
                public Space peer() {
                    cable.cut(); // a new connection ends the pause after a failed round, whose timer does not run here
                    cable.mend();
                    var synced = objects().sync().synced();
                    Line.until(() -> {
                        spaces.reconnect();
                        return synced.isDone();
                    });
                    synced.join();
                    return server.space(SPACE);
                }
            }.check(seed);
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void faultyValues_costOnlyTheirObjects(long seed) {
        InOneSpace way = new InOneSpace(() -> builder(new Line(store)).open()) {
            @Override
            public Space peer() {
                throw new AssertionError("this history has no peer");
            }
        };
        try {
            ReopeningLaw.checkBesideFaultyValues(way, seed, 3, 15);
        } finally {
            way.spaces.close();
        }
        assertEquals(List.of(), losses);
    }

    @Test
    void spaceThatRanOutOfHeap_refusesChangesUntilTheEarlierOnesAreStored() {
        Line line = new Line(store);
        try (Spaces spaces = builder(line).open()) {
            Space space = spaces.space(SPACE);
            line.holdCommitOfChanges();
            CompletableFuture<Void> earlier =
                    space.confirm(() -> space.text("note").append("before"));
            assertThrows(
                    OutOfMemoryError.class,
                    () -> space.text("note").update(text -> {
                        text.append(" half");
                        throw new OutOfMemoryError("on purpose");
                    }));
            assertThrows(IllegalStateException.class, () -> space.text("note").append(" refused"));

            line.mend();
            earlier.join();
            space.text("note").append(" after");
        }
        try (Spaces spaces = builder(new Line(store)).open()) {
            assertEquals("before after", spaces.space(SPACE).text("note").toString());
        }
        assertEquals(List.of(), losses);
    }
}
