// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.ways;

/** The ways in which a write reaches an object, in the order of the tables. */
enum Way {
    /** A plain object. */
    PLAIN,
    /** A handle of a replica that has no peers. */
    HANDLE,
    /** The same with a listener. */
    LISTENER,
    /** The same with a storage. */
    STORAGE,
    /** A handle of a replica that encodes a message for its peers. */
    SENDER,
    /** A replica that gets those messages. */
    RECEIVER,
    /** A sender that makes each write in a transaction. */
    TRANSACTION
}
