// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.time.Instant;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.link.LoginTime;

/**
 * The login with which a socket was opened. A client can renew its token on the socket, but not its handshake. So a connection whose
 * authenticator reads the principal, a header or a cookie ends with this login. Thread-safe.
 */
final class HandshakeLogin {

    private final Hub hub;
    private final Handshake handshake;

    /* Ticks fall behind on a busy server, and a clock can be set back. So the end that comes first counts. */
    private final long endTick;
    private final long endMillis;

    private volatile boolean isReliedOn;

    HandshakeLogin(Hub hub, Handshake handshake) {
        this.hub = hub;
        this.handshake = handshake.onLoginRead(() -> isReliedOn = true);
        Instant now = hub.rules.clock().instant();
        long millis = LoginTime.left(handshake, now).toMillis();
        endTick = hub.now() + millis * EndpointSettings.TICKS_A_SECOND / 1_000 + 1;
        endMillis = now.toEpochMilli() + millis;
    }

    /** Returns the handshake for the authenticator. */
    Handshake handshake() {
        return handshake;
    }

    /** Returns whether the connection relies on this login, and its time is over. */
    boolean endsTheConnection() {
        return isReliedOn && (hub.now() > endTick || hub.rules.clock().millis() > endMillis);
    }
}
