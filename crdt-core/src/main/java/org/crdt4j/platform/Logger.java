// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A logger that writes to {@code System.Logger} on a JVM, and to {@code java.util.logging}, and so to Logcat, on Android. Thread-safe. */
public interface Logger {

    /** The severity of a message. */
    enum Level {
        DEBUG,
        INFO,
        WARNING,
        ERROR
    }

    /** Returns the logger with a name. */
    static Logger named(String name) {
        return VirtualMachine.isAndroid() ? AndroidLogger.named(name) : Jdk.logger(name);
    }

    /** Logs a text as it is. */
    void log(Level level, @Nullable String text);

    /** Logs a text as it is, with a failure. */
    void log(Level level, @Nullable String text, @Nullable Throwable failure);

    /** Logs a text that is made only if it is needed. */
    void log(Level level, Supplier<String> text);

    /** Logs a text in the syntax of {@link java.text.MessageFormat}. */
    void log(Level level, String format, @Nullable Object... values);
}
