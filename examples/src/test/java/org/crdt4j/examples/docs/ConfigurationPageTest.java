// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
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

/** docs/reference/configuration.md lists every setting, with its default if that is a number. */
final class ConfigurationPageTest {

    private static final Pattern NAME = Pattern.compile("`(\\w+)`");

    /* Returns the settings and defaults of the table below a heading. */
    private static Map<String, String> rows(String heading) throws IOException {
        List<String> lines = Files.readAllLines(Path.of("..", "docs", "reference", "configuration.md"));
        Map<String, String> rows = new HashMap<>();
        int start = lines.indexOf(heading);
        for (String line : lines.subList(start + 1, lines.size())) {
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
            defaults.put(
                    component.getName(), String.valueOf(component.getAccessor().invoke(standard)));
        }
        return defaults;
    }

    @Test
    void everySetting_isOnThePage() throws IOException {
        assertEquals(
                settings(ReplicaBuilder.class), new TreeSet<>(rows("## Replica").keySet()));
        assertEquals(
                settings(Codec.Builder.class), new TreeSet<>(rows("## Codec").keySet()));
        assertEquals(
                settings(GossipNode.Builder.class),
                new TreeSet<>(rows("## Node").keySet()));
    }

    @Test
    void everyDefault_isThatOfTheCode() throws IOException, ReflectiveOperationException {
        assertEquals(defaults(Limits.defaults()), rows("`Limits`, the same at all replicas:"));
        assertEquals(defaults(NodeTimers.standard()), rows("`NodeTimers`:"));
        assertEquals(defaults(NodeLimits.standard()), rows("`NodeLimits`:"));
    }
}
