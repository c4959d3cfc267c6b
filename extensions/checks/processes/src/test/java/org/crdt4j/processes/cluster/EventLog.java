// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.cluster;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** A file with all reports, commands and faults of a round, for the reader of a failure. Thread-safe. */
public final class EventLog implements AutoCloseable {
    private static final int MAX_LINE = 400;

    private final long start = System.nanoTime();
    private final PrintWriter file;

    EventLog(Path folder) throws IOException {
        file = new PrintWriter(Files.newBufferedWriter(folder.resolve("events.log")), true);
    }

    public void add(String source, Object event) {
        add(System.nanoTime(), source, event);
    }

    void add(long nanos, String source, Object event) {
        String text = event.toString();
        file.printf(
                Locale.ROOT,
                "%8.3f %s %s%n",
                (nanos - start) / 1e9,
                source,
                text.substring(0, Math.min(text.length(), MAX_LINE)));
    }

    @Override
    public void close() {
        file.close();
    }
}
