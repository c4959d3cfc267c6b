// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.messages;

/** What the manual promises, as far as this check can see it. */
public enum Promise {
    /** Every value follows from the journal of the same copy: transactions are whole, and count once. */
    RIGHT_VALUE,

    /** A confirmed change stays. */
    DURABLE,

    /** A change that is dropped reaches {@code onLost}. */
    LOSS_IS_REPORTED,

    /** No change is stored that was rolled back or never made. */
    NOTHING_INVENTED,

    /** What was confirmed before a deletion is gone after it. */
    DELETION_LASTS,

    /** Each transaction of a device is whole and there once, either at the servers or in readable work, and {@code confirm} says which. */
    ONE_OUTCOME,
    /** A change is set aside only if it is refused or too large, or has no meaning without such a change. */
    ONLY_REFUSED_IS_SET_ASIDE,
    /** Rules see only the objects that users write, and what they refuse reaches no other process. */
    RULES,
    /** No user reads or writes more than the access rule allows. */
    ACCESS,

    /** A confirmed change is visible at a process that has caught up. */
    VISIBLE,

    /** A process that has accepted a read token has the changes that it stands for. */
    READ_TOKEN,

    /** A stored change that a process has seen does not vanish there. */
    NEVER_GOES_BACK,

    /** A bounded counter does not sell more than it has. */
    NOT_OVERSOLD,

    /** A listener that began with the value hears every difference. */
    LISTENERS,

    /** The positions of the feed rise. */
    FEED,

    /** Data expires when its time is over and not before, also in a space that is not opened again. */
    EXPIRY,
    /** The history has every revision in order, and its versions are right. */
    HISTORY,

    /** A blocked callback delays only its own space or connection. */
    BLOCKING_IS_CONTAINED,

    /** The library throws only what its documentation names, and no thread or process dies. */
    NO_SURPRISE
}
