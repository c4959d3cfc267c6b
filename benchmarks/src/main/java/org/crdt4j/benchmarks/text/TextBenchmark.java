// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.DeltaDecoder;
import org.crdt4j.codec.DeltaEncoder;
import org.crdt4j.crdt.Causal;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.SequenceStore;
import org.crdt4j.sequence.Text;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Warmup;

/** A paper of 105,000 characters, as it was typed: a local keystroke, a keystroke of another replica, and loading the whole text. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch"})
public class TextBenchmark {

    /** The floor: the same keystrokes in a plain gap buffer. */
    @Benchmark
    @OperationsPerInvocation(RecordedSession.KEYSTROKES)
    public Object gapBuffer(RecordedSession session) {
        GapBuffer text = new GapBuffer();
        for (Recording.Patch patch : session.patches) {
            text.replace(patch.position(), patch.deleted(), patch.inserted());
        }
        return text;
    }

    /** Types each keystroke with its delta. */
    @Benchmark
    @OperationsPerInvocation(RecordedSession.KEYSTROKES)
    public Object type(RecordedSession session) {
        Text text = RecordedSession.text(1);
        for (Recording.Patch patch : session.patches) {
            patch.applyTo(text);
        }
        return text;
    }

    /** Joins the deltas of all keystrokes at another replica, one by one. */
    @Benchmark
    @OperationsPerInvocation(RecordedSession.KEYSTROKES)
    public Object follow(RecordedSession session) {
        Text text = RecordedSession.text(2);
        session.deltas.forEach(text::join);
        return text;
    }

    /** Types each keystroke and encodes its delta for a stream. */
    @Benchmark
    @OperationsPerInvocation(RecordedSession.KEYSTROKES)
    public Object typeAndEncode(RecordedSession session) {
        Text text = RecordedSession.text(1);
        List<byte[]> updates = new ArrayList<>(session.patches.size());
        DeltaEncoder<Causal<SequenceStore>> encoder = Codec.standard().encoder(Text.type());
        for (Recording.Patch patch : session.patches) {
            updates.add(encoder.encode(patch.applyTo(text)));
        }
        return updates;
    }

    /** Decodes and joins these deltas at another replica, one by one. */
    @Benchmark
    @OperationsPerInvocation(RecordedSession.KEYSTROKES)
    public Object decodeAndFollow(RecordedSession session) {
        Text text = RecordedSession.text(2);
        DeltaDecoder<Causal<SequenceStore>> decoder = Codec.standard().decoder(Text.type());
        for (byte[] update : session.updates) {
            text.join(decoder.decode(update));
        }
        return text;
    }

    /** Types each keystroke through the handle of an in-memory replica, which keeps it for peers. */
    @Benchmark
    @OperationsPerInvocation(RecordedSession.KEYSTROKES)
    public Object typeAtReplica(RecordedSession session) {
        try (Replica replica = Replica.builder("writer").open()) {
            ReplicatedText text = replica.text("paper");
            for (Recording.Patch patch : session.patches) {
                text.replace(patch.position(), patch.position() + patch.deleted(), patch.inserted());
            }
            return text.length();
        }
    }

    /** Decodes the text and converts it to a string. */
    @Benchmark
    public Object load(RecordedSession session) {
        Text text = RecordedSession.text(2);
        text.join(Codec.standard().decode(Text.type(), session.saved));
        return text.value();
    }
}
