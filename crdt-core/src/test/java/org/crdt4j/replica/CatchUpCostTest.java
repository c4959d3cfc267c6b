// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bytes that a peer receives follow what it lacks, not the history. */
class CatchUpCostTest {

    private static final int KEYSTROKE_BYTES = 87;

    private final InMemoryStorage storage = new InMemoryStorage();
    private Replica eu = open();
    private final Replica us = replica(2);

    private Replica open() {
        return Replica.builder("eu")
                .id(ReplicaId.of(1))
                .storage(storage)
                .retention(Duration.ZERO)
                .open();
    }

    private static Replica replica(int number) {
        return Replica.builder("replica " + number).id(ReplicaId.of(number)).open();
    }

    /* returns the bytes */
    private static int send(Replica from, Replica to) {
        List<byte[]> messages = from.deltasSince(to.version());
        messages.forEach(to::receive);
        assertTrue(to.version().covers(from.version()));
        return messages.stream().mapToInt(message -> message.length).sum();
    }

    /* returns the bytes that the asking replica receives */
    private static int pull(Replica from, Replica to) {
        int bytes = 0;
        Deque<byte[]> requests = new ArrayDeque<>(List.of(to.digest()));
        while (!requests.isEmpty()) {
            for (byte[] reply : Talk.replies(from, requests.remove())) {
                bytes += reply.length;
                requests.addAll(Talk.replies(to, reply));
            }
        }
        assertEquals(from.version(), to.version());
        assertEquals(from.names(), to.names());
        return bytes;
    }

    private static void assertAtMost(int most, int bytes) {
        assertTrue(bytes <= most, bytes + " bytes, more than " + most);
    }

    private void editForLong() {
        eu.text("notes").update(text -> {
            text.insert(0, "x".repeat(2_000));
            IntStream.range(0, 1_000).forEach(index -> text.delete(index, index + 1));
        });
        send(eu, us);
    }

    @Test
    void keystroke_isSmall_alsoFromAThirdReplicaAndAfterARestart() {
        editForLong();
        Replica asia = replica(3);
        Replica africa = replica(4);
        send(eu, asia);
        send(eu, africa);
        eu.text("notes").insert(7, "y");
        assertAtMost(KEYSTROKE_BYTES, send(eu, us));
        assertAtMost(KEYSTROKE_BYTES, send(us, asia));
        eu.close();
        eu = open();
        assertAtMost(KEYSTROKE_BYTES, send(eu, africa));
        assertEquals(eu.text("notes").toString(), africa.text("notes").toString());
        assertEquals(eu.text("notes").toString(), asia.text("notes").toString());
    }

    @Test
    void keystrokes_areSmall_afterManyWriters() {
        for (int number = 10; number < 60; number++) {
            Replica writer = replica(number);
            writer.counter("visits").increment();
            send(writer, eu);
        }
        send(eu, us);
        eu.text("notes").append("a");
        eu.text("notes").append("b");
        assertAtMost(2 * KEYSTROKE_BYTES, send(eu, us));
        assertEquals("ab", us.text("notes").toString());
    }

    @Test
    void transactionsOnALargeObject_costWhatTheyChange() {
        editForLong();
        for (int round = 0; round < 3; round++) {
            eu.update(tx -> {
                tx.text("notes").append("y");
                tx.counter("edits").increment();
            });
        }
        assertAtMost(3 * 2 * KEYSTROKE_BYTES, send(eu, us));
        assertEquals(3, us.counter("edits").value());
    }

    @Test
    void changesOfASmallObject_areCombined() {
        eu.counter("visits").increment();
        send(eu, us);
        IntStream.range(0, 300).forEach(index -> eu.counter("visits").increment());
        assertAtMost(200, send(eu, us));
    }

    private void addAndRemove() {
        editForLong();
        eu.text("notes").append("y");
        eu.set("words").add("withdrawn");
        eu.set("words").remove("withdrawn");
    }

    private static boolean hasRemovedValue(byte[] message) {
        return new String(message, StandardCharsets.ISO_8859_1).contains("withdrawn");
    }

    @Test
    void messagesSince_haveNoRemovedValue() {
        addAndRemove();
        assertTrue(eu.deltasSince(us.version()).stream().anyMatch(CatchUpCostTest::hasRemovedValue));
        eu.messagesSince(us.version()).forEachRemaining(message -> {
            assertFalse(Talk.decode(message) instanceof Message.Events);
            assertFalse(hasRemovedValue(message));
        });
    }

    @Test
    void peerThatStaysAtOneVersion_getsRowsInTheEnd() {
        addAndRemove();
        List<Integer> withRows = IntStream.rangeClosed(1, 40)
                .filter(attempt -> Talk.decode(eu.deltasSince(us.version()).get(0)) instanceof Message.Rows)
                .boxed()
                .toList();
        assertEquals(List.of(16, 32), withRows);
    }

