// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.replica.message.Message;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.testing.CapturedLog;
import org.crdt4j.testing.SmallValues;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** What a peer shows of a transaction, with each exception and each remedy that the Javadoc of Replica.update names. */
final class TransactionsAtPeersTest {

    private record Order(String id) {}

    /** An object to which a transaction adds one entry. */
    private record Entries(String name, BiConsumer<ReplicaObjects, String> add, ToLongFunction<ReplicaObjects> size) {}

    /** What a reader sees of transactions that each raise a counter and add an entry. */
    private record Shown(long payments, long entries) {}

    private static final List<Entries> WAITING = List.of(
            new Entries(
                    "list", (at, id) -> at.list("e").add(id), at -> at.list("e").size()),
            new Entries(
                    "text",
                    (at, id) -> at.text("e").append("x"),
                    at -> at.text("e").length()),
            new Entries(
                    "rich text",
                    (at, id) -> at.richText("e").append("x"),
                    at -> at.richText("e").length()),
            new Entries(
                    "log",
                    (at, id) -> at.causalLog("e").append(id),
                    at -> at.causalLog("e").size()),
            new Entries(
                    "operation-based counter",
                    (at, id) -> at.operations("e", OpPnCounter.type()).update(counter -> counter.increment(1)),
                    at -> at.operations("e", OpPnCounter.type()).read(OpPnCounter::value)),
            new Entries(
                    "tree",
                    (at, id) -> at.operations("e", MovableTree.<String, String>type())
                            .update(tree -> tree.addTop(id, id)),
                    at -> at.operations("e", MovableTree.<String, String>type()).read(MovableTree::size)),
            new Entries(
                    "movable list",
                    (at, id) -> at.movableList("e").add(id),
                    at -> at.movableList("e").size()),
            new Entries(
                    "nested set",
                    (at, id) -> at.mapOf("e", AddWinsSet.<String>type()).update(id, set -> set.add(id)),
                    at -> at.mapOf("e", AddWinsSet.<String>type()).size()),
            new Entries(
                    "text in a map",
                    (at, id) -> at.mapOf("e", Text.type()).update("k", text -> text.append("x")),
                    at -> at.mapOf("e", Text.type()).read("k", Text::length).orElse(0)));

    private static final List<Entries> IMMEDIATE = List.of(
            new Entries(
                    "counter",
                    (at, id) -> at.counter("e").increment(),
                    at -> at.counter("e").value()),
            new Entries(
                    "set", (at, id) -> at.set("e").add(id), at -> at.set("e").size()),
            new Entries(
                    "map", (at, id) -> at.map("e").put(id, 1), at -> at.map("e").size()),
            new Entries(
                    "multimap",
                    (at, id) -> at.multiMap("e").put("k", id),
                    at -> at.multiMap("e").get("k").size()),
            new Entries(
                    "counter map",
                    (at, id) -> at.counterMap("e").increment("k"),
                    at -> at.counterMap("e").get("k")));

    private final List<Replica> opened = new ArrayList<>();
    private Instant now = Instant.parse("2026-03-02T09:00:00Z");

    private Replica open(ReplicaBuilder builder) {
        Replica replica = builder.open();
        opened.add(replica);
        return replica;
    }

    private Replica open(String name) {
        return open(Replica.builder(name).time(() -> now));
    }

    @AfterEach
    void closeAll() {
        opened.forEach(Replica::close);
    }

    private static List<byte[]> pushesOf(Replica writer) {
        List<byte[]> pushes = new ArrayList<>();
        writer.onPush(pushes::add);
        return pushes;
    }

    private static Shown shown(Replica replica, Entries entries) {
        return replica.updateAndGet(
                tx -> new Shown(tx.counter("payments").value(), entries.size().applyAsLong(tx)));
    }

    @TestFactory
    Stream<DynamicTest> entryThatMayBuildOnAMissingOne_waitsWithItsWholeTransaction() {
        return WAITING.stream().map(entries -> DynamicTest.dynamicTest(entries.name(), () -> overtake(entries, 0)));
    }

    @TestFactory
    Stream<DynamicTest> entryOfOtherTypes_showsWithItsTransaction() {
        return IMMEDIATE.stream().map(entries -> DynamicTest.dynamicTest(entries.name(), () -> overtake(entries, 1)));
    }

    /* The second of two transactions reaches a third replica first. */
    private void overtake(Entries entries, int shownEarly) throws InterruptedException {
        Replica eu = open("eu");
        Replica us = open("us");
        Replica asia = open("asia");
        List<byte[]> slow = pushesOf(eu);
        eu.onPush(us::receive);
        us.onPush(asia::receive);
        for (Replica writer : List.of(eu, us)) {
            writer.update(tx -> {
                tx.counter("payments").increment();
                entries.add().accept(tx, writer.name());
            });
        }
        ReadToken token = us.readToken();

        assertEquals(new Shown(2, 2), shown(us, entries));
        assertEquals(new Shown(shownEarly, shownEarly), shown(asia, entries), entries.name());
        assertFalse(asia.await(token, Duration.ZERO));

        slow.forEach(asia::receive);

        assertTrue(asia.await(token, Duration.ZERO));
        assertEquals(new Shown(2, 2), shown(asia, entries));
    }

