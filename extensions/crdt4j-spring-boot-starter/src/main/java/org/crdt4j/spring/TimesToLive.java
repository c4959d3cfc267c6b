// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.spring.WrittenKeys.Setting;
import org.springframework.core.env.Environment;

/**
 * The times to live by prefix, and the warnings about their settings. An environment variable cannot spell {@code cart/}, so its key
 * {@code cart} may be meant to override that prefix, or be a prefix of its own. Both get the longer time, since a deletion is final.
 * An empty variable affects only its own key, because templates of deployments leave unused variables empty.
 */
final class TimesToLive {

    private static final String PROPERTY = "crdt4j.time-to-live";

    /** Stands for an empty value. */
    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    private final Environment environment;
    private final List<Setting> settings;
    private final Map<String, Duration> written;
    private final Map<String, Duration> times;
    private final Set<String> warnings = new TreeSet<>();

    TimesToLive(Environment environment, Map<String, Duration> bound) {
        this.environment = environment;
        settings = WrittenKeys.settingsOf(environment, PROPERTY);
        written = WrittenKeys.of(environment, PROPERTY, Duration.class, bound);
        times = new LinkedHashMap<>(written);
        for (Setting one : settings) {
            settings.stream().filter(other -> canMean(one, other)).forEach(other -> reconcile(one, other));
        }
        times.values().removeIf(FOREVER::equals);
        settings.forEach(this::check);
    }

    Map<String, Duration> byPrefix() {
        return times;
    }

    Set<String> warnings() {
        return warnings;
    }

    /* Spring drops the punctuation of a key without brackets, so by its rules such keys override each other. */
    private boolean canMean(Setting one, Setting other) {
        if (one.key().equals(other.key()) || !one.hasLettersOf(other.key()) || other.isVariable()) {
            return false;
        } else if (one.isVariable()) {
            return !isSpelledOut(one.key());
        }
        return other.needsBrackets()
                && (!one.hasPunctuation()
                        || (one.needsBrackets() && !one.source().equals(other.source())));
    }

    private boolean isSpelledOut(String prefix) {
        return settings.stream()
                .anyMatch(setting -> !setting.isVariable() && setting.key().equals(prefix));
    }

    private void reconcile(Setting one, Setting other) {
        Setting first = firstOf(one.key());
        if (!first.isVariable() || !timeOf(one.key()).equals(FOREVER)) {
            takeLonger(one, other);
        } else if (written.containsKey(other.key())) {
            warn(
                    first,
                    "is empty, and has no effect on " + other.name()
                            + ", whose objects expire; to keep them, leave that"
                            + " property empty in a file or in SPRING_APPLICATION_JSON");
        }
    }

    private void takeLonger(Setting one, Setting other) {
        int order = timeOf(one.key()).compareTo(timeOf(other.key()));
        if (order == 0) {
            return;
        }
        Setting longer = order > 0 ? one : other;
        Setting shorter = order > 0 ? other : one;
        times.computeIfPresent(shorter.key(), (prefix, time) -> Collections.max(List.of(time, timeOf(longer.key()))));
        warn(
                shorter,
                "can mean the same prefix as " + longer.name() + ", which keeps objects longer and therefore applies to"
                        + " both; write each prefix in brackets, with the time that you want, in a file or in"
                        + " SPRING_APPLICATION_JSON");
    }

    /* Spring binds neither an empty value nor every spelling of a variable. */
    private Duration timeOf(String prefix) {
        Duration bound = written.get(prefix);
        if (bound != null) {
            return bound;
        }
        return Objects.requireNonNullElse(firstOf(prefix).valueIn(environment, Duration.class), FOREVER);
    }

    private Setting firstOf(String prefix) {
        return settings.stream()
                .filter(setting -> setting.key().equals(prefix))
                .findFirst()
                .orElseThrow();
    }

    private void check(Setting setting) {
        boolean applies = times.containsKey(setting.key());
        if (applies && setting.key().contains("*")) {
            warn(setting, "applies only to names that contain the * itself, since a prefix is no pattern");
        } else if (applies && setting.isVariable() && !overridesItsProperty(setting)) {
            warn(
                    setting,
                    "has a prefix without a slash, so it deletes all objects whose names begin with these letters;"
                            + " for a prefix such as cart/, use a file or SPRING_APPLICATION_JSON");
        } else if (!applies && setting.isVariable() && isUnused(setting)) {
            warn(
                    setting,
                    "has no effect, since Spring finds no prefix in its name; use a file or SPRING_APPLICATION_JSON");
        }
    }

    private boolean overridesItsProperty(Setting variable) {
        return settings.stream()
                .anyMatch(
                        other -> !other.isVariable() && !other.hasPunctuation() && variable.hasLettersOf(other.key()));
    }

    private boolean isUnused(Setting variable) {
        return !"".equals(variable.value())
                && settings.stream().noneMatch(other -> !other.isVariable() && variable.hasLettersOf(other.key()))
                && !WrittenKeys.isInPlaceholder(environment, variable.name());
    }

    private void warn(Setting setting, String problem) {
        warnings.add("the property " + setting.name() + " " + problem);
    }
}
