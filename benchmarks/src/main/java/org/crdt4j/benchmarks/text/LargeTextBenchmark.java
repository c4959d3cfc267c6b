// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.crdt4j.codec.Codec;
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

/**
 * Large texts in which every hundredth character was typed separately: a long paste, single characters at random places, and decoding the
 * whole text.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 8)
@Measurement(iterations = 8)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch"})
public class LargeTextBenchmark {

    private static final int TYPED = 10_000;

    @Param({"1000000", "10000000"})
    int size;

    private String pasted;
    private byte[] saved;
    private byte[] plain;
    private Text text;

    /** Creates the text. */
    @Setup
    public void write() {
        Text written = RecordedSession.text(1);
        written.append("ten chars ".repeat(size / 10));
        type(written, size / 100);
        saved = Codec.standard().encode(Text.type(), written.state());
        plain = written.value().getBytes(StandardCharsets.UTF_8);
        pasted = "pasted   ".repeat(size / 90);
    }

    private static void type(Text edited, int count) {
        Random random = new Random(count);
        for (int left = count; left > 0; left--) {
            edited.insert(random.nextInt(edited.length()), "x");
        }
    }

    /** Loads the text, ready for the next edit. */
    @Setup(Level.Invocation)
    public void begin() {
        text = load();
        text.insert(size / 3, "x");
    }

    /** Pastes a tenth of the text into its middle. */
    @Benchmark
    public Object paste() {
        return text.insert(size / 2, pasted);
    }

    /** Inserts 10,000 single characters at random places. */
    @Benchmark
    public int typeEverywhere() {
        type(text, TYPED);
        return text.length();
    }

    /** The floor of loading: decodes the plain characters into a gap buffer. */
    @Benchmark
    public Object loadGapBuffer() {
        GapBuffer buffer = new GapBuffer();
        buffer.replace(0, 0, new String(plain, StandardCharsets.UTF_8));
        return buffer;
    }

    /** Decodes the text. */
    @Benchmark
    public Text load() {
        Text loaded = RecordedSession.text(2);
        loaded.join(Codec.standard().decode(Text.type(), saved));
        loaded.length();
        return loaded;
    }
}
