// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.benchmarks.text.Recording.Patch;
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

/** The recorded paper, and the resulting text in several forms. */
@State(Scope.Benchmark)
public class RecordedSession {

    /** The number of edits. */
    public static final int KEYSTROKES = 259_778;

    final List<Patch> patches = new ArrayList<>();
    final List<Causal<SequenceStore>> deltas = new ArrayList<>();
    final List<byte[]> updates = new ArrayList<>();
    String end = "";
    byte[] saved = {};

    static Text text(long replica) {
        return new Text(ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.EPOCH)));
    }

    /** Reads the session, and replays it once. */
    @Setup
    public void read() throws IOException {
        Recording recording = Recording.read(Recording.PAPER);
        patches.addAll(recording.patches());
        end = recording.end();
        Text text = text(1);
        patches.forEach(patch -> deltas.add(patch.applyTo(text)));
        DeltaEncoder<Causal<SequenceStore>> encoder = Codec.standard().encoder(Text.type());
        deltas.forEach(delta -> updates.add(encoder.encode(delta)));
        saved = Codec.standard().encode(Text.type(), text.state());
        check(text.value());
    }

    /** Makes the edits from one number up to another. */
    public void type(ReplicatedText text, int from, int to) {
        for (Patch patch : patches.subList(from, to)) {
            patch.applyTo(text);
        }
    }

    void check(String typed) {
        new Recording(patches, end).check(typed);
    }
}
