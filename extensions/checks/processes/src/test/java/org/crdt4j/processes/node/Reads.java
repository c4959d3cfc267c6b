// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.model.Content;
import org.crdt4j.processes.model.Differences;
import org.crdt4j.processes.model.SpaceName;

/** Reads spaces while they change, and checks each copy by itself and against the previous one. For one thread. */
final class Reads {
    private final Node node;
    private final Map<SpaceName, Set<String>> seenBefore = new EnumMap<>(SpaceName.class);

    Reads(Node node) {
        this.node = node;
    }

    void check(SpaceName space) {
        Content content = Content.ofLive(space.in(node.spaces()));
        checkValues(space, content);
        // Only changes of other servers are known to be stored. A server shows its own, and its clients', before that.
        Set<String> stored = content.ids().stream()
                .filter(id -> id.startsWith("server") && !id.startsWith(node.name + "-"))
                .collect(Collectors.toSet());
        if (space == SpaceName.SECRET && !node.isServer() && !stored.isEmpty()) {
            Reports.violation(Promise.ACCESS, "a client has changes of the secret space");
        }
        Set<String> before = seenBefore.put(space, stored);
        if (SpaceName.SHARED.contains(space) && before != null && !stored.containsAll(before)) {
            Reports.violation(Promise.NEVER_GOES_BACK, space + " has lost " + Differences.firstNotIn(before, stored));
        }
    }

    static void checkValues(SpaceName space, Content content) {
        content.problems().forEach(problem -> Reports.violation(Promise.RIGHT_VALUE, "in " + space + ", " + problem));
        if (content.isOversold()) {
            Reports.violation(Promise.NOT_OVERSOLD, "the stock of " + space + " is overdrawn");
        }
    }
}
