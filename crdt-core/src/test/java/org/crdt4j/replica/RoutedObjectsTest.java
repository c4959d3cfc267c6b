// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.crdt4j.crdt.SetChange;
import org.junit.jupiter.api.Test;

/** Handles and listeners that go on when another replica takes the place of theirs. */
final class RoutedObjectsTest {

    /** A replica for each first letter. */
    private static final class ByLetter extends RoutedObjects {

        final Map<Character, Replica> replicas = new HashMap<>();
        int kept;

        @Override
        protected <R> R with(String object, Function<? super Replica, ? extends R> use) {
            return use.apply(replicas.computeIfAbsent(
                    object.charAt(0), letter -> Replica.builder("" + letter).open()));
        }

        @Override
        protected Subscription keepOpen(String object) {
            kept++;
            return () -> kept--;
        }

        @Override
        protected void checkTogether(String object, String other) {
            if (object.charAt(0) != other.charAt(0)) {
                throw new IllegalArgumentException(other);
            }
        }

        /** Has another replica take the place of one, with something more than that one had. */
        void replace(char letter, Replica after) {
            Replica before = replicas.put(letter, after);
            before.deltasSince(after.version()).forEach(after::receive);
            before.close();
            replaced(before, after);
        }
    }

    private final ByLetter objects = new ByLetter();

    @Test
    void eachObjectIsAtItsReplica() {
        objects.<String>set("a1").add("x");
        objects.counter("b1").increment();
        assertEquals(Set.of("a1"), objects.replicas.get('a').names());
        assertEquals(Set.of("b1"), objects.replicas.get('b').names());
        assertEquals(Set.of("x"), objects.<String>set("a1").elements());
    }

    @Test
    void handlesAndListeners_goOnAtTheNextReplica_withoutAGap() {
        ReplicatedSet<String> set = objects.set("a1");
        set.add("x");
        List<SetChange<String>> heard = new ArrayList<>();
        Subscription listening = set.onChange(change -> heard.add(change.change()));
        Replica next = Replica.builder("next").open();
        next.<String>set("a1").add("y");
        objects.replace('a', next);
        assertEquals(List.of(Set.of("y")), heard.stream().map(SetChange::added).toList());
        set.add("z");
        assertEquals(Set.of("x", "y", "z"), set.elements());
        assertEquals(2, heard.size());
        assertEquals(1, objects.kept);
        listening.close();
        set.remove("x");
        assertEquals(2, heard.size());
        assertEquals(0, objects.kept);
    }

    @Test
    void listenerWithFirstValue_getsThatOnce_andThenTheDifference() {
        List<Object> heard = new ArrayList<>();
        objects.<String>set("a1").add("x");
        objects.<String>set("a1").onChange(value -> heard.add(Set.copyOf(value)), change -> heard.add(change.change()));
        Replica next = Replica.builder("next").open();
        next.<String>set("a1").add("y");
        objects.replace('a', next);
        assertEquals(List.of(Set.of("x"), new SetChange<>(Set.of("y"), Set.of())), heard);
    }

    @Test
    void update_ofOneReplicaIsAtomic_ofTwoIsRefused() {
        long left = objects.updateAndGet("a1", tx -> {
            tx.<String>set("a1").add("x");
            tx.counter("a2").increment(3);
            return tx.counter("a2").value();
        });
        assertEquals(3, left);
        assertThrows(
                IllegalArgumentException.class,
                () -> objects.update("a1", tx -> {
                    tx.counter("a2").increment(3);
                    tx.counter("b1").increment(3);
                }));
        assertEquals(3, objects.counter("a2").value());
    }

    @Test
    void update_refusesHandlesOfAnotherReplica_butItsListenersMayUseThem() {
        ReplicatedCounter elsewhere = objects.counter("b1");
        assertThrows(
                IllegalArgumentException.class,
                () -> objects.update("a1", tx -> {
                    tx.counter("a1").increment();
                    elsewhere.increment();
                }));
        assertEquals(0, objects.counter("a1").value());
        assertEquals(0, elsewhere.value());

        objects.counter("a1").onChange(change -> elsewhere.increment());
        objects.update("a1", tx -> tx.counter("a1").increment());
        assertEquals(1, elsewhere.value());
    }

    @Test
    void requestRights_getsThemFromAnotherReplica() throws InterruptedException {
        Replica giver = Replica.builder("giver").open();
        giver.boundedCounter("a1").increment(5);
        Replica taker = objects.with("a1", replica -> replica);
        Talk.exchange(giver, taker);
        giver.onPush(taker::receive);
        taker.onPush(giver::receive);

        assertTrue(objects.boundedCounter("a1").requestRights(3, Duration.ofMinutes(2)));
        objects.boundedCounter("a1").decrement(3);
        assertEquals(2, giver.boundedCounter("a1").value());
        assertFalse(objects.boundedCounter("a1").requestRights(3, Duration.ofMinutes(2)));
        assertThrows(
                IllegalStateException.class,
                () -> objects.update("a1", tx -> assertDoesNotInterrupt(objects.boundedCounter("a1"))));
    }

    private static void assertDoesNotInterrupt(ReplicatedBoundedCounter counter) {
        try {
            counter.requestRights(1, Duration.ofMinutes(2));
        } catch (InterruptedException interruption) {
            throw new AssertionError(interruption);
        }
    }

    @Test
    void requestRights_goesOnAtTheNextReplica() throws InterruptedException {
        Replica giver = Replica.builder("giver").open();
        giver.boundedCounter("a1").increment(5);
        Replica next = Replica.builder("next").open();
        Replica first = objects.with("a1", replica -> replica);
        Talk.exchange(giver, first);
        Talk.exchange(giver, next);
        giver.onPush(next::receive);
        next.onPush(giver::receive);
        first.onPush(lost -> {
            objects.replicas.put('a', next);
            first.close();
        });

        assertTrue(objects.boundedCounter("a1").requestRights(3, Duration.ofMinutes(2)));
        assertEquals(BigInteger.valueOf(3), next.boundedCounter("a1").ownRights());
    }

    @Test
    void giverThatIsLoadedAfterTheRequest_answersWithItsNextDigest() throws InterruptedException {
        Replica ended = Replica.builder("ended").open();
        ended.boundedCounter("a1").increment(5);
        Replica taker = objects.with("a1", replica -> replica);
        Talk.exchange(ended, taker);
        Replica loaded = Replica.builder("loaded").open();
        loaded.onPush(taker::receive);
        taker.onPush(request -> {
            taker.deltasSince(loaded.version()).forEach(loaded::receive);
            loaded.parts().succession().resume(ended.id(), 1);
            loaded.digest();
        });

        assertTrue(objects.boundedCounter("a1").requestRights(3, Duration.ofMinutes(2)));
        assertEquals(1, taker.stats().localEvents(), "one request");
    }
}
