// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.net.ConnectException;
import java.net.UnknownHostException;

/** What a failed attempt to dial says about the address. */
enum DialFailure {
    /** No process listens there, or a firewall rejects the connection; the JDK does not tell these apart. */
    REFUSED,
    /** The name has no address, or the name service has failed; the JDK does not tell these apart. */
    UNRESOLVED,
    /** A node may be running there. */
    OTHER;

    static DialFailure of(Exception e) {
        return e instanceof ConnectException ? REFUSED : e instanceof UnknownHostException ? UNRESOLVED : OTHER;
    }
}
