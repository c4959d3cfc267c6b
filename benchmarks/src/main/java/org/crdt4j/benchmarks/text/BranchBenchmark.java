// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.sequence.SequenceStore;
import org.crdt4j.sequence.Text;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Two users each make 100,000 edits in a text of 100,000 characters without exchanging them; then one receives the edits of the other. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 10)
@Measurement(iterations = 10)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch"})
public class BranchBenchmark {

    private static final int EDITS = 100_000;

    /** The places of the edits. */
    public enum Place {
        EVERYWHERE,
        ONE,
        ONE_BACKWARDS
    }

    @Param
    Place shape;

    private Causal<SequenceStore> base;
    private Causal<SequenceStore> mine;
    private Causal<SequenceStore> theirs;
    private Text text;

    /** Creates both branches. */
    @Setup
    public void write() {
        Text first = RecordedSession.text(1);
        Text second = RecordedSession.text(2);
        base = first.append("common ".repeat(EDITS / 7));
        second.join(base);
        mine = received(edit(first, "a"));
        theirs = received(edit(second, "b"));
    }

    private static Causal<SequenceStore> received(Causal<SequenceStore> delta) {
        return Codec.standard().decode(Text.type(), Codec.standard().encode(Text.type(), delta));
    }

    private Causal<SequenceStore> edit(Text edited, String letter) {
        Random random = new Random(letter.charAt(0));
        return edited.inOneDelta(() -> {
            for (int left = EDITS; left > 0; ) {
                int burst = shape == Place.EVERYWHERE ? Math.min(left, 1 + random.nextInt(40)) : left;
                int start = shape == Place.EVERYWHERE ? random.nextInt(edited.length()) : EDITS / 2;
                for (int typed = 0; typed < burst; typed++) {
                    edited.insert(shape == Place.ONE_BACKWARDS ? start : start + typed, letter);
                }
                left -= burst;
            }
        });
    }

    /** Prepares a text that contains its own branch. */
    @Setup(Level.Invocation)
    public void begin() {
        text = RecordedSession.text(1);
        text.join(base);
        text.join(mine);
        text.length();
    }

    /** Joins the other branch. */
    @Benchmark
    public int merge() {
        text.join(theirs);
        return text.length();
    }
}
