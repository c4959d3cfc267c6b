// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpReplica;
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

    // snippet: embedding-column
    static final ReplicaId THIS_DATABASE = ReplicaId.of(1);

    byte[] countVisit(byte[] column) { // between SELECT ... FOR UPDATE and UPDATE
        PnCounter visits = column == null // a new row
                ? new PnCounter(THIS_DATABASE)
                : codec.load(PnCounter.type(), column, THIS_DATABASE);
        visits.increment();
        return codec.save(visits);
    }
    // end

    @Test
    void column_doesNotGrowWithRequests() {
        byte[] column = countVisit(null);
        for (int request = 1; request < 400; request++) {
            column = countVisit(column);
        }
        assertEquals(400, codec.load(PnCounter.type(), column).value());
        assertTrue(column.length < 40);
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
    @Property(tries = 20)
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
