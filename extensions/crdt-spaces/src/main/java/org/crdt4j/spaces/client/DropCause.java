// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import org.crdt4j.spaces.LostChangesException.Reason;

/** Why a client drops a space from its device. */
enum DropCause {
    /** The application has asked for it, and gets the copy. */
    ASKED,
    /** The user may no longer read it. */
    REVOKED,
    /** It was deleted at the server. */
    DELETED,
    /** The database of the server was restored, and this client cannot upload what was lost. */
    RESTORED;

    /** Returns the reason with which the unconfirmed changes of the space fail. */
    Reason reason() {
        return switch (this) {
            case ASKED, DELETED -> Reason.DELETED;
            case REVOKED -> Reason.REVOKED;
            case RESTORED -> Reason.FENCED;
        };
    }
}
