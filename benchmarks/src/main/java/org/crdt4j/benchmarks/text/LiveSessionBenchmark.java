// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.crdt4j.crdt.Causal;
import org.crdt4j.sequence.SequenceStore;
import org.crdt4j.sequence.Text;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Two users type into the same text concurrently, 26,078 changes. Each replica receives the changes of the other in the recorded order. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch"})
public class LiveSessionBenchmark {

    /** A change of an author, made after receiving some changes of the other. */
    private record Change(int author, List<Integer> received, List<Recording.Patch> patches) {}

    private final List<Change> changes = new ArrayList<>();
    private int authors;
    private String end = "";

    /** Reads the session, and replays it once. */
    @Setup
    public void read() throws IOException {
        try (InputStream file = Objects.requireNonNull(
                LiveSessionBenchmark.class.getResourceAsStream("friendsforever.session.gz"), "the session")) {
            read(new ByteArrayInputStream(new GZIPInputStream(file).readAllBytes()));
        }
        List<Causal<SequenceStore>> deltas = new ArrayList<>();
        for (Text text : type(deltas)) {
            deltas.forEach(text::join);
            if (!text.value().equals(end)) {
                throw new IllegalStateException("the session does not lead to its text");
            }
        }
    }

    private void read(ByteArrayInputStream bytes) throws IOException {
        end = Recording.text(bytes);
        int count = Recording.number(bytes);
        List<List<Integer>> parents = new ArrayList<>();
        List<BitSet> known = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            int author = Recording.number(bytes);
            authors = Math.max(authors, author + 1);
            while (known.size() < authors) {
                known.add(new BitSet());
            }
            List<Integer> before = new ArrayList<>();
            for (int more = Recording.number(bytes); more > 0; more--) {
                before.add(index - Recording.number(bytes));
            }
            parents.add(before);
            List<Integer> received = missing(before, parents, known.get(author));
            known.get(author).set(index);
            List<Recording.Patch> patches = new ArrayList<>();
            for (int more = Recording.number(bytes); more > 0; more--) {
                patches.add(
                        new Recording.Patch(Recording.number(bytes), Recording.number(bytes), Recording.text(bytes)));
            }
            changes.add(new Change(author, received, patches));
        }
    }

    /* Returns the changes that an author has newly seen, in ascending order, and records them as known. */
    private static List<Integer> missing(List<Integer> seen, List<List<Integer>> parents, BitSet known) {
        Deque<Integer> open = new ArrayDeque<>(seen);
        List<Integer> missing = new ArrayList<>();
        while (!open.isEmpty()) {
            int next = open.pop();
            if (!known.get(next)) {
                known.set(next);
                missing.add(next);
                open.addAll(parents.get(next));
            }
        }
        missing.sort(null);
        return missing;
    }

    /** Replays the session at both replicas, with a delta for each change. */
    @Benchmark
    public List<Text> type() {
        return type(new ArrayList<>(changes.size()));
    }

    private List<Text> type(List<Causal<SequenceStore>> deltas) {
        List<Text> texts = new ArrayList<>();
        for (int author = 0; author < authors; author++) {
            texts.add(RecordedSession.text(author + 1L));
        }
        for (Change change : changes) {
            Text text = texts.get(change.author);
            change.received.forEach(index -> text.join(deltas.get(index)));
            deltas.add(
                    change.patches.size() == 1
                            ? change.patches.get(0).applyTo(text)
                            : text.inOneDelta(() -> change.patches.forEach(patch -> patch.applyTo(text))));
        }
        return texts;
    }
}
