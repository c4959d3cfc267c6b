// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.automerge.AmValue;
import org.automerge.ChangeHash;
import org.automerge.Document;
import org.automerge.ObjectId;
import org.automerge.ObjectType;
import org.automerge.Transaction;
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

/** The work of {@link TextBenchmark} with automerge-java. Each takes seconds, nearly all in native code, so there is no warm-up. */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 2)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch"})
public class AutomergeTextBenchmark {

    /** The updates and the saved document of the session. */
    @State(Scope.Benchmark)
    public static class Written {

        private final List<byte[]> updates = new ArrayList<>();
        private byte[] saved = {};

        /** Replays the session once. */
        @Setup
        public void write(RecordedSession session) {
            Document document = typed(session.patches, updates);
            saved = document.save();
            session.check(finish(document));
        }
    }

    /** Returns a document with one transaction for each patch. */
    static Document typed(List<Recording.Patch> patches) {
        Document document = created();
        ObjectId text = textOf(document);
        patches.forEach(patch -> apply(patch, document, text));
        return document;
    }

    private static Document typed(List<Recording.Patch> patches, List<byte[]> updates) {
        Document document = created();
        ObjectId text = textOf(document);
        updates.add(document.encodeChangesSince(new ChangeHash[0]));
        for (Recording.Patch patch : patches) {
            ChangeHash[] before = document.getHeads();
            apply(patch, document, text);
            updates.add(document.encodeChangesSince(before));
        }
        return document;
    }

    private static Document created() {
        Document document = new Document();
        try (Transaction transaction = document.startTransaction()) {
            transaction.set(ObjectId.ROOT, "text", ObjectType.TEXT);
            transaction.commit();
        }
        return document;
    }

    private static ObjectId textOf(Document document) {
        return ((AmValue.Text) document.get(ObjectId.ROOT, "text").orElseThrow()).getId();
    }

    private static void apply(Recording.Patch patch, Document document, ObjectId text) {
        try (Transaction transaction = document.startTransaction()) {
            transaction.spliceText(text, patch.position(), patch.deleted(), patch.inserted());
            transaction.commit();
        }
    }

    /** Returns the text of a document, and frees its native memory. */
    static String finish(Document document) {
        String text = document.text(textOf(document)).orElseThrow();
        document.free();
        return text;
    }

    /** Types each keystroke in a transaction. */
    @Benchmark
    public String type(RecordedSession session) {
        return finish(typed(session.patches));
    }

    /** Types each keystroke and encodes its change. */
    @Benchmark
    public String typeAndEncode(RecordedSession session) {
        return finish(typed(session.patches, new ArrayList<>()));
    }

    /** Applies these changes to another document, one by one. */
    @Benchmark
    public String decodeAndFollow(Written written) {
        Document document = new Document();
        written.updates.forEach(document::applyEncodedChanges);
        return finish(document);
    }

    /** Loads the document and converts its text to a string. */
    @Benchmark
    public String load(Written written) {
        return finish(Document.load(written.saved));
    }
}
