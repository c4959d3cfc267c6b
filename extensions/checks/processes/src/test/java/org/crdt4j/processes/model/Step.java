// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

/**
 * The description of one change in the journal.
 *
 * @param id unique in a round
 * @param action what was done, in the words of its workload
 */
public record Step(String id, String workload, String action, String argument) {

    static Step parse(String text) {
        String[] fields = text.split("\\|", -1);
        return new Step(fields[0], fields[1], fields[2], fields[3]);
    }

    String toText() {
        return String.join("|", id, workload, action, argument);
    }
}
