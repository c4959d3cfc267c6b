// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.util.ResourceBundle;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes messages to {@link System.Logger}. It implements that interface too, so that the JDK skips it when it looks for the caller. */
final class SystemLogger implements Logger, System.Logger {

    private final System.Logger target;

    SystemLogger(String name) {
        target = System.getLogger(name);
    }

    private static System.Logger.Level of(Logger.Level level) {
        return switch (level) {
            case DEBUG -> System.Logger.Level.DEBUG;
            case INFO -> System.Logger.Level.INFO;
            case WARNING -> System.Logger.Level.WARNING;
            case ERROR -> System.Logger.Level.ERROR;
        };
    }

    @Override
    public void log(Logger.Level level, @Nullable String text) {
        target.log(of(level), text);
    }

    @Override
    public void log(Logger.Level level, @Nullable String text, @Nullable Throwable failure) {
        target.log(of(level), text, failure);
    }

    @Override
    public void log(Logger.Level level, String format, @Nullable Object... values) {
        target.log(of(level), format, values);
    }

    @Override
    public void log(Logger.Level level, Supplier<String> text) {
        target.log(of(level), text);
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isLoggable(System.Logger.Level level) {
        return target.isLoggable(level);
    }

    @Override
    public void log(System.Logger.Level level, ResourceBundle bundle, String text, Throwable failure) {
        target.log(level, bundle, text, failure);
    }

    @Override
    public void log(System.Logger.Level level, ResourceBundle bundle, String format, Object... values) {
        target.log(level, bundle, format, values);
    }
}
