// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Replica;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.testkit.LawViolation;
import org.crdt4j.testkit.Laws;
import org.crdt4j.testkit.SmallScope;
import org.crdt4j.testkit.Subject;
import org.junit.jupiter.api.Test;

/** The examples of the page on embedding. */
final class EmbeddingTest {

    private final Codec codec = Codec.standard();

    @Test
    void peer_getsWhatItLacks() {
        var dublin = new AddWinsSet<String>();
        var madrid = dublin.fork();
        dublin.add("tea");
        // snippet: embedding-send
        byte[] lacking = codec.saveSince(dublin, madrid.version());
        codec.mergeInto(madrid, lacking);

        byte[] oneChange = codec.encode(AddWinsSet.type(), dublin.add("salt"));
        codec.mergeInto(madrid, oneChange);
        // end
        assertEquals(Set.of("tea", "salt"), madrid.value());
    }

    @Test
    void deltas_areAppliedWithoutACodec() {
        var dublin = new AddWinsSet<String>();
        var madrid = dublin.fork();
        dublin.add("tea");
        // snippet: embedding-join
        madrid.join(dublin.deltaSince(madrid.version())); // all changes that Madrid lacks
        madrid.join(dublin.add("rice")); // one change
        madrid.join(dublin.inOneDelta(() -> {
            dublin.remove("rice");
            dublin.add("pasta");
        }));
        // end
        assertEquals(Set.of("tea", "pasta"), madrid.value());
        assertFalse(madrid.join(dublin.deltaSince(madrid.version())));
    }

    @Test
    void equals_comparesStates() {
        var dublin = new AddWinsSet<String>();
        var madrid = new AddWinsSet<String>();
        dublin.add("tea");
        madrid.add("tea");
        assertNotEquals(dublin, madrid);
        assertEquals(dublin.merge(madrid), madrid.merge(dublin));
    }

    @Test
    void laterMicrosecond_wins_andOtherwiseTheLaterCall() {
        Instant noon = Instant.parse("2025-03-01T12:00:00Z");
        var prices = new LastWriterWinsMap<String, Integer>();
        prices.put("tea", 5, noon.plusNanos(500_000));
        prices.put("tea", 1, noon.plusNanos(100_000));
        assertEquals(Optional.of(5), prices.get("tea"));

        prices.remove("tea", noon.plusNanos(900_999));
        prices.put("tea", 1, noon.plusNanos(899_999));
        assertEquals(Optional.empty(), prices.get("tea"));
        prices.put("tea", 1, noon.plusNanos(900_000));
        assertEquals(Optional.of(1), prices.get("tea"));
    }

    @Test
    void rows_areChangedMergedAndRead() {
        byte[] row = null;
        byte[] sameCartInUs = codec.column(AddWinsSet.type(), "us-database").update(null, cart -> cart.add("milk"));
        // snippet: embedding-column
        var carts = codec.column(AddWinsSet.<String>type(), "eu-database");
        byte[] next = carts.update(row, cart -> cart.add("tea")); // row may be null
        byte[] both = carts.merge(next, sameCartInUs); // the row of the other region
        Set<String> items = carts.read(both).value();
        // end
        assertEquals(Set.of("tea", "milk"), items);
    }

    @Test
    @SuppressWarnings("ArrayRecordComponent") // never compared
    void dto_carriesAnObjectThroughJson() throws IOException {
        var mapper = new ObjectMapper();
        var dublin = new AddWinsSet<String>();
        var madrid = dublin.fork();
        dublin.add("tea");
        // snippet: embedding-json
        record CartDto(String user, byte[] state) {}

        String json = mapper.writeValueAsString(new CartDto("ann", codec.save(dublin)));
        codec.mergeInto(madrid, mapper.readValue(json, CartDto.class).state());
        // end
        assertEquals(dublin, madrid);
    }

    @Test
    void plainObjects_areMovedIntoAReplica() {
        var cart = new AddWinsSet<String>();
        cart.add("tea");
        var visits = new PnCounter();
        visits.decrement(2);
        try (Replica replica = Replica.builder("dublin").open()) {
            replica.set("cart").addAll(cart.value());
            replica.counter("visits").increment(visits.value());
            assertEquals(Set.of("tea"), replica.set("cart").value());
            assertEquals(-2, replica.counter("visits").value());
        }
    }

    @Test
    void kryo_writesAnObject() {
        var stock = new PnCounter();
        stock.increment(3);
        // snippet: embedding-kryo
        Kryo kryo = new Kryo();
        CrdtSerializer.register(kryo); // only if this Kryo requires registration

        Output out = new Output(256, -1);
        kryo.writeObject(out, stock);
        PnCounter read = kryo.readObject(new Input(out.toBytes()), PnCounter.class);
        // end
        assertEquals(stock, read);
    }

    @Test
    void operations_travelOverAQueue() {
        Queue<byte[]> queue = new ArrayDeque<>();
        var ann = new OpReplica<>(OpAddWinsSet.<String>type());
        var bob = new OpReplica<>(OpAddWinsSet.<String>type());

        queue.add(ann.encode(ann.update(set -> set.add("tea"))));
        bob.receiveEncoded(queue.remove());
        assertEquals(Set.of("tea"), bob.object().value());
    }

    // snippet: embedding-jqwik
    @Property(tries = 20, seed = "1")
    void highScores_converge(@ForAll long seed) {
        var subject = Subject.of(
                HighScore.TYPE,
                (random, score) -> random.nextLong(100), // an operation to try
                HighScore::raise, // how to apply it
                history -> history.operations().max(Long::compare)); // the expected value
        Laws.of(subject).check(seed);
    }
    // end

    @Test
    void ownType_isForkedMergedAndSaved() {
        var score = new HighScore();
        var other = score.fork();
        other.raise(9);
        assertEquals(
                Optional.of(9L),
                codec.load(HighScore.TYPE, codec.save(score.merge(other))).value());
    }

    @Test
    void counter_passesWithTheAdviceOfTheMessage() {
        var subject = Subject.of(
                GrowOnlyCounter.type(),
                (random, counter) -> 1 + random.nextLong(9),
                (GrowOnlyCounter counter, Long amount) -> counter.increment(amount),
                history -> history.operations().reduce(0L, Long::sum));
        for (Runnable check : List.<Runnable>of(
                () -> Laws.of(subject).checkAll(1, 20),
                () -> SmallScope.of(subject, List.of(1L)).check(2))) {
            assertTrue(assertThrows(LawViolation.class, check::run).getMessage().contains("Subject.carrying"));
        }
        Laws.of(subject.carrying((event, earlier) -> event.origin().equals(earlier.origin())))
                .checkAll(1, 20);
    }
}
