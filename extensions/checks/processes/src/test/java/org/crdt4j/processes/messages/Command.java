// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.messages;

/** What a process can be asked to do. The comments name the arguments and the answer. */
public enum Command {
    /** Begins random changes, reads and listeners. */
    START_TRAFFIC,

    /** Makes the traffic quicker for a while, because a fault begins. */
    HURRY,

    /** Ends random changes and reads. Listeners go on. */
    STOP_TRAFFIC,

    /** Space: makes one change, and answers its id. */
    WRITE,

    /** Space, count: makes many changes without waiting. */
    WRITE_MANY,

    /** Space: makes one change, waits until the database has it, and answers its id and a read token. */
    WRITE_AND_CONFIRM,

    /** Space, id: answers whether the copy in memory has a change. */
    HAS,

    /** Space, id: answers the same after catching up with the database. */
    HAS_AFTER_CATCHING_UP,

    /** Space, id, token: answers the same after waiting for a read token, or "late". */
    HAS_AFTER_TOKEN,

    /** Id: answers whether the copy in memory has all objects of an import. */
    HAS_IMPORT,

    /** Space: answers the ids of its changes. */
    LIST_CHANGES,

    /** Answers the fingerprint of each space, with anything that has not settled yet. */
    DESCRIBE,

    /** Milliseconds: sets how far the clock is ahead. */
    SET_CLOCK,

    /** Answers the figures of the spaces. */
    STATS,

    /** Closes everything as an application does. */
    CLOSE,

    /** Variant: gives the orders their initial content. */
    INITIALIZE_ORDERS,
    /** Id, sort, parts: makes one transaction in the orders, and waits until the store of the process has it. */
    ORDER,
    /** Answers what the orders contain; a server catches up first. */
    READ_ORDERS,
    /** For a client: answers what the work contains that is set aside from the orders. */
    READ_WORK,
    /** For a client; id: answers "stored", "waiting", or the kind of the reason why {@code confirm} of an order has failed. */
    ANSWER_TO_ORDER,
    /** For a client: discards the orders that are held back. */
    DISCARD_HELD_ORDERS,
    /** For a client; space: answers its state. */
    STATE,
    /** For a client: tries to connect now. */
    RECONNECT,

    /** For a client; space: writes a value that exceeds a message, waits until it is refused, and removes it. */
    WRITE_TOO_MUCH,

    /** For a client; user: shows the token of that user on its next connections. */
    SIGN_IN,

    /** For a client; space: answers the kind of the reason in its report, or "none". */
    REASON,

    /** For a client; space: answers how many pieces of work are set aside. */
    COUNT_SET_ASIDE,

    /** For a server; space: deletes it. */
    DELETE,

    /** For a server: imports new changes and many objects, and answers the id of one change. */
    IMPORT,

    /** For a server; space: tells the endpoint that access has changed. */
    ACCESS_CHANGED,

    /** For a server; space, id: names the present version after a change that it must have. */
    LABEL,

    /** For a server: answers the name of an abandoned space that has not expired yet, or "none". */
    FIND_UNEXPIRED,
    /** For a server; space: checks its history. */
    CHECK_HISTORY,

    /** For a server; {@link Callback}: blocks many such callbacks, and makes sure that other work goes on. */
    BLOCK_CALLBACKS
}
