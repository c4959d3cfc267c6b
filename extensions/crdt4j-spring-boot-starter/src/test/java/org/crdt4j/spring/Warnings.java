// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Collects the warnings of the library while it is open. An application needs the property {@link #ON} for that. */
final class Warnings extends Handler implements AutoCloseable {

    static final String ON = "logging.level.org.crdt4j=warn";

    private final Logger log = Logger.getLogger("org.crdt4j");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    Warnings() {
        log.setLevel(Level.WARNING);
        log.setUseParentHandlers(false);
        log.addHandler(this);
    }

    long count(String text) {
        return lines.stream().filter(line -> line.contains(text)).count();
    }

    void assertCount(int expected, String text) {
        assertEquals(expected, count(text), () -> text + " in " + lines);
    }

    /** Counts all warnings but those about the system properties of the build, such as crdt4j.scale. */
    void assertTotal(int expected) {
        long ofBuild = System.getProperties().stringPropertyNames().stream()
                .mapToLong(name -> count("the property " + name + " is unknown"))
                .sum();
        assertEquals(expected, lines.size() - ofBuild, lines::toString);
    }

    @Override
    public void publish(LogRecord line) {
        lines.add(new SimpleFormatter().formatMessage(line));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        log.removeHandler(this);
        log.setUseParentHandlers(true);
        log.setLevel(null);
    }
}
