// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testing;

import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Captures what the library logs at level INFO and above, until it is closed. */
public final class CapturedLog extends Handler implements AutoCloseable {
    private final List<Logger> loggers;
    private final List<String> lines = new ArrayList<>();
    private final List<Level> levels = new ArrayList<>();

    /** Captures the logs of nodes and replicas. */
    public CapturedLog() {
        this("org.crdt4j.net", "org.crdt4j.replica");
    }

    /** Captures the named loggers. Name each one, because other tests may have detached it from its parent. */
    public CapturedLog(String... names) {
        loggers = Stream.of(names).map(Logger::getLogger).toList();
        for (Logger logger : loggers) {
            levels.add(logger.getLevel());
            logger.setLevel(Level.INFO);
            logger.addHandler(this);
        }
    }

    @Override
    public synchronized void publish(LogRecord record) {
        if (record.getLevel().intValue() >= Level.INFO.intValue()) {
            String format = record.getMessage();
            lines.add(record.getParameters() == null ? format : MessageFormat.format(format, record.getParameters()));
            notifyAll();
        }
    }

    /** Returns the lines that contain all of these words. */
    public synchronized List<String> with(String... words) {
        return lines.stream()
                .filter(line -> List.of(words).stream().allMatch(line::contains))
                .toList();
    }

    /** Waits for such a line; returns false after a generous time. */
    public synchronized boolean await(String... words) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (with(words).isEmpty() && System.nanoTime() < deadline) {
            wait(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())));
        }
        return !with(words).isEmpty();
    }

    @Override
    public synchronized String toString() {
        return String.join("\n", lines);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        for (int i = 0; i < loggers.size(); i++) {
            loggers.get(i).removeHandler(this);
            loggers.get(i).setLevel(levels.get(i));
        }
    }
}
