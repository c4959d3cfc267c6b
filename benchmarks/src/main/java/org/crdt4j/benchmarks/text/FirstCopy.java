// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.crdt4j.sequence.Text;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** Brings the recorded paper to a new replica, and reads it there. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
@State(Scope.Thread)
public class FirstCopy {

    /** The ways to copy a text. */
    public enum Contender {
        /** One replica sends its messages to another. */
        OURS,
        /** A plain text is saved and loaded. */
        FLOOR
    }

    @Param
    public Contender contender = Contender.OURS;

    private final Replica sender = Replica.builder("sender").open();
    private final Text plain = new Text();

    /** Types the paper, and checks its copy. */
    @Setup
    public void type() throws IOException {
        Recording paper = Recording.read(Recording.PAPER);
        if (contender == Contender.OURS) {
            paper.patches().forEach(patch -> patch.applyTo(sender.text("paper")));
        } else {
            paper.patches().forEach(patch -> patch.applyTo(plain));
        }
        paper.check(copy());
    }

    /** Closes the sender. */
    @TearDown
    public void close() {
        sender.close();
    }

    /** Returns the text of the copy. */
    @Benchmark
    public String copy() {
        if (contender == Contender.FLOOR) {
            return Codec.standard()
                    .load(Text.type(), Codec.standard().save(plain))
                    .value();
        }
        try (Replica receiver = Replica.builder("receiver").open()) {
            sender.deltasSince(receiver.version()).forEach(receiver::receive);
            return receiver.text("paper").toString();
        }
    }
}
