// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import org.crdt4j.spaces.sync.SyncReason;

/** A client has broken the protocol or a limit. It is told why, and its connection is closed. */
final class Violation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    final SyncReason.Kind kind;

    Violation(String reason) {
        this(SyncReason.Kind.OTHER, reason);
    }

    Violation(SyncReason.Kind kind, String reason) {
        super(reason, null, false, false);
        this.kind = kind;
    }
}
