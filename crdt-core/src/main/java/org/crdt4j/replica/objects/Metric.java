// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

/** What a replica counts. */
public enum Metric {
    /** Events that were made here. */
    LOCAL_EVENTS,
    /** Fresh events of others that were applied. */
    PUSHES_APPLIED,
    /** Events and rows that came too early. */
    HOLES,
    /** Rows of answers and scans that were joined. */
    ROWS_JOINED,
    /** Answers and scans that were joined whole. */
    ANSWERS_COMPLETED,
    /** The scans among them. */
    SCANS_COMPLETED,
    /** Peers of the same version with another content. */
    DIVERGENCES,
    /** Empty objects that were dropped. */
    COLLECTED,
    /** Listeners that threw. */
    LISTENER_FAILURES,
    /** New identities. */
    IDENTITIES
}
