// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.PnCounter;

/** Reads what the sink of {@link FlinkRows} has written. */
final class SinkFiles {

    private SinkFiles() {}

    /** Returns all files, also those that the sink has not committed. */
    static List<Path> in(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    static List<String> committedLines(Path folder) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : in(folder)) {
            if (!file.getFileName().toString().startsWith(".")) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }

    /** Returns the totals of a reader that merges all lines, in the form of {@link RecordedOrders#trueStock}. */
    static List<String> merged(Collection<String> lines) {
        Map<String, PnCounter> totals = new HashMap<>();
        for (String line : lines) {
            String[] rowAndArticle = line.split(" ", 2);
            PnCounter total = totals.computeIfAbsent(rowAndArticle[1], first -> new PnCounter());
            Codec.standard().mergeInto(total, Base64.getDecoder().decode(rowAndArticle[0]));
        }
        return totals.entrySet().stream()
                .map(total -> total.getKey() + " " + total.getValue().value())
                .sorted()
                .toList();
    }
}
