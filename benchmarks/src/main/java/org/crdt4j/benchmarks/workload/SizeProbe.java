// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.benchmarks.subject.WireSubject;

/** Counts the bytes of an encoded set in each format. */
public final class SizeProbe {

    private final JsonArray entries = new JsonArray();

    private SizeProbe() {}

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException {
        SizeProbe probe = new SizeProbe();
        for (WireFormat format : WireFormat.values()) {
            probe.wire(format);
        }
        Files.writeString(
                Path.of(arguments[0]),
                new GsonBuilder().setPrettyPrinting().create().toJson(probe.entries));
        System.exit(0); // a peer leaves threads running
    }

    private void wire(WireFormat format) throws IOException {
        try (WireSubject wire = format.wire(Elements.base(W7Wire.SIZE))) {
            byte[] bytes = wire.encode();
            entries.add(Results.entry("wire-bytes", W7Wire.SIZE, format.name(), bytes.length));
            entries.add(Results.entry("wire-bytes-gzip", W7Wire.SIZE, format.name(), gzipped(bytes)));
        }
    }

    private static int gzipped(byte[] bytes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream(bytes.length);
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(bytes);
        }
        return out.size();
    }
}
