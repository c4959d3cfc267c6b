// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes;

import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Device;
import org.crdt4j.processes.cluster.Member;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.SpaceName;

/** Waits until all processes are at rest and have the same content. */
final class Convergence {
    private final Cluster cluster;
    private final Map<String, Map<String, String>> descriptions = new TreeMap<>();

    private Convergence(Cluster cluster) {
        this.cluster = cluster;
    }

    static void await(Cluster cluster) {
        Convergence convergence = new Convergence(cluster);
        if (!Waits.within(Waits.LIMIT, convergence::isReached)) {
            throw new AssertionError("gave up waiting until all processes agree:\n" + convergence.disagreements());
        }
    }

    private boolean isReached() {
        cluster.devices().forEach(device -> device.process().tell(Command.RECONNECT));
        for (Member member : cluster.members()) {
            Map<String, String> parts = new TreeMap<>();
            for (String part : member.process()
                    .call(Command.DESCRIBE)
                    .orElse("call=UNSETTLED: it has failed")
                    .split(";;", -1)) {
                String[] nameAndText = part.split("=", 2);
                parts.put(nameAndText[0], nameAndText[1]);
            }
            descriptions.put(member.name(), parts);
        }
        return disagreements().isEmpty();
    }

    private String disagreements() {
        String first = cluster.servers().get(0).name();
        StringBuilder lines = new StringBuilder();
        for (Member member : cluster.members()) {
            descriptions.get(member.name()).forEach((part, text) -> {
                String expected = descriptions.get(first).get(part);
                boolean isHidden = member instanceof Device && part.equals(SpaceName.SECRET.name());
                if (text.contains("UNSETTLED") || (!isHidden && !text.equals(expected))) {
                    lines.append("  %s, %s: %s (%s: %s)%n".formatted(member.name(), part, text, first, expected));
                }
            });
        }
        return lines.toString();
    }
}
