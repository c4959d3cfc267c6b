// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.util.Locale;

/** The display names of contenders. */
final class Contenders {

    private Contenders() {}

    /** Returns the display name for a name in the results. */
    static String name(String contender) {
        return switch (contender) {
            case "PEKKO" -> "Pekko";
            case "PEKKO_OPERATIONS" -> "Pekko op";
            case "HAZELCAST" -> "Hazelcast";
            case "GOSSIP" -> "Gossip";
            case "AUTOMERGE" -> "Automerge";
            case "COMPRESSED" -> "ours, compressed";
            case "KOFRE" -> "Kofre";
            case "ATOMIX" -> "Atomix";
            case "HOCUSPOCUS" -> "Hocuspocus";
            case "Y_WEBSOCKET" -> "y-websocket";
            case "JGROUPS" -> "JGroups";
            case "LOST_0" -> "ours, nothing lost";
            case "LOST_10" -> "ours, 10 % lost";
            case "LOST_30" -> "ours, 30 % lost";
            case "SERF_0" -> "Serf, nothing lost";
            case "SERF_10" -> "Serf, 10 % lost";
            default -> contender.toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }
}
