// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.text;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.sequence.Text;
import org.openjdk.jol.info.GraphLayout;

/** Bytes and heap of the recorded paper, beside its bare characters. Exact, and needs no JMH. */
public final class TextSizes {

    private static final String FLOOR = "FLOOR";
    private static final String COMPRESSED = "COMPRESSED";
    private static final String OURS = "OURS";
    private static final int THOUSAND = 1_000;

    private TextSizes() {}

    /** Argument: the file to write. */
    public static void main(String[] arguments) throws IOException {
        RecordedSession session = new RecordedSession();
        session.read();
        JsonArray entries = new JsonArray();
        long updates =
                session.updates.stream().mapToLong(update -> update.length).sum();
        entries.add(Results.entry(Measure.TEXT_UPDATE_BYTES, 0, OURS, THOUSAND * updates / session.updates.size()));
        Text text = RecordedSession.text(1);
        session.patches.forEach(patch -> patch.applyTo(text));
        GapBuffer floor = new GapBuffer();
        session.patches.forEach(patch -> floor.replace(patch.position(), patch.deleted(), patch.inserted()));
        entries.add(Results.entry(Measure.TEXT_HEAP, 0, OURS, heap(text)));
        entries.add(Results.entry(Measure.TEXT_HEAP, 0, FLOOR, heap(floor)));
        addBytes(Measure.TEXT_BYTES, text, entries);
        /* the first call notes what is removed, the second drops it */
        VersionVector seen = text.state().context().vector();
        text.compact(seen);
        text.compact(seen);
        addBytes(Measure.TEXT_COMPACT_BYTES, text, entries);
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(entries));
    }

    private static void addBytes(Measure measure, Text text, JsonArray entries) {
        Codec codec = Codec.standard();
        entries.add(Results.entry(measure, 0, OURS, codec.encode(Text.type(), text.state()).length));
        entries.add(Results.entry(measure, 0, COMPRESSED, codec.compressed().encode(Text.type(), text.state()).length));
        entries.add(Results.entry(measure, 0, FLOOR, text.length()));
    }

    private static long heap(Object object) {
        return GraphLayout.parseInstance(object).totalSize();
    }
}
