// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import org.jspecify.annotations.Nullable;

/** What a connection has verified about its other end before the first message. Immutable. */
public interface Credentials {

    /**
     * Checks whether the other end may act as the replica that it claims to be.
     *
     * @param introduction the bytes with which it identifies itself, as passed to {@link Transport.Connection#authenticate} there
     * @return null if it may; otherwise the reason, in words
     */
    @Nullable
    String objection(String name, byte[] introduction);

    /**
     * Returns a fingerprint of what only this peer can prove to have. It is bound to the first replica that is seen with it.
     *
     * @return the fingerprint of its certificate; null if it has none of its own
     */
    @Nullable
    String fingerprint();

    /**
     * Returns the credentials of a peer that was not authenticated.
     *
     * @return credentials that any replica may use
     */
    static Credentials none() {
        return new Credentials() {
            @Override
            public @Nullable String objection(String name, byte[] introduction) {
                return null;
            }

            @Override
            public @Nullable String fingerprint() {
                return null;
            }
        };
    }
}
