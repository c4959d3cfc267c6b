// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import com.netopyr.wurmloch.crdt.RGA;
import io.reactivex.processors.PublishProcessor;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.crdt4j.sequence.Text;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Warmup;

/**
 * The first 5,000 keystrokes of the session as separate changes, for peers too. There are so few because the time of the peers grows almost
 * quadratically.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch"})
public class TextPeersBenchmark {

    private static final int FIRST = 5_000;

    private static List<Recording.Patch> first(RecordedSession session) {
        return session.patches.subList(0, FIRST);
    }

    @Benchmark
    @OperationsPerInvocation(FIRST)
    public Object gapBuffer(RecordedSession session) {
        GapBuffer text = new GapBuffer();
        first(session).forEach(patch -> text.replace(patch.position(), patch.deleted(), patch.inserted()));
        return text;
    }

    @Benchmark
    @OperationsPerInvocation(FIRST)
    public Object ours(RecordedSession session) {
        Text text = RecordedSession.text(1);
        first(session).forEach(patch -> patch.applyTo(text));
        return text;
    }

    /** Automerge through automerge-java, with one transaction per keystroke. */
    @Benchmark
    @OperationsPerInvocation(FIRST)
    public int automerge(RecordedSession session) {
        return AutomergeTextBenchmark.finish(AutomergeTextBenchmark.typed(first(session)))
                .length();
    }

    /** wurmloch: a replicated growable array of characters. */
    @Benchmark
    @OperationsPerInvocation(FIRST)
    public int wurmloch(RecordedSession session) {
        RGA<Character> text = new RGA<>("node", "text", PublishProcessor.create(), PublishProcessor.create());
        for (Recording.Patch patch : first(session)) {
            for (int left = patch.deleted(); left > 0; left--) {
                text.remove(patch.position());
            }
            for (int index = 0; index < patch.inserted().length(); index++) {
                text.add(patch.position() + index, patch.inserted().charAt(index));
            }
        }
        return text.size();
    }
}
