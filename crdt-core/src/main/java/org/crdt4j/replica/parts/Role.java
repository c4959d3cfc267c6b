// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.parts;

/** Says what drives the compaction of a replica. */
public enum Role {
    /** The replica compacts by itself. */
    INDEPENDENT,
    /** A host such as a space or a shard tells it when to forget. */
    HOSTED,
    /** Like {@link #HOSTED}, for a short-lived copy, which reports nothing to the application. */
    COPY
}
