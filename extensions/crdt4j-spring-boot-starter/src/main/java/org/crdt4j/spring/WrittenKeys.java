// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Binds a map of properties with its keys as they were written. Unless a key is in brackets, Spring drops most punctuation from it, so
 * that a time to live for {@code cart/} would also delete {@code carts-sold}. It ignores a duration whose key has a dot.
 */
final class WrittenKeys {

    private static final Pattern KEPT_BY_SPRING = Pattern.compile("\\w[\\w-]*");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:{}$]+)");

    /** An entry of a map, with the whole name that it has in its source. */
    record Setting(PropertySource<?> source, String name, String key, Object value) {

        /** Returns whether this is an environment variable, whose name has lost the punctuation and the case of its key. */
        boolean isVariable() {
            return source instanceof SystemEnvironmentPropertySource && name.matches("\\w+");
        }

        boolean hasPunctuation() {
            return !KEPT_BY_SPRING.matcher(key).matches();
        }

        boolean needsBrackets() {
            return hasPunctuation() && !name.contains("[");
        }

        boolean hasLettersOf(String otherKey) {
            return lettersOf(key).equals(lettersOf(otherKey));
        }

        /** Converts the value as Spring does, and returns null if it is empty. */
        <V> @Nullable V valueIn(Environment environment, Class<V> type) {
            String property = ConfigurationPropertyName.adapt(name, isVariable() ? '_' : '.')
                    .toString();
            return binderOf(List.of(new MapPropertySource("one setting", Map.of(property, value))), environment)
                    .bind(property, type)
                    .orElse(null);
        }
    }

    private WrittenKeys() {}

    /** Returns the map of a property; {@code bound} is what Spring has made of it. */
    static <V> Map<String, V> of(Environment environment, String property, Class<V> type, Map<String, V> bound) {
        if (settingsOf(environment, property).stream().noneMatch(Setting::needsBrackets)) {
            return bound;
        }
        List<PropertySource<?>> corrected = new ArrayList<>();
        for (EnumerablePropertySource<?> source : sourcesOf(environment)) {
            Map<String, Object> inBrackets = new LinkedHashMap<>();
            Map<String, Object> unchanged = new LinkedHashMap<>();
            for (Setting setting : settingsOf(source, property)) {
                if (setting.needsBrackets()) {
                    inBrackets.put(property + "[" + setting.key + "]", setting.value);
                } else {
                    unchanged.put(setting.name, setting.value);
                }
            }
            corrected.add(new MapPropertySource(source.getName() + " in brackets", inBrackets));
            corrected.add(
                    source instanceof SystemEnvironmentPropertySource
                            ? new SystemEnvironmentPropertySource(source.getName(), unchanged)
                            : new MapPropertySource(source.getName(), unchanged));
        }
        return binderOf(corrected, environment)
                .bind(property, Bindable.mapOf(String.class, type))
                .orElseGet(Map::of);
    }

    /** Like {@link #of}, for keys that are whole names. An environment variable then applies to the name that has its letters. */
    static <V> Function<String, Optional<V>> byName(
            Environment environment, String property, Class<V> type, Map<String, V> bound, Consumer<V> check) {
        Map<String, V> exact = of(environment, property, type, bound);
        exact.values().forEach(check);
        Map<Setting, Optional<V>> values = new LinkedHashMap<>();
        for (Setting setting : settingsOf(environment, property)) {
            Optional<V> value = Optional.ofNullable(
                    setting.isVariable() ? setting.valueIn(environment, type) : exact.get(setting.key));
            value.ifPresent(check);
            values.put(setting, value);
        }
        return name -> values.keySet().stream()
                .filter(setting -> setting.isVariable() ? setting.hasLettersOf(name) : setting.key.equals(name))
                .findFirst()
                .flatMap(setting -> values.getOrDefault(setting, Optional.empty()))
                .or(() -> Optional.ofNullable(exact.get(name)));
    }

    /** Returns the entries of a map in the order of their precedence, including those that are overridden. */
    static List<Setting> settingsOf(Environment environment, String property) {
        return sourcesOf(environment).stream()
                .flatMap(source -> settingsOf(source, property).stream())
                .toList();
    }

    private static List<Setting> settingsOf(EnumerablePropertySource<?> source, String property) {
        Pattern entry = Pattern.compile("(?i)" + property.replace("-", "[-_]?").replace(".", "[._]") + "([._\\[])(.+)");
        List<Setting> settings = new ArrayList<>();
        for (String name : source.getPropertyNames()) {
            Matcher parts = entry.matcher(name);
            Object value = parts.matches() ? source.getProperty(name) : null;
            if (value != null) {
                String key = parts.group(1).equals("_") ? parts.group(2).toLowerCase(Locale.ROOT) : parts.group(2);
                settings.add(
                        new Setting(source, name, name.contains("[") ? key.replaceAll("^\\[|]$", "") : key, value));
            }
        }
        return settings;
    }

    /** Returns whether the value of another property refers to a name, in any of its spellings. */
    static boolean isInPlaceholder(Environment environment, String name) {
        return sourcesOf(environment).stream()
                .flatMap(source -> Arrays.stream(source.getPropertyNames())
                        .filter(each -> !lettersOf(each).equals(lettersOf(name)))
                        .map(each -> textOf(source, each)))
                .flatMap(text -> PLACEHOLDER.matcher(text).results())
                .anyMatch(placeholder -> lettersOf(placeholder.group(1)).equals(lettersOf(name)));
    }

    private static String textOf(PropertySource<?> source, String name) {
        try {
            return String.valueOf(source.getProperty(name));
        } catch (RuntimeException unreadable) {
            return ""; // a source may fail to decrypt a value that the application never reads
        }
    }

    private static String lettersOf(String text) {
        return text.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
    }

    private static Binder binderOf(List<PropertySource<?>> sources, Environment environment) {
        return new Binder(
                ConfigurationPropertySources.from(sources),
                new PropertySourcesPlaceholdersResolver(environment),
                null,
                null,
                new UnitsOfTimes(BindHandler.DEFAULT, environment));
    }

    /** Returns the sources that can list their properties, in the order of their precedence. */
    static List<EnumerablePropertySource<?>> sourcesOf(Environment environment) {
        List<EnumerablePropertySource<?>> found = new ArrayList<>();
        collect(((ConfigurableEnvironment) environment).getPropertySources(), found);
        return found;
    }

    private static void collect(Iterable<PropertySource<?>> sources, List<EnumerablePropertySource<?>> found) {
        for (PropertySource<?> source : sources) {
            if (source instanceof CompositePropertySource composite) {
                collect(composite.getPropertySources(), found);
            } else if (source instanceof EnumerablePropertySource<?> enumerable) {
                found.add(enumerable);
            }
        }
    }
}
