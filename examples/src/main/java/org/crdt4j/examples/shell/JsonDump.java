// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shell;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.Replica;
import org.jspecify.annotations.Nullable;

/** Prints the objects of a replica as one JSON object, with a line for each. */
final class JsonDump {

    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonDump() {}

    static void write(Replica replica, String prefix, Consumer<String> out) {
        out.accept("{");
        Iterator<String> names = replica.names(prefix).iterator();
        while (names.hasNext()) {
            String name = names.next();
            out.accept("  " + json(name) + ": " + json(value(replica, name)) + (names.hasNext() ? "," : ""));
        }
        out.accept("}");
    }

    private static @Nullable Object value(Replica replica, String name) {
        try {
            return replica.plainValue(name).orElse(null);
        } catch (IncompatibleTypeException unknownClass) {
            return Map.of("unreadable", String.valueOf(unknownClass.getMessage()));
        }
    }

    private static String json(@Nullable Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException notPlain) {
            throw new IllegalStateException(notPlain);
        }
    }
}
