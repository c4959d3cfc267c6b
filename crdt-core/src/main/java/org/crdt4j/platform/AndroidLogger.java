// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.text.MessageFormat;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes messages to {@code java.util.logging}, which Android connects to Logcat. */
final class AndroidLogger implements Logger {

    private final java.util.logging.Logger target;

    private AndroidLogger(String name) {
        target = java.util.logging.Logger.getLogger(name);
    }

    /* It returns the interface, so that a JVM without the module java.logging can verify the caller. */
    static Logger named(String name) {
        return new AndroidLogger(name);
    }

    private static java.util.logging.Level of(Level level) {
        return switch (level) {
            case DEBUG -> java.util.logging.Level.FINE;
            case INFO -> java.util.logging.Level.INFO;
            case WARNING -> java.util.logging.Level.WARNING;
            case ERROR -> java.util.logging.Level.SEVERE;
        };
    }

    @Override
    public void log(Level level, @Nullable String text) {
        target.log(of(level), text);
    }

    @Override
    public void log(Level level, @Nullable String text, @Nullable Throwable failure) {
        target.log(of(level), text, failure);
    }

    @Override
    public void log(Level level, Supplier<String> text) {
        target.log(of(level), text);
    }

    /* Android's handler prints the text of a record without its parameters, so they are filled in here. */
    @Override
    public void log(Level level, String format, @Nullable Object... values) {
        log(level, () -> MessageFormat.format(format, values));
    }
}
