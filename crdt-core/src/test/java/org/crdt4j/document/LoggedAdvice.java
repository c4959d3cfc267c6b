// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects what the log says about records, or under the name of another class. */
public final class LoggedAdvice {

    private LoggedAdvice() {}

    static List<String> during(Runnable action) {
        return during(Policy.class, action);
    }

    public static List<String> during(Class<?> source, Runnable action) {
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger(source.getName());
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord line) {
                lines.add(line.getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        log.addHandler(handler);
        try {
            action.run();
        } finally {
            log.removeHandler(handler);
        }
        return lines;
    }
}
