// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.operations;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.benchmarks.workload.Contender;

/** Counts the bytes of a message of {@link OperationCosts}: the first one that writes a key again. */
public final class MessageProbe {

    private MessageProbe() {}

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException {
        JsonArray entries = new JsonArray();
        measure(Kind.COUNTER, "op-counter-bytes", entries);
        measure(Kind.SET, "op-set-bytes", entries);
        measure(Kind.MAP, "op-map-bytes", entries);
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(entries));
    }

    private static void measure(Kind kind, String measure, JsonArray entries) {
        String[] keys = Elements.base(OperationCosts.KEYS);
        for (Contender contender : kind.contenders()) {
            try (Copies copies = kind.open(contender)) {
                for (String key : keys) {
                    copies.send(key);
                }
                entries.add(Results.entry(measure, 0, contender.name(), copies.length(copies.send(keys[0]))));
            }
        }
    }
}
