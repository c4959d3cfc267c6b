// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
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

    private WrittenKeys() {}

    /** Returns the map of a property; {@code bound} is what Spring has made of it. */
    static <V> Map<String, V> of(Environment environment, String property, Class<V> type, Map<String, V> bound) {
        Pattern entry = Pattern.compile("(?i)" + property.replace("-", "[-_]?").replace(".", "[._]") + "([._\\[])(.+)");
        List<PropertySource<?>> corrected = new ArrayList<>();
        boolean isCorrected = false;
        for (EnumerablePropertySource<?> source : sourcesOf(environment)) {
            Map<String, Object> inBrackets = new LinkedHashMap<>();
            Map<String, Object> unchanged = new LinkedHashMap<>();
            for (String name : source.getPropertyNames()) {
                Matcher parts = entry.matcher(name);
                Object value = parts.matches() ? source.getProperty(name) : null;
                if (value == null) {
                    continue;
                }
                String key = parts.group(1).equals("_") ? parts.group(2).toLowerCase(Locale.ROOT) : parts.group(2);
                if (name.contains("[") || KEPT_BY_SPRING.matcher(key).matches()) {
                    unchanged.put(name, value);
                } else {
                    inBrackets.put(property + "[" + key + "]", value);
                    isCorrected = true;
                }
            }
            corrected.add(new MapPropertySource(source.getName() + " in brackets", inBrackets));
            corrected.add(
                    source instanceof SystemEnvironmentPropertySource
                            ? new SystemEnvironmentPropertySource(source.getName(), unchanged)
                            : new MapPropertySource(source.getName(), unchanged));
        }
        if (!isCorrected) {
            return bound;
        }
        return new Binder(
                        ConfigurationPropertySources.from(corrected),
                        new PropertySourcesPlaceholdersResolver(environment))
                .bindOrCreate(property, Bindable.mapOf(String.class, type));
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
