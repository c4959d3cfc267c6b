// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

/** A statement about the outcomes of changes that a story has broken. */
final class Finding extends AssertionError {

    private static final long serialVersionUID = 1;

    enum Kind {
        /** An edit that no user has replaced is neither at the server nor in readable work. */
        LOST,
        /** A process that was closed has lost changes that a running one would have stored, or has not reported a loss. */
        LOST_AT_CLOSE,
        /** An edit is there more than once, or an amount is one that no edits add up to. */
        TWICE,
        /** One part of a transaction is at the server, and another is set aside. */
        TORN,
        /** A value is at the server although its removal is stored, or although its user has discarded it. */
        BACK,
        /** {@code confirm} has succeeded for a change that is not stored. */
        FALSE_SUCCESS,
        /** {@code confirm} has failed for good although the change is stored, or has failed for the obstacle of another change. */
        FALSE_FAILURE,
        /** {@code confirm} has not ended. */
        NO_ANSWER,
        /** An acceptable change is set aside or held back, and needs no change that is. */
        NEEDLESSLY_ASIDE,
        /** A device cannot send an acceptable change, or does not reach the state {@code STORED}. */
        STUCK,
        /** A rule was shown an object that the user has not written. */
        FOREIGN_NAME,
        /** Forbidden content has reached a server, one of its listeners or another device. */
        LEAKED,
        /** A user has got content that was removed before the access began. */
        PAST_SHOWN,
        /** A user without access has written. */
        WITHOUT_ACCESS,
        /** A device in the state {@code STORED} differs from the database. */
        DIFFERENT
    }

    final Kind kind;

    Finding(Kind kind, String detail) {
        super(kind + ": " + detail.replaceAll("x{20,}", "..."));
        this.kind = kind;
    }
}
