// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The random choices and the clock of one basic history. Any 30 consecutive seeds have each setting once. */
class Dice implements InstantSource {
    private static final List<String> VALUES =
            List.of("strings", "beans", "fluent beans", "caching beans", "lazy beans");

    private final SplittableRandom random;
    private final String values;
    private final boolean hasListeners;
    private final boolean clockStands;
    Instant now = Instant.parse("2026-05-01T00:00:00Z");

    Dice(String subject, int seed) {
        random = new SplittableRandom(((long) subject.hashCode() << 32) + seed);
        values = subject.matches("(?i).*(max|min)Register") ? "strings" : VALUES.get(seed % VALUES.size());
        hasListeners = seed % 2 == 0;
        clockStands = seed % 3 == 0;
    }

    String setting() {
        return values + (hasListeners ? ", listeners" : "") + (clockStands ? ", fixed clock" : "");
    }

    boolean hasListeners() {
        return hasListeners;
    }

    boolean isVaried() {
        return false;
    }

    /** Draws one of several methods or edits. */
    int favourite(int bound) {
        return below(bound);
    }

    /** Returns the empty instance of the record that documents hold. */
    Editable emptyRecord() {
        return Job.EMPTY;
    }

    Object comparable() {
        return key(9);
    }

    String piece() {
        return oneOf(Prose.PIECES);
    }

    Instant time() {
        return now.minusSeconds(oneIn(20) ? below(16_000) - 2000 : below(60));
    }

    Duration duration() {
        return Duration.ofMinutes(below(90));
    }

    int steps() {
        return 50;
    }

    /** Returns how many calls fill the object before the first step. */
    int initialCalls() {
        return 0;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    String key(int keys) {
        return Character.toString('a' + below(keys));
    }

    Object value() {
        return changed(
                switch (values) {
                    case "beans" -> new Bean();
                    case "fluent beans" -> new Bean.Fluent();
                    case "caching beans" -> new Bean.Caching();
                    case "lazy beans" -> new Bean.Lazy();
                    default -> "";
                });
    }

    /** Changes a bean in place, and replaces any other value. */
    Object changed(Object value) {
        if (value instanceof Bean bean) {
            bean.change(random);
            return bean;
        }
        return value == null ? value() : key(3);
    }

    /** Returns a copy of a list with one item added, removed, replaced or moved. */
    List<Object> edited(List<?> list) {
        List<Object> items = new ArrayList<>(list);
        Object item = items.isEmpty() || oneIn(2) ? value() : items.remove(below(items.size()));
        if (!oneIn(4)) {
            items.add(below(items.size() + 1), oneIn(2) ? item : value());
        }
        return items;
    }

    void advance() {
        if (!clockStands) {
            now = now.plusSeconds(oneIn(12) ? 5000 : 1);
        }
    }

    @Override
    public Instant instant() {
        return now;
    }

    long nanos() {
        return now.toEpochMilli() * 1_000_000;
    }
}
