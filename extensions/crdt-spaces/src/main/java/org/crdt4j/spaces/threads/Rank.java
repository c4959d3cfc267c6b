// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

/** The order of locks, from the outermost to the innermost. A thread may only take a lock whose rank comes after all that it holds. */
public enum Rank {

    /** The entry of one space or shard in the cache, while it is loaded or unloaded. */
    CACHE_ENTRY,

    /** The lease of the process, while another one is taken. */
    LEASE,

    /** The lock of a replica. It is a monitor of the core, so code that is about to take it calls {@link RankedLock#checkMayTake}. */
    REPLICA,

    /** The presence in one space or document. */
    PRESENCE,

    /** The status of one space at a client. */
    STATUS,

    /** A lock under which no other lock is taken. */
    LEAF
}
