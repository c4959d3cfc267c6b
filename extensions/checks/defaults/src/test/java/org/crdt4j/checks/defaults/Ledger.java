// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.defaults;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The writes of one process, by what it has printed. A write is named by its space or document, a colon and a text of its own. */
record Ledger(Set<String> made, Set<String> confirmed, Set<String> dropped) {

    enum Event {
        MADE,
        CONFIRMED,
        DROPPED;

        void print(String write) {
            System.out.println(prefix() + write + ";");
        }

        /* The last line may be incomplete. */
        private Set<String> in(List<String> output) {
            return output.stream()
                    .filter(line -> line.contains(prefix()) && line.endsWith(";"))
                    .map(line -> line.substring(line.indexOf(prefix()) + prefix().length(), line.length() - 1))
                    .collect(Collectors.toSet());
        }

        private String prefix() {
            return "ledger " + this + " ";
        }
    }

    static Ledger in(List<String> output) {
        return new Ledger(Event.MADE.in(output), Event.CONFIRMED.in(output), Event.DROPPED.in(output));
    }

    static String placeOf(String write) {
        return write.substring(0, write.indexOf(':'));
    }

    /** Returns the writes that are neither confirmed nor dropped. */
    Set<String> open() {
        Set<String> open = new HashSet<>(made);
        open.removeAll(confirmed);
        open.removeAll(dropped);
        return open;
    }
}
