// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.DeltaEncoder;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.SequenceStore;
import org.crdt4j.sequence.Text;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** The session of one author, and the resulting text in several forms. NOTICE.md beside the file describes its origin and format. */
@State(Scope.Benchmark)
public class RecordedSession {

    /** The number of edits. */
    public static final int KEYSTROKES = 259_778;

    /** Text that was deleted at a position, and text then inserted there. */
    record Patch(int position, int deleted, String inserted) {}

    final List<Patch> patches = new ArrayList<>();
    final List<Causal<SequenceStore>> deltas = new ArrayList<>();
    final List<byte[]> updates = new ArrayList<>();
    String end = "";
    byte[] saved = {};

    static Text text(long replica) {
        return new Text(ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.EPOCH)));
    }

    static Causal<SequenceStore> apply(Patch patch, Text text) {
        if (patch.deleted == 0) {
            return text.insert(patch.position, patch.inserted);
        }
        int end = patch.position + patch.deleted;
        return patch.inserted.isEmpty()
                ? text.delete(patch.position, end)
                : text.replace(patch.position, end, patch.inserted);
    }

    /** Reads the session, and replays it once. */
    @Setup
    public void read() throws IOException {
        try (InputStream file = Objects.requireNonNull(
                RecordedSession.class.getResourceAsStream("automerge-paper.session.gz"), "the session")) {
            read(new ByteArrayInputStream(new GZIPInputStream(file).readAllBytes()));
        }
        Text text = text(1);
        patches.forEach(patch -> deltas.add(apply(patch, text)));
        DeltaEncoder<Causal<SequenceStore>> encoder = Codec.standard().encoder(Text.type());
        deltas.forEach(delta -> updates.add(encoder.encode(delta)));
        saved = Codec.standard().encode(Text.type(), text.state());
        check(text.value());
    }

    /** Makes the edits from one number up to another. */
    public void type(ReplicatedText text, int from, int to) {
        for (Patch patch : patches.subList(from, to)) {
            text.replace(patch.position, patch.position + patch.deleted, patch.inserted);
        }
    }

    void check(String typed) {
        if (!typed.equals(end)) {
            throw new IllegalStateException("the session does not lead to its text");
        }
    }

    private void read(ByteArrayInputStream bytes) throws IOException {
        end = text(bytes);
        for (int left = number(bytes); left > 0; left--) {
            number(bytes); // the author
            for (int parents = number(bytes); parents > 0; parents--) {
                number(bytes);
            }
            for (int more = number(bytes); more > 0; more--) {
                patches.add(new Patch(number(bytes), number(bytes), text(bytes)));
            }
        }
    }

    static int number(ByteArrayInputStream bytes) {
        int next = bytes.read();
        int number = next & 0x7F;
        for (int shift = 7; next > 0x7F; shift += 7) {
            next = bytes.read();
            number |= (next & 0x7F) << shift;
        }
        return number;
    }

    static String text(ByteArrayInputStream bytes) throws IOException {
        return new String(bytes.readNBytes(number(bytes)), StandardCharsets.UTF_8);
    }
}