    private static void pay(Replica writer, String list) {
        writer.update(tx -> {
            tx.counter("payments of " + list).increment();
            tx.list(list).add(writer.name());
        });
    }

    @Test
    void transactionOnOneObject_waitsForWhatOneOfItsChangesBuildsOn() {
        Replica eu = open("eu");
        Replica us = open("us");
        Replica asia = open("asia");
        byte[] slow = Talk.push(eu, at -> at.mapOf("notes", Text.type()).update("old", text -> text.append("a")));
        us.receive(slow);
        us.onPush(asia::receive);
        us.update(tx -> List.of("old", "new")
                .forEach(key -> tx.mapOf("notes", Text.type()).update(key, text -> text.append("b"))));

        assertEquals(0, asia.mapOf("notes", Text.type()).size());
        asia.receive(slow);
        assertEquals(us.plainValue("notes"), asia.plainValue("notes"));
    }

    @Test
    void laterTransaction_namesOnlyWhatIsNew_andWaitsForTheRestToo() {
        Replica eu = open("eu");
        Replica us = open("us");
        Replica asia = open("asia");
        byte[] slow = Talk.push(eu, at -> at.list("e").add("first"));
        us.receive(slow);
        assertThrows(
                IllegalArgumentException.class,
                () -> us.update(tx -> {
                    tx.list("e").add("undone");
                    throw new IllegalArgumentException();
                }));
        byte[] first = Talk.push(us, at -> pay(at, "e"));
        byte[] second = Talk.push(us, at -> pay(at, "e"));

        assertEquals(List.of(eu.id()), writersNamedIn(first));
        assertEquals(List.of(), writersNamedIn(second));
        List.of(second, first).forEach(asia::receive);
        assertEquals(0, asia.counter("payments of e").value());
        asia.receive(slow);
        assertEquals(2, asia.counter("payments of e").value());
        assertEquals(List.of("first", "us", "us"), asia.list("e").snapshot());
    }

    private static List<ReplicaId> writersNamedIn(byte[] push) {
        return ((Message.AnyPush) Talk.decode(push))
                .parts().stream()
                        .flatMap(part -> part.row().clock().origins().stream())
                        .toList();
    }

    @Test
    void refusedEntry_holdsBackOnlyTheTransactionsOnItsList_andIsLoggedOnce() {
        Replica eu = open("eu");
        Replica us = open("us");
        Replica peer = open(Replica.builder("peer").codec(SmallValues.CODEC));
        byte[] refused = Talk.push(eu, at -> at.list("blocked").add(SmallValues.TOO_LONG));
        byte[] slow = Talk.push(open("asia"), at -> at.list("late").add("first"));
        List.of(refused, slow).forEach(us::receive);
        assertThrows(CrdtException.class, () -> peer.receive(refused));
        us.onPush(peer::receive);

        try (CapturedLog log = new CapturedLog()) {
            List.of("blocked", "blocked", "late", "free").forEach(list -> pay(us, list));
            assertEquals(1, log.with("'blocked'", "wait", "refused").size(), log::toString);
            assertEquals(List.of(), log.with("'late'"));
        }
        assertEquals(1, peer.counter("payments of free").value());
        peer.receive(slow);
        peer.receive(us.digest());

        assertEquals(1, peer.counter("payments of late").value());
        assertEquals(0, peer.counter("payments of blocked").value());
    }

    @Test
    void peerThatCompactionDidNotCount_getsATransactionWhole_althoughAnotherWriterHasLinkedItsObjectsLater() {
        Replica eu = open("eu");
        Replica us = open("us");
        Replica reader = open("reader");
        transfer(eu, 30);
        IntStream.range(0, 600).forEach(page -> eu.counter("page/" + page).increment());
        eu.counter("to").increment(1_000); // moves this object to a later message
        transfer(us, 4);
        Talk.among(us, reader);
        Talk.among(eu, us);
        eu.compact(List.of(eu.version(), us.version()));

        for (byte[] message : eu.deltasSince(reader.version())) {
            reader.receive(message);
            assertEquals(-reader.counter("from").value(), reader.counter("to").value() % 1_000);
        }
        assertEquals(-34, reader.counter("from").value());
    }

    private static void transfer(Replica writer, long amount) {
        writer.update(tx -> {
            tx.counter("from").decrement(amount);
            tx.counter("to").increment(amount);
        });
    }

    @Test
    void halvesInOneValueOfAMap_showTogether() {
        Replica eu = open("eu");
        Replica us = open("us");
        Replica asia = open("asia");
        List<byte[]> slow = pushesOf(eu);
        eu.onPush(us::receive);
        us.onPush(asia::receive);
        eu.map("payments").put("p-1", List.of("tea", 350));
        us.map("payments").put("p-2", List.of("milk", 120));

        assertEquals(Map.of("p-2", List.of("milk", 120)), asia.map("payments").snapshot());
        slow.forEach(asia::receive);
        assertEquals(us.map("payments").snapshot(), asia.map("payments").snapshot());
    }

