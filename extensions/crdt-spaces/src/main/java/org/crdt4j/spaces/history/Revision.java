// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import java.time.Instant;
import java.util.List;

/**
 * One stored change of a space. Changes that a process makes in quick succession may be one revision.
 *
 * @param number 1 for the first revision of a space, and so on
 * @param time when it was stored, by the clock of the store
 * @param author the name that the writing process gave to {@code Spaces.builder}
 * @param objects the names of the objects that it changed, sorted
 */
public record Revision(long number, Instant time, String author, List<String> objects) {

    /** Copies the list. */
    public Revision {
        objects = List.copyOf(objects);
    }
}
