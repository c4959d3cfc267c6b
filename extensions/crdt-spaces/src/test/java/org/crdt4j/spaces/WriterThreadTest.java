// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.LatticeVariable;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.threads.Threads;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each kind of code that an application gives to spaces notes whether the writer has called it. */
final class WriterThreadTest {

    private static final Set<String> CALLED = ConcurrentHashMap.newKeySet();
    private static final Set<String> CALLED_BY_THE_WRITER = ConcurrentHashMap.newKeySet();

    private static <T> T note(String code, T result) {
        CALLED.add(code);
        if (Threads.isWriter(Thread.currentThread())) {
            CALLED_BY_THE_WRITER.add(code);
        }
        return result;
    }

    record Item(int number) {
        Item {
            note("constructor", number);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Item item && note("equals", number == item.number);
        }

        @Override
        public int hashCode() {
            return note("hashCode", number);
        }
    }

    record Secret(String text) {}

    private static final Codec CODEC = Codec.builder()
            .register(Item.class, 100)
            .<Secret, String>register(
                    Secret.class,
                    101,
                    secret -> note("writer of a class", secret.text()),
                    text -> note("reader of a class", new Secret(text)))
            .build();

    private final Processes processes = new Processes(new MemoryStore());

    @AfterEach
    void close() {
        processes.close();
    }

    private static SpacesBuilder noting(SpacesBuilder builder) {
        return builder.codec(CODEC)
                .timeToLive("cart", Duration.ofDays(1))
                .onLost(lost -> note("onLost", lost))
                .replicas(replica -> note("configuration", replica)
                        .time(() -> note("clock", Instant.now()))
                        .ticker(() -> note("ticker", System.nanoTime())));
    }

    /* Makes changes while a commit is held, so that the next one has all of them. */
    private static void inOneCommit(Running process, IntConsumer change) {
        Line.Held commit = process.line().holdCommitOfChanges();
        process.space("other").counter("n").increment();
        commit.awaitArrival();
        CompletableFuture<Void> confirmed = process.space("ann").confirm(() -> {
            for (int number = 0; number < 20; number++) {
                change.accept(number);
            }
        });
        CompletableFuture<?> followed = confirmed.thenApply(result -> note("code after confirm", true));
        commit.resume();
        done(followed);
    }

    @SuppressWarnings("unchecked") // the proxy has the methods of the lattice
    private static <T> Lattice<T> noting(Lattice<T> real) {
        return (Lattice<T>) Proxy.newProxyInstance(
                Lattice.class.getClassLoader(),
                new Class<?>[] {Lattice.class},
                (proxy, method, arguments) -> note("type", method.invoke(real, arguments)));
    }

    @Test
    void writer_callsNoCodeOfTheApplication() {
        var best = LatticeVariable.type("best", noting(Lattice.<Integer>maxOf()));
        Running process = processes.start(builder -> noting(builder).type(best));
        Space ann = process.space("ann");
        ann.onChange("", change -> note("listener", change));

        inOneCommit(process, number -> ann.set("cart").add(new Item(number)));
        inOneCommit(process, number -> ann.map("keys").put(new Item(1), List.of(new Secret("s" + number))));
        inOneCommit(process, number -> ann.expiringMap("online").put("ann", new Item(number), Duration.ofMinutes(4)));
        inOneCommit(
                process,
                number -> ann.document("plan").update(plan -> plan.at("key").assign(new Secret("d" + number))));
        inOneCommit(process, number -> ann.object("best", best).update(value -> value.update(Optional.of(number))));
        Space again = processes.start(builder -> noting(builder).type(best)).space("ann");
        assertEquals(20, again.set("cart").size());
        assertEquals(List.of(new Secret("s19")), again.map("keys").snapshot().get(new Item(1)));
        process.line().loseLease();
        ann.set("cart").add(new Item(-1));
        Line.until(() -> CALLED.contains("onLost"));

        assertEquals(Set.of(), CALLED_BY_THE_WRITER);
        assertEquals(12, CALLED.size(), CALLED.toString());
    }

    @Test
    void changesWithoutClassesOfTheApplication_areStillJoined() {
        Running process = processes.start(WriterThreadTest::noting);

        inOneCommit(process, number -> process.space("ann").map("keys").put("key", "value " + number));

        List<Store.Entry> log = processes.store.read("ann", 0).entries();
        assertEquals(
                List.of(1),
                log.stream().map(entry -> Entries.unpack(entry.data()).size()).toList());
    }
}
