// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeLimits;
import org.crdt4j.net.node.NodeTimers;
import org.crdt4j.replica.ReplicaBuilder;
import org.junit.jupiter.api.Test;

/** docs/reference/limits.md lists every setting, with its default if that is a number. */
final class ConfigurationPageTest {

    private static final Pattern NAME = Pattern.compile("`(\\w+)`");

    /* Returns the settings and defaults of the table below the line that has a beginning. */
    private static Map<String, String> rows(String page, String beginning) throws IOException {
        List<String> lines = Files.readAllLines(Path.of("..", "docs", "reference", page));
        Map<String, String> rows = new HashMap<>();
        for (String line : lines.stream()
                .dropWhile(text -> !text.startsWith(beginning))
                .skip(1)
                .toList()) {
            if (line.startsWith("|")) {
                String[] cells = line.split("\\|", -1);
                List<String> names = NAME.matcher(cells[1])
                        .results()
                        .map(name -> name.group(1))
                        .toList();
                List<String> values = List.of(cells[2].strip().split(", "));
                for (int index = 0; index < names.size(); index++) {
                    rows.put(names.get(index), values.get(Math.min(index, values.size() - 1)));
                }
            } else if (!rows.isEmpty()) {
                return rows;
            }
        }
        return rows;
    }

    private static Set<String> settings(Class<?> builder) {
        Set<String> settings = new TreeSet<>();
        for (Method method : builder.getMethods()) {
            if (method.getReturnType() == builder && !Modifier.isStatic(method.getModifiers())) {
                settings.add(method.getName());
            }
        }
        return settings;
    }

    private static Map<String, String> defaults(Record standard) throws ReflectiveOperationException {
        Map<String, String> defaults = new HashMap<>();
        for (RecordComponent component : standard.getClass().getRecordComponents()) {
            defaults.put(component.getName(), written(component.getAccessor().invoke(standard)));
        }
        return defaults;
    }

    /* Returns a default as the pages write it. */
    private static String written(Object value) {
        if (value instanceof Duration time) {
            if (time.toMillisPart() != 0) {
                return time.toMillis() + " ms";
            }
            return time.toSeconds() % 3_600 == 0 ? time.toHours() + " h" : time.toSeconds() + " s";
        }
        long number = ((Number) value).longValue();
        return number % (1 << 20) == 0 ? (number >> 20) + " MiB" : String.format(Locale.ROOT, "%,d", number);
    }

    @Test
    void everySetting_isOnThePage() throws IOException {
        assertEquals(
                settings(ReplicaBuilder.class),
                new TreeSet<>(rows("limits.md", "| `Replica.builder").keySet()));
        assertEquals(
                settings(Codec.Builder.class),
                new TreeSet<>(rows("limits.md", "| `Codec.builder").keySet()));
        assertEquals(
                settings(GossipNode.Builder.class),
                new TreeSet<>(rows("limits.md", "| `GossipNode.builder").keySet()));
    }

    @Test
    void everyDefault_isThatOfTheCode() throws IOException, ReflectiveOperationException {
        assertEquals(defaults(Limits.defaults()), rows("limits.md", "## Data"));
        assertEquals(defaults(NodeTimers.standard()), rows("limits.md", "| `NodeTimers`"));
        assertEquals(defaults(NodeLimits.standard()), rows("limits.md", "## Nodes"));
    }
}
