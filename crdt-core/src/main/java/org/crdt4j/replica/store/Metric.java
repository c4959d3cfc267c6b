// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

/** The metrics that a replica counts. */
public enum Metric {
    /** Local events. */
    LOCAL_EVENTS,
    /** Pushed events of other replicas that were applied. */
    PUSHES_APPLIED,
    /** Events and rows that arrived too early. */
    HOLES,
    /** Rows of answers and scans that were joined. */
    ROWS_JOINED,
    /** Answers and scans that were joined completely. */
    ANSWERS_COMPLETED,
    /** Scans that were joined completely. */
    SCANS_COMPLETED,
    /** Peers with the same version but different content. */
    DIVERGENCES,
    /** Empty objects that were dropped. */
    COLLECTED,
    /** Refusals of local changes that peers have reported. */
    REFUSED_BY_PEERS,
    /** Names that were found to have content of several types. */
    TYPE_CONFLICTS,
    /** Changes that came after the traces which they needed were forgotten. */
    LATE_CHANGES,
    /** Changes of replica ID. */
    IDENTITIES
}
