// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

/** A client has broken the protocol or a limit. It is told why, and its connection is closed. */
final class Violation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    Violation(String reason) {
        super(reason, null, false, false);
    }
}
