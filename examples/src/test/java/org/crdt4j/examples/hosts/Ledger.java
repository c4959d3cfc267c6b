// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.hosts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.examples.hosts.NodeProgram.Command;

/** The writes that a peer has confirmed. The test keeps them, so that they outlive the process of their writer. Thread-safe. */
final class Ledger {
    private final Map<String, Node> writers = new ConcurrentHashMap<>();

    void confirmed(Node writer, String entry) {
        writers.put(entry, writer);
    }

    int size() {
        return writers.size();
    }

    int confirmedOf(Node writer) {
        return Collections.frequency(writers.values(), writer);
    }

    /** Returns how nodes that have stopped writing differ from the ledger or from each other; nothing if all is right. */
    List<String> differences(List<Node> nodes) {
        List<String> differences = new ArrayList<>();
        Set<String> expected = new TreeSet<>(writers.keySet());
        nodes.forEach(node -> expected.addAll(node.words(Command.ENTRIES)));
        for (Node node : nodes) {
            Set<String> missing = new TreeSet<>(expected);
            missing.removeAll(node.words(Command.ENTRIES));
            long count = node.number(Command.COUNT);
            if (!missing.isEmpty() || count != expected.size()) {
                differences.add(
                        node.host.name + " lacks " + missing + ", and counts " + count + " of " + expected.size());
            }
        }
        return differences;
    }
}
