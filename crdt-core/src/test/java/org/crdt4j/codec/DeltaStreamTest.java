// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.house.Scale;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.SequenceStore;
import org.crdt4j.sequence.Text;
import org.junit.jupiter.api.Test;

/** Streams of deltas over a reliable connection. */
class DeltaStreamTest {

    private final Codec codec = Codec.standard();
    private final Text text = new Text(context(0xA11CE));
    private final DeltaEncoder<Causal<SequenceStore>> encoder = codec.encoder(Text.type());
    private final DeltaDecoder<Causal<SequenceStore>> decoder = codec.decoder(Text.type());

    private static ReplicaContext context(long replica) {
        return ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.ofEpochSecond(replica)));
    }

    private void assertSent(String expected, Causal<SequenceStore> delta) {
        byte[] message = encoder.encode(delta);
        assertEquals(expected.replace(" ", ""), HexFormat.of().formatHex(message));
        assertEquals(delta, decoder.decode(message));
    }

    @Test
    void typeAndReplica_areNamedOnce() {
        assertSent("01 8474657874 03 00 00000000000a11ce 00 02 8161", text.append("a"));
        assertSent("81 02 00 02 8162", text.append("b"));
        assertSent("82 01 00 02 00 01 00", text.delete(1, 2));
    }

    @Test
    void deltasAndStatesOfManyReplicas_arriveAsTheyWereSent() {
        Codec small = codec.with(codec.limits().withMaxReplicas(10)).compressed();
        var writer = small.encoder(MovableList.<String>type());
        var reader = small.decoder(MovableList.<String>type());
        for (int count = 0; count < 400; count++) {
            MovableList<String> list = new MovableList<>(context(1 + count / 7));
            var added = list.add("item ".repeat(count % 100));
            var delta = count % 3 == 0 ? list.state() : added;
            assertEquals(delta, reader.decode(writer.encode(delta)));
        }
    }

    record Quoted(String text) {
        Quoted {
            text = "> " + text;
        }
    }

    @Test
    void valueThatWouldBeReadAsAnotherOne_isRefused_andTheStreamGoesOn() {
        Codec registered = Codec.builder().register(Quoted.class, 100).build();
        var writer = registered.encoder(Sequence.type());
        var reader = registered.decoder(Sequence.type());
        Sequence<Object> list = new Sequence<>(context(1));
        reader.decode(writer.encode(list.add("first")));

        var quoted = list.add(new Quoted("a"));
        assertThrows(IllegalArgumentException.class, () -> writer.encode(quoted));
        var sorted = list.add(new TreeSet<String>(Comparator.reverseOrder()));
        assertThrows(IllegalArgumentException.class, () -> writer.encode(sorted));
        assertThrows(IllegalArgumentException.class, () -> registered.encode(Sequence.type(), sorted));

        var last = list.add("last");
        assertEquals(last, reader.decode(writer.encode(last)));
    }

    @Test
    void longStream_numbersItsMessagesAgain() {
        Text follower = new Text(context(2));
        for (int count = 0; count < 300; count++) {
            follower.join(decoder.decode(encoder.encode(text.insert(count / 2, "x" + count % 10))));
        }
        assertEquals(text.value(), follower.value());
    }

    @Test
    void lostOrRepeatedMessage_isRefused_untilTheStreamStartsAgain() {
        decoder.decode(encoder.encode(text.append("a")));
        byte[] second = encoder.encode(text.append("b"));
        byte[] third = encoder.encode(text.append("c"));

        assertThrows(CorruptDataException.class, () -> decoder.decode(third));
        assertThrows(CorruptDataException.class, () -> decoder.decode(second));

        DeltaEncoder<Causal<SequenceStore>> again = codec.encoder(Text.type());
        assertEquals(text.state(), decoder.decode(again.encode(text.state())));
        byte[] next = again.encode(text.append("d"));
        decoder.decode(next);
        assertThrows(CorruptDataException.class, () -> decoder.decode(next));
        assertTrue(assertThrows(CorruptDataException.class, () -> codec.decode(Text.type(), next))
                .getMessage()
                .contains("DeltaDecoder"));
    }

    @Test
    void deltaThatCannotBeEncoded_leavesTheStreamUsable() {
        var writer = codec.encoder(Sequence.type());
        var reader = codec.decoder(Sequence.type());
        reader.decode(writer.encode(new Sequence<>(context(1)).add("a")));
        Sequence<Object> list = new Sequence<>(context(2));

        assertThrows(IllegalArgumentException.class, () -> writer.encode(list.add(new Object())));

        Causal<SequenceStore> next = list.add("b");
        assertEquals(next, reader.decode(writer.encode(next)));
        assertThrows(IncompatibleTypeException.class, () -> reader.decode(encoder.encode(text.append("a"))));
    }

    @Test
    void timesAreCheckedForEachMessage() {
        var writer = codec.encoder(MovableList.<String>type());
        var reader = codec.decoder(MovableList.<String>type());
        HybridTimestamp late = reader.decode(
                        writer.encode(new MovableList<String>(context(50)).add("a")),
                        new HybridTimestamp(Long.MAX_VALUE))
                .latestTimestamp();

        var early = reader.decode(writer.encode(new MovableList<String>(context(10)).add("b")), late);

        assertTrue(early.latestTimestamp().compareTo(late) < 0);
        byte[] future = writer.encode(new MovableList<String>(context(90)).add("c"));
        assertThrows(LimitExceededException.class, () -> reader.decode(future, late));
    }

    @Test
    void damagedMessages_areRefusedOrHarmless() {
        int refused = 0;
        for (int seed = 0; seed < Scale.of(500); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Text written = new Text(context(1));
            Text follower = new Text(context(2));
            DeltaEncoder<Causal<SequenceStore>> writer = codec.encoder(Text.type());
            follower.join(decoder.decode(writer.encode(written.append("one two"))));
            byte[] message = writer.encode(written.replace(random.nextInt(3), 3, random.nextBoolean() ? "" : "six"));
            message[random.nextInt(message.length)] = (byte) random.nextInt(256);
            try {
                follower.join(decoder.decode(message));
            } catch (CrdtException refusal) {
                refused++;
                assertEquals("one two", follower.value(), "seed " + seed);
            }
            follower.checkInvariants();
        }
        assertTrue(refused > 0);
    }
}
