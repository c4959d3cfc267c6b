// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectContext;
import org.crdt4j.replica.store.ObjectEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The results in the cases that {@link ExpiryLawTest} tolerates. The replicas agree in each of them. */
final class ExpiryLimitsTest {

    private static final Duration LIFETIME = Duration.ofMinutes(30);
    private static final String CART = "cart/ann";

    private long millis = 1_800_000_000_000L;
    private final Map<Integer, Storage> storages = new HashMap<>();
    private final Replica eu = open(1);
    private final Replica us = open(2);
    private Replica asia = open(3);

    private Replica open(int number) {
        return Replica.builder("site-" + number)
                .id(ReplicaId.of(number))
                .storage(storages.computeIfAbsent(number, first -> new InMemoryStorage()))
                .time(() -> Instant.ofEpochMilli(millis))
                .ticker(() -> millis * 1_000_000)
                .timeToLive("cart/", LIFETIME)
                .batchLimits(new BatchLimits(1, 1, 4, 4))
                .open();
    }

    private static void send(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    /** One message brings Asia an expiry, and the deletion of another one without its notes. Asia waits for these notes. */
    private void expireTwice(boolean restarts) {
        List<byte[]> pushes = Talk.pushes(eu, Replica::expire);
        List<byte[]> notesAndDeletion = Talk.pushes(us, Replica::expire);
        pushes.add(notesAndDeletion.get(1));
        asia.receive(Talk.encode(new Message.Events(
                pushes.stream().map(push -> (Message.AnyPush) Talk.decode(push)).toList())));
        if (restarts) {
            asia.close();
            asia = open(3);
        }
    }

    private static void assertText(String wanted, Replica... replicas) {
        Talk.among(replicas);
        List.of(replicas).forEach(each -> assertEquals(wanted, each.text(CART).toString()));
    }

    @ParameterizedTest
    @CsvSource({"false, milk and eggs", "true, ' and eggs'"})
    void writerThatRestartsWhileItWaitsForANote_writesNothingBack(boolean restarts, String wanted) {
        eu.text(CART).append("milk");
        Talk.among(eu, us, asia);
        millis += LIFETIME.toMillis();
        asia.text(CART).append(" and eggs");
        expireTwice(restarts);
        assertText(wanted, eu, us, asia);
    }

    @ParameterizedTest
    @CsvSource({"false, acd", "true, abcd"})
    void writerThatRestartsWhileItWaitsForANote_letsAnotherUndoItsRemoval(boolean restarts, String wanted) {
        Replica other = open(4);
        eu.text(CART).append("abc");
        Talk.among(eu, us, asia, other);
        millis += LIFETIME.toMillis();
        asia.text(CART).delete(1, 2);
        other.text(CART).append("d");
        expireTwice(restarts);
        send(eu, other);
        assertText(wanted, eu, us, asia, other);
    }

    @ParameterizedTest
    @CsvSource({"false, abcd", "true, acdb"})
    void writerThatRestartsWhileItWaitsForANote_leavesItsInsertOutOfOrder(boolean restarts, String wanted) {
        Replica other = open(4);
        eu.text(CART).append("ac");
        Talk.among(eu, us, asia, other);
        millis += LIFETIME.toMillis();
        asia.text(CART).insert(1, "b");
        other.text(CART).append("d");
        expireTwice(restarts);
        send(eu, other);
        assertText(wanted, eu, us, asia, other);
    }

    @Test
    void insertsAroundTextThatAnotherWriterHasRemoved_areSwapped() {
        eu.text(CART).append("-");
        Talk.among(eu, us, asia);
        millis += LIFETIME.toMillis();
        asia.text(CART).insert(0, "a");
        asia.text(CART).append("b");
        us.text(CART).delete(0, 1);
        eu.expire();
        send(us, asia);
        assertEquals("ab", asia.text(CART).toString());

        assertText("ba", eu, us, asia);
    }

    /** Afterwards the cart and a page of notes have the same event of the US in their clocks in Europe. */
    private void writeBackTwice(Replica behind) {
        eu.set(CART).add("milk");
        Talk.among(eu, us, asia);
        millis += LIFETIME.toMillis();
        expireAndDropInEurope();
        us.set(CART).add("eggs");
        send(eu, behind);
        send(us, behind);
        send(eu, us);
        Talk.exchange(us, eu);
        send(eu, asia);

        millis += Duration.ofDays(8).toMillis(); // the next notes get another page
        expireAndDropInEurope();
        List<byte[]> pushes = Talk.pushes(asia, writer -> {
            writer.set(CART).add("tea");
            send(eu, writer);
        });
        pushes.forEach(eu::receive);
    }

    private void expireAndDropInEurope() {
        eu.expire();
        for (int round = 0; round < 3; round++) {
            millis += Duration.ofHours(2).toMillis();
            eu.digest();
        }
        assertFalse(eu.state().objects().hasEntry(CART));
    }

    private static List<ObjectEntry<?, ?, ?>> pages(Replica replica) {
        return replica.state().objects().all().stream()
                .filter(entry -> entry.name().startsWith(ObjectContext.EXPIRY_PAGES))
                .toList();
    }

    private boolean lacksAPageInItsIndex(Replica replica) {
        return pages(replica).stream().anyMatch(page -> {
            long event = page.clock().contiguous(us.id());
            return event > 0 && replica.state().history().index().at(us.id(), event) != page;
        });
    }

    private static Map<String, Object> notes(Replica replica) {
        Map<String, Object> notes = new TreeMap<>();
        pages(replica).forEach(page -> notes.put(page.name(), page.content()));
        return notes;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pageThatAnObjectDisplacesInTheIndex_stillReachesAPeerThatLacksIt(boolean byDigest) {
        Replica behind = open(4);
        writeBackTwice(behind);
        assertTrue(lacksAPageInItsIndex(eu));
        Invariants.check(eu);

        if (byDigest) {
            Talk.deliver(behind, eu, behind.digest());
        } else {
            send(eu, behind);
        }
        assertEquals(notes(eu), notes(behind));
        assertEquals(Set.of("milk", "eggs", "tea"), behind.set(CART).snapshot());
        Invariants.check(behind);
    }

    /** A scan that breaks off brings the clocks of its rows, but not the floor of its sender. The page then travels with the cart, since one event has changed both. */
    @Test
    void pageFromAnUnfinishedScan_reachesAPeerThatLacksIt() {
        Replica behind = open(4);
        Replica relay = open(5);
        writeBackTwice(behind);
        IntStream.range(0, 4).forEach(order -> eu.set("order/" + order).add("jam"));
        List<byte[]> scan = eu.deltasSince(relay.version());
        scan.subList(0, scan.size() - 1).forEach(relay::receive);
        assertEquals(Set.of("milk", "eggs", "tea"), relay.set(CART).snapshot());
        send(us, relay);
        assertTrue(lacksAPageInItsIndex(relay));
        assertTrue(behind.version().covers(relay.state().received().floor()), "the next answer is no scan");
        send(relay, behind);
        assertEquals(notes(eu), notes(behind));
    }
}
