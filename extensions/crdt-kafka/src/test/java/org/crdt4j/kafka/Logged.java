// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the warnings and errors of the library that contain some text, such as the name of a test's topics. */
final class Logged extends Handler implements AutoCloseable {

    private final Logger logger = Logger.getLogger("org.crdt4j");
    private final String text;
    private final List<String> lines = new CopyOnWriteArrayList<>();

    Logged(String text) {
        this.text = text;
        logger.addHandler(this);
    }

    /** Returns the level and the message of each. */
    List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getMessage().contains(text)) {
            lines.add(record.getLevel() + " " + record.getMessage());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
