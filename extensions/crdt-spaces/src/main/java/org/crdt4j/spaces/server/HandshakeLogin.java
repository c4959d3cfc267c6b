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
    private final long openedTick;
    private final long openedMillis;
    private final long lifeMillis;

    private volatile boolean isReliedOn;
    private volatile boolean hasEnded;

    HandshakeLogin(Hub hub, Handshake handshake) {
        this.hub = hub;
        this.handshake = handshake.onLoginRead(() -> isReliedOn = true);
        Instant now = hub.rules.clock().instant();
        lifeMillis = LoginTime.left(handshake, now).toMillis();
        openedTick = hub.now();
        openedMillis = now.toEpochMilli();
    }

    /** Returns the handshake for the authenticator. */
    Handshake handshake() {
        return handshake;
    }

    /** Returns whether the connection relies on this login, and its time is over. Once that is true, it stays so. */
    boolean hasEnded() {
        if (!hasEnded && isReliedOn && isOlderThan(lifeMillis)) {
            hasEnded = true;
        }
        return hasEnded;
    }

    /** Returns whether an upload that has begun before the end may still finish. */
    boolean letsUploadsFinish() {
        return !isOlderThan(LoginTime.LONGEST.toMillis());
    }

    private boolean isOlderThan(long millis) {
        return hub.now() - openedTick > millis * EndpointSettings.TICKS_A_SECOND / 1_000 + 1
                || hub.rules.clock().millis() - openedMillis > millis;
    }
}
