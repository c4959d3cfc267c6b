// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedRecord;
import org.junit.jupiter.api.Test;

/** Records of one component as the keys of maps and as the IDs of items. */
final class RecordsAsKeysTest {

    private static final AtomicInteger BUILT = new AtomicInteger();

    record Seat(int number) {
        Seat {
            BUILT.incrementAndGet();
            if (number < 0) {
                throw new IllegalArgumentException("no such seat");
            }
        }
    }

    record Guest(String name, int age) {
        Guest {
            BUILT.incrementAndGet();
        }
    }

    record Hall(@MergeByKey(valuesAs = Kind.DOCUMENT) Map<Seat, Guest> guests) {}

    record PlainHall(@MergeByKey(valuesAs = Kind.DOCUMENT) Map<Integer, Guest> guests) {}

    record Ticket(Seat seat, String holder) {}

    record Sale(@MergeById("seat") List<Ticket> tickets) {}

    private final Replica here = Replica.builder("here").open();
    private final Replica there = Replica.builder("there").open();

    private static void exchange(Replica one, Replica other) {
        one.deltasSince(other.version()).forEach(other::receive);
        other.deltasSince(one.version()).forEach(one::receive);
    }

    private static Map<Integer, Guest> guests(int count) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(seat -> seat, _ -> new Guest("Ann", 30)));
    }

    @Test
    void aKey_isStoredAndOrderedLikeItsComponent() {
        here.record("hall", PlainHall.class).create(new PlainHall(guests(12)));
        assertEquals(
                IntStream.range(0, 12).mapToObj(Seat::new).toList(),
                List.copyOf(here.record("hall", Hall.class)
                        .find()
                        .orElseThrow()
                        .guests()
                        .keySet()));
    }

    @Test
    void aKeyThatItsConstructorRefuses_isReported() {
        here.record("hall", PlainHall.class).create(new PlainHall(Map.of(-1, new Guest("Ann", 30))));
        assertThrows(IncompatibleTypeException.class, here.record("hall", Hall.class)::find);
    }

    @Test
    void aReadAfterAChange_buildsOnlyTheChangedEntries() {
        ReplicatedRecord<PlainHall> plain = there.record("hall", PlainHall.class);
        plain.create(new PlainHall(guests(200)));
        exchange(here, there);
        ReplicatedRecord<Hall> hall = here.record("hall", Hall.class);
        assertEquals(200, hall.find().orElseThrow().guests().size());

        for (int seat = 0; seat < 3; seat++) {
            Map<Integer, Guest> next = new HashMap<>(plain.find().orElseThrow().guests());
            next.put(seat, new Guest("Bob", 30));
            next.remove(100 + seat);
            plain.update(_ -> new PlainHall(next));
            exchange(here, there);
            BUILT.set(0);
            Map<Seat, Guest> read = hall.find().orElseThrow().guests();
            assertTrue(BUILT.get() <= 4, () -> BUILT + " records were built");
            assertEquals(next, read.keySet().stream().collect(Collectors.toMap(Seat::number, read::get)));
        }
    }

    @Test
    void items_mergeByARecord() {
        ReplicatedRecord<Sale> sale = here.record("sale", Sale.class);
        sale.create(new Sale(List.of(new Ticket(new Seat(0), "Ann"), new Ticket(new Seat(1), "Bob"))));
        exchange(here, there);
        sale.update(it ->
                new Sale(List.of(new Ticket(new Seat(0), "Cy"), it.tickets().getLast())));
        sale.within(there).update(it -> new Sale(List.of(it.tickets().getFirst(), new Ticket(new Seat(1), "Di"))));
        exchange(here, there);
        assertEquals(
                List.of(new Ticket(new Seat(0), "Cy"), new Ticket(new Seat(1), "Di")),
                sale.find().orElseThrow().tickets());
    }
}
