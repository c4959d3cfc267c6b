// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import jdk.jfr.Event;
import jdk.jfr.EventType;
import org.crdt4j.net.metrics.CrdtMetrics;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Dashboards and alerts refer to meters and flight recorder events by name, so the names of the last release must not change. New ones may be added. */
@Tag("thresholds")
final class ReleasedNamesTest {

    /** Prints the names. */
    public static void main(String[] arguments) throws Exception {
        today().forEach(System.out::println);
    }

    @Test
    void releasedNames_areStillThere() throws Exception {
        Set<String> gone = new TreeSet<>(released(ReleasedVersion.last()));
        gone.removeAll(today());
        assertEquals(Set.of(), gone, "released names of meters and events that are gone");
    }

    private static List<String> released(ReleasedVersion release) throws IOException {
        try (InputStream names = ReleasedNamesTest.class.getResourceAsStream(release + "-names.txt")) {
            return new String(Objects.requireNonNull(names).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    static Set<String> today() throws Exception {
        Set<String> names = new TreeSet<>();
        try (Replica replica = Replica.builder("eu").open();
                GossipNode node =
                        GossipNode.builder(replica).listen("127.0.0.1", 0).start()) {
            CrdtMetrics.bind(
                    node,
                    (meter, value) -> names.add("meter " + meter.name() + " " + meter.kind() + " "
                            + new TreeSet<>(meter.tags().entrySet().stream()
                                    .map(Object::toString)
                                    .toList())));
        }
        for (Class<?> type : Class.forName("org.crdt4j.net.node.NodeRecorder").getDeclaredClasses()) {
            if (Event.class.isAssignableFrom(type)) {
                EventType event = EventType.getEventType(type.asSubclass(Event.class));
                event.getFields()
                        .forEach(field -> names.add(
                                "event " + event.getName() + " " + field.getName() + " " + field.getTypeName()));
            }
        }
        return names;
    }
}