    @Test
    void readingWithinATransaction_makesNoEvent() {
        Replica replica = open("eu");
        List<byte[]> pushes = pushesOf(replica);
        WAITING.forEach(entries -> assertEquals(new Shown(0, 0), shown(replica, entries)));
        assertEquals(List.of(), pushes);
    }

    @Test
    void peerWithoutAClass_showsTheOtherObjects_andTheRestOnceItHasTheClass() throws InterruptedException {
        Codec codec = Codec.builder().register(Order.class, 100).build();
        for (boolean isPushed : List.of(true, false)) {
            Replica writer = open(Replica.builder("new").codec(codec));
            InMemoryStorage storage = new InMemoryStorage();
            Replica old = open(Replica.builder("old").storage(storage));
            List<byte[]> pushes = pushesOf(writer);
            writer.update(tx -> {
                tx.counter("stock").decrement();
                tx.set("orders").add(new Order("o-17"));
            });

            (isPushed ? pushes : writer.deltasSince(old.version())).forEach(old::receive);

            assertEquals(-1, old.counter("stock").value());
            assertTrue(old.await(writer.readToken(), Duration.ZERO), "a token does not wait for a class");
            assertThrows(
                    IncompatibleTypeException.class, () -> old.set("orders").snapshot());
            old.close();
            Replica upgraded = open(Replica.builder("old").codec(codec).storage(storage));
            assertEquals(Set.of(new Order("o-17")), upgraded.set("orders").snapshot());
            assertEquals(-1, upgraded.counter("stock").value());
        }
    }

    @Test
    void peerThatRefusesOneObject_refusesAWholePush_butShowsTheOthersWhenItCatchesUp() throws InterruptedException {
        Replica writer = open("writer");
        InMemoryStorage disk = new InMemoryStorage();
        Replica peer = open(Replica.builder("peer").storage(disk).codec(SmallValues.CODEC));
        List<byte[]> pushes = pushesOf(writer);
        writer.update(tx -> {
            tx.counter("stock").decrement();
            tx.map("orders").put("o-17", SmallValues.TOO_LONG);
        });
        ReadToken token = writer.readToken();

        assertThrows(CrdtException.class, () -> pushes.forEach(peer::receive));
        assertEquals(0, peer.counter("stock").value());

        writer.deltasSince(peer.version()).forEach(peer::receive);
        assertEquals(-1, peer.counter("stock").value());
        assertEquals(Map.of(), peer.map("orders").snapshot());
        assertFalse(peer.await(token, Duration.ZERO));

        peer.close();
        Replica raised = open(Replica.builder("peer").storage(disk));
        writer.deltasSince(raised.version()).forEach(raised::receive);
        assertTrue(raised.await(token, Duration.ZERO));
        assertEquals(Map.of("o-17", SmallValues.TOO_LONG), raised.map("orders").snapshot());
        assertEquals(-1, raised.counter("stock").value());
    }

    @Test
    @Tag("slow")
    void objectsOfMoreThanSixteenMebibytes_arriveSeparately() throws InterruptedException {
        assertEquals(List.of(15), filesShownDuringACatchUp(15));
        assertTrue(filesShownDuringACatchUp(18).size() > 1);
    }

    /* Returns the different numbers of files, other than 0, that a new peer shows between the messages. */
    private List<Integer> filesShownDuringACatchUp(int files) throws InterruptedException {
        Replica writer = open("writer");
        Replica peer = open("peer");
        writer.update(tx -> IntStream.range(0, files)
                .forEach(file -> tx.register("file/" + file).assign("x".repeat(1_000_000))));
        ReadToken token = writer.readToken();
        List<Integer> counts = new ArrayList<>();
        for (byte[] message : writer.deltasSince(peer.version())) {
            peer.receive(message);
            int count = peer.names().size();
            assertTrue(count == files || !peer.await(token, Duration.ZERO));
            counts.add(count);
        }
        assertTrue(peer.await(token, Duration.ZERO));
        return counts.stream().filter(count -> count > 0).distinct().toList();
    }

    @Test
    @Tag("long")
    void oldestOfTooManyGroups_arrivesSeparately() {
        assertFalse(showsHalfOfTheFirstTransaction(65_536));
        assertTrue(showsHalfOfTheFirstTransaction(65_537));
    }

    private boolean showsHalfOfTheFirstTransaction(int groups) {
        Replica writer = open("writer");
        Replica peer = open("peer");
        IntStream.range(0, groups)
                .forEach(group -> writer.update(tx -> {
                    tx.counter("debit/" + group).decrement();
                    tx.counter("credit/" + group).increment();
                }));
        writer.counter("credit/0").increment(); // moves this object to the end of the answer
        boolean showsHalf = false;
        for (byte[] message : writer.deltasSince(peer.version())) {
            peer.receive(message);
            showsHalf |= (peer.counter("debit/0").value() == 0)
                    != (peer.counter("credit/0").value() == 0);
        }
        assertEquals(-1, peer.counter("debit/0").value());
        assertEquals(2, peer.counter("credit/0").value());
        return showsHalf;
    }
}
