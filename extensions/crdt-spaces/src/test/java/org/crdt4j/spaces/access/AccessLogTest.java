// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.Test;

final class AccessLogTest {

    private static final Set<String> ALL = Set.of(AccessLog.ALL);

    private Store store = new MemoryStore();
    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1); // it may overflow
    private final AccessLog writer = log();
    private final AccessLog reader = log();

    private AccessLog log() {
        return new AccessLog(() -> store, Secrets.SPACE, "topic", now::get);
    }

    private static Set<String> read(AccessLog log) {
        Set<String> names = new HashSet<>();
        log.read(names::addAll);
        return names;
    }

    private int marks() {
        return store.marks(Secrets.SPACE, "access/", "", 10_000).size();
    }

    private void dropAll() {
        read(writer);
        now.addAndGet(AccessLog.KEPT.toNanos());
        read(writer);
    }

    @Test
    void reader_getsEachLaterRequestOfOthersOnce_howeverManyThereAre() {
        writer.add("earlier");
        reader.skipStored();
        Set<String> names =
                IntStream.range(0, 2_500).mapToObj(each -> "näme " + each).collect(Collectors.toSet());
        names.forEach(writer::add);
        reader.add("own");
        new AccessLog(() -> store, Secrets.SPACE, "other topic", now::get).add("other");

        assertEquals(names, read(reader));
        assertEquals(Set.of(), read(reader));
    }

    @Test
    void requestsAreDroppedByAge_whichConcernsOnlyAReaderThatLacksThem() {
        AccessLog late = log();
        writer.add("old");
        assertEquals(Set.of("old"), read(reader));
        now.addAndGet(AccessLog.KEPT.toNanos() - 1);
        writer.add("young");
        assertEquals(Set.of("young"), read(reader));
        assertEquals(3, marks());
        AccessLog started = log();
        started.skipStored();

        now.incrementAndGet();
        assertEquals(Set.of(), read(reader));
        assertEquals(2, marks());
        assertEquals(ALL, read(late));
        assertEquals(Set.of(), read(late));

        dropAll();
        assertEquals(1, marks());
        writer.add("new");
        assertEquals(Set.of("new"), read(started));
    }

    @Test
    void readerThatHasMissedTheLastRequest_noticesThatInAnEmptyLog() {
        writer.add("notes");
        dropAll();

        assertEquals(ALL, read(reader));
    }

    @Test
    void restore_isNoticed_alsoWhenTheNumbersAreUsedAgain() {
        for (int added = 0; added < 4; added++) {
            Store backup = Devices.backup(store);
            writer.add("lost");
            writer.add("lost too");
            assertEquals(Set.of("lost", "lost too"), read(reader));

            store = backup;
            IntStream.range(0, added).forEach(each -> writer.add("after the restore"));
            assertEquals(ALL, read(reader), added + " requests after the restore");
            writer.add("next");
            assertEquals(Set.of("next"), read(reader));
        }
    }

    @Test
    void writerThatIsOvertaken_takesTheNextNumber() {
        Line line = new Line(store);
        Line.Held hasReadTheEnd = line.holdAfter("mark");
        AccessLog slow = new AccessLog(line::store, Secrets.SPACE, "topic", now::get);
        CompletableFuture<Void> adding = CompletableFuture.runAsync(() -> slow.add("slow"));
        hasReadTheEnd.awaitArrival();
        writer.add("quick");
        hasReadTheEnd.resume();
        Processes.done(adding);

        assertEquals(Set.of("slow", "quick"), read(reader));
    }

    @Test
    void readThatFails_losesNothing() {
        Line line = new Line(store);
        AccessLog remote = new AccessLog(line::store, Secrets.SPACE, "topic", now::get);
        writer.add("notes");
        line.holdBefore("marks").fail();

        assertThrows(StoreException.class, () -> read(remote));
        assertEquals(Set.of("notes"), read(remote));
    }

    @Test
    void damagedMark_countsAsAMissedRequest_andTheLogGoesOn() {
        for (String mark : List.of("access/1/topic/0000000000000001", "access/1/topic")) {
            writer.add("notes");
            assertTrue(store.mark(Secrets.SPACE, 0, "none", null, Map.of(mark, new byte[] {1})));

            assertEquals(ALL, read(reader));
            writer.add("next");
            assertEquals(Set.of("next"), read(reader));
        }
    }
}