    @Test
    void replayForALaterVersion_waits() {
        editForLong();
        eu.text("notes").append("y");
        VersionVector later = eu.version();
        eu.text("notes").append("z");
        assertEquals(
                Reaction.Outcome.WAITING,
                us.receive(eu.deltasSince(later).get(0)).outcome());
    }

    @Test
    void retirement_isNotReplayed_afterARestart() {
        us.set("words").add("a");
        Replica asia = replica(3);
        send(us, eu);
        send(eu, asia);
        eu.retire(us.id());
        eu.close();
        eu = open();
        assertInstanceOf(
                Message.Rows.class, Talk.decode(eu.deltasSince(asia.version()).get(0)));
    }

    private void raiseFloor() {
        eu.set("banner").add("sale");
        eu.set("banner").delete();
        eu.digest();
        assertEquals(1, eu.stats().collected());
    }

    /* every other order belongs to no transaction, so that the ranges of a scan have both kinds */
    private static void order(Replica shop, int orders, boolean isAtomic) {
        for (int order = 0; order < orders; order++) {
            String name = "order/" + order;
            Consumer<ReplicaObjects> changes = objects -> {
                objects.map(name).put("customer", "ann");
                objects.counter("stock").decrement();
            };
            if (isAtomic) {
                shop.update(changes);
            } else {
                changes.accept(shop);
            }
            shop.map(name + "/note").put("text", "ring twice");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newcomer_getsAtMostTwiceTheData(boolean isScan) {
        Replica plain = replica(9);
        order(plain, 300, false);
        int data = send(plain, replica(3));
        if (isScan) {
            raiseFloor();
        }
        order(eu, 300, true);
        assertAtMost(2 * data, send(eu, replica(4)));
        assertAtMost(2 * data, pull(eu, us));
        assertEquals(-300, us.counter("stock").value());
    }

    @Test
    void newcomer_getsFewerLinksThanObjects_andKeepsTheGroupsTogether() {
        int accounts = 30;
        for (int from = 0; from < accounts; from++) {
            for (int to = 0; to < from; to++) {
                transfer(from, to);
            }
        }
        Replica asia = replica(3);
        send(eu, asia);
        transfer(0, 1);
        transfer(1, 2);
        transfer(0, 2);
        transfer(5, 6);
        send(eu, us);
        assertEquals(accounts - 1, us.state().history().atomic().all().size());
        for (int account = 0; account < accounts; account++) {
            for (VersionVector seen : List.of(VersionVector.empty(), asia.version())) {
                assertEquals(
                        eu.state()
                                .history()
                                .atomic()
                                .unit("account/" + account, seen)
                                .names(),
                        us.state()
                                .history()
                                .atomic()
                                .unit("account/" + account, seen)
                                .names());
            }
        }
    }

    private void transfer(int from, int to) {
        eu.update(tx -> {
            tx.counter("account/" + from).decrement();
            tx.counter("account/" + to).increment();
        });
    }

    @Test
    void scan_showsWholeTransactions_whateverIsLostOrLate() {
        raiseFloor();
        order(eu, 120, true);
        for (int seed = 0; seed < 3; seed++) {
            Random random = new Random(seed);
            Replica newcomer = replica(10 + seed);
            for (int round = 0; round < 50 && !newcomer.version().equals(eu.version()); round++) {
                scanWithLosses(newcomer, random, "seed " + seed);
            }
            assertEquals(eu.version(), newcomer.version(), "seed " + seed);
            assertEquals(eu.names(), newcomer.names(), "seed " + seed);
        }
    }

    private void scanWithLosses(Replica newcomer, Random random, String seed) {
        List<byte[]> open = new ArrayList<>(Talk.answer(eu, newcomer));
        while (!open.isEmpty()) {
            Collections.shuffle(open, random);
            byte[] message = open.remove(open.size() - 1);
            if (Talk.decode(message) instanceof Message.RangeRows && random.nextInt(4) == 0) {
                continue;
            }
            Talk.replies(newcomer, message).forEach(request -> open.addAll(Talk.replies(eu, request)));
            long orders = newcomer.names().stream()
                    .filter(name -> name.matches("order/\\d+"))
                    .count();
            assertEquals(-orders, newcomer.counter("stock").value(), seed);
        }
    }

    @Test
    void scan_sendsAGroupAgain_ifItHasChanged() {
        raiseFloor();
        order(eu, 100, true);
        List<byte[]> requests = new ArrayList<>();
        Talk.answer(eu, us).forEach(digest -> requests.addAll(Talk.replies(us, digest)));
        assertNotEquals(List.of(), Talk.replies(eu, requests.get(0)), "these are lost");
        eu.update(tx -> {
            tx.map("order/0").put("customer", "bob");
            tx.counter("stock").increment();
        });
        Talk.replies(eu, requests.get(requests.size() - 1)).forEach(us::receive);
        assertEquals(-99, us.counter("stock").value());
        assertEquals(eu.map("order/0").view(), us.map("order/0").view());
        assertEquals(eu.map("order/99").view(), us.map("order/99").view());
    }
}
