// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.crdt4j.testing.Repository;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.yaml.snakeyaml.Yaml;

/** extensions/docs/spring-boot.md and docs/operate/orders.yaml name the properties as they are. */
final class PagesTest {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(crdt4j\\.[\\w.-]+)` \\| (?:`([^`]*)`)?");

    private static String page(String name) throws IOException {
        return Files.readString(Repository.ROOT.resolve(name));
    }

    /* by name, with the default or an empty text */
    private static Map<String, String> properties(String prefix, Class<?> type) {
        Map<String, String> properties = new TreeMap<>();
        Parameter[] parameters = type.getDeclaredConstructors()[0].getParameters();
        RecordComponent[] components = type.getRecordComponents();
        for (int index = 0; index < components.length; index++) {
            String name = prefix
                    + components[index].getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
            if (components[index].getType().isRecord()) {
                properties.putAll(properties(name + ".", components[index].getType()));
            } else {
                DefaultValue value = parameters[index].getAnnotation(DefaultValue.class);
                properties.put(name, value == null ? "" : String.join(",", value.value()));
            }
        }
        return properties;
    }

    @Test
    void everyProperty_isOnThePageWithItsDefault() throws IOException {
        Map<String, String> listed = new TreeMap<>();
        for (MatchResult row :
                ROW.matcher(page("extensions/docs/spring-boot.md")).results().toList()) {
            listed.put(row.group(1), row.group(2) == null ? "" : row.group(2));
        }
        Map<String, String> expected = properties("crdt4j.", CrdtProperties.class);
        expected.put("crdt4j.name", "spring.application.name"); // these two depend on other settings
        expected.put("crdt4j.node.leave", "true");
        assertEquals(expected, listed);
    }

    @Test
    void variablesOfThePods_areProperties() throws IOException {
        List<String> names = new ArrayList<>();
        new Yaml().loadAll(page("docs/operate/orders.yaml")).forEach(object -> collectVariables(object, names));
        List<String> known = properties("crdt4j.", CrdtProperties.class).keySet().stream()
                .map(name -> name.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT))
                .toList();
        List<String> ours =
                names.stream().filter(name -> name.startsWith("CRDT4J_")).toList();
        assertTrue(ours.size() > 3 && known.containsAll(ours), () -> ours + " of " + known);
    }

    private static void collectVariables(Object object, List<String> names) {
        if (object instanceof Map<?, ?> map) {
            if (map.get("env") instanceof List<?> variables) {
                variables.forEach(variable -> names.add(String.valueOf(((Map<?, ?>) variable).get("name"))));
            }
            map.values().forEach(value -> collectVariables(value, names));
        } else if (object instanceof List<?> list) {
            list.forEach(value -> collectVariables(value, names));
        }
    }
}
