// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects what this module logs at INFO and above, until it is closed. */
final class Logged extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger("org.crdt4j.jdbc");
    private final List<String> messages = new CopyOnWriteArrayList<>();

    Logged() {
        logger.addHandler(this);
    }

    long count(String part) {
        return messages.stream().filter(message -> message.contains(part)).count();
    }

    void await(String part) {
        Fixtures.await("the log says: " + part, () -> count(part) > 0);
    }

    @Override
    public void publish(LogRecord record) {
        messages.add(record.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
