// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A standby takes over between two calls of the store, and lacks the last commits. Each change is a letter, and each state is the word
 * of its changes.
 */
final class ArchiveInAFailoverTest {

    private static final String SPACE = "doc";
    private static final String REPLICATED = "ab";

    /* Two changes of this size are enough for the archive to keep the state of a snapshot. */
    private static final int LARGE = Chapter.MAX_BYTES / 2 + 1;

    /** The changes that only the old primary has, those that other processes have made on the new one, and the size of each. */
    static Stream<Arguments> logs() {
        return Stream.of("", "XY")
                .flatMap(lost -> Stream.of("", "c", "cd", "cde")
                        .flatMap(newer -> sizes(lost, newer).map(bytes -> Arguments.of(lost, newer, bytes))));
    }

    /* Large changes take long. Short of a full build, they are only in the two logs that have the same length and differ. */
    private static Stream<Integer> sizes(String lost, String newer) {
        boolean isHardest = !lost.isEmpty() && lost.length() == newer.length();
        return Scale.isFull() || isHardest ? Stream.of(1, LARGE) : Stream.of(1);
    }

    @ParameterizedTest
    @MethodSource("logs")
    void label_archivesNoLostChange(String lost, String newer, int bytes) throws FencedException {
        failOverBeforeEachCall(
                lost, newer, bytes, database -> database.archive.of(SPACE).label("approved"));
    }

    @ParameterizedTest
    @MethodSource("logs")
    void snapshot_archivesNoLostState_andDeletesNoChangeThatTheArchiveLacks(String lost, String newer, int bytes)
            throws FencedException {
        failOverBeforeEachCall(lost, newer, bytes, Database::snapshot);
    }

    private static void failOverBeforeEachCall(String lost, String newer, int bytes, Consumer<Database> work)
            throws FencedException {
        for (int calls = 0; ; calls++) {
            Database database = new Database(calls);
            append(database.primary, REPLICATED + lost, bytes);
            append(database.standby, REPLICATED + newer, bytes);

            work.accept(database);

            if (database.callsUntilFailover >= 0) {
                return;
            }
            database.archive.of(SPACE).label("later");
            append(database.standby, "fgh", bytes);
            database.snapshot();
            assertHistory(REPLICATED + newer + "fgh", database.standby, "a failover after " + calls + " calls");
        }
    }

    private static void assertHistory(String letters, Store store, String situation) {
        Timeline timeline = new Timeline(store, SPACE);
        for (int position = 0; position <= letters.length(); position++) {
            assertEquals(letters.substring(0, position), wordOf(timeline.logUntil(position)), situation);
        }
        assertEquals(
                new StringBuilder(letters).reverse().toString(),
                wordOf(timeline.before(Long.MAX_VALUE, Integer.MAX_VALUE)),
                situation);
    }

    private static String wordOf(Store.Log log) {
        return (log.snapshot() == null ? "" : new String(log.snapshot().data(), UTF_8)) + wordOf(log.entries());
    }

    private static String wordOf(List<Store.Entry> entries) {
        return entries.stream()
                .map(entry -> new String(entry.data(), 0, 1, UTF_8))
                .collect(Collectors.joining());
    }

    /* The letter is part of the tag, so the tags of two stores are equal as far as their logs are. */
    private static void append(Store store, String letters, int bytes) throws FencedException {
        Store.Lease lease = store.lease(Duration.ofDays(1));
        for (int index = 0; index < letters.length(); index++) {
            char letter = letters.charAt(index);
            Store.Change change =
                    new Store.Change("ann", String.valueOf(letter).repeat(bytes).getBytes(UTF_8));
            lease.append(List.of(new Store.Append(SPACE, 0, List.of(change))), letter);
        }
    }

    private static final class Database implements Archive.Host {
        final Store primary = new MemoryStore(() -> Instant.EPOCH, new Random(1));
        final Store standby = new MemoryStore(() -> Instant.EPOCH, new Random(1));
        final Archive archive = new Archive(this, Duration.ofDays(1), this::change);
        int callsUntilFailover;

        Database(int callsUntilFailover) {
            this.callsUntilFailover = callsUntilFailover;
        }

        void snapshot() {
            Store.Log log = store().read(SPACE, 0);
            archive.snapshot(store(), SPACE, log.head(), stateOf(SPACE, log));
        }

        @Override
        public Store store() {
            return (Store) Proxy.newProxyInstance(
                    Store.class.getClassLoader(),
                    new Class<?>[] {Store.class},
                    (proxy, method, arguments) ->
                            method.invoke(callsUntilFailover-- > 0 ? primary : standby, arguments));
        }

        @Override
        public byte[] stateOf(String space, Store.Log log) {
            return wordOf(log).getBytes(UTF_8);
        }

        @Override
        public void awaitStored(String space) {}

        @Override
        public Replica replicaOf(String space, Store.Log log) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<byte[]> messagesIn(byte[] data) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void change(String space, Consumer<Replica> change) {
            throw new UnsupportedOperationException();
        }
    }
}
