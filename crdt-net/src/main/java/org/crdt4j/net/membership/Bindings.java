// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.Map;
import org.crdt4j.net.internal.BoundedMap;
import org.crdt4j.net.message.Identity;
import org.jspecify.annotations.Nullable;

/**
 * Binds replicas to certificates. The first replica that is seen with a certificate, or with a name that a certificate vouches for, is the
 * only one accepted from then on: a member can neither take the identity of another nor act under two. A renewed certificate for the same
 * name, and a new incarnation, are accepted. Not thread-safe.
 *
 * <p>A certificate adds one entry, however often its holder connects, so the certificate authority limits the number of entries; beyond a
 * thousand the oldest is dropped.
 */
public final class Bindings {
    private static final int REMEMBERED = 1000;

    /** Maps certificates and names to the number of the replica. */
    private final Map<String, Long> owners = new BoundedMap<>(2 * REMEMBERED);

    private final Map<Long, String> names = new BoundedMap<>(2 * REMEMBERED);

    /**
     * Checks a peer against the earlier bindings.
     *
     * @param fingerprint the fingerprint of its certificate; null if it has none, which never conflicts
     * @param peer the identity that it claims
     * @return the conflict in words, null if there is none
     */
    public @Nullable String conflict(@Nullable String fingerprint, Identity peer) {
        if (fingerprint == null) {
            return null;
        }
        long id = peer.replica().id();
        if (owners.getOrDefault(certificate(fingerprint), id) != id) {
            return "its certificate was used by another replica before";
        }
        if (owners.getOrDefault(name(peer.name()), id) != id) {
            return "another replica was named \"" + peer.name() + "\" before";
        }
        String known = names.get(id);
        return known == null || known.equals(peer.name()) ? null : "the replica was named \"" + known + "\" before";
    }

    /**
     * Binds a peer that has no conflict.
     *
     * @param fingerprint the fingerprint of its certificate; null if it has none, which binds nothing
     */
    public void bind(@Nullable String fingerprint, Identity peer) {
        if (fingerprint != null) {
            long id = peer.replica().id();
            owners.put(certificate(fingerprint), id);
            owners.put(name(peer.name()), id);
            names.put(id, peer.name());
        }
    }

    /** Removes the binding of a name, so that a replica that lost its storage can return with a new identity. */
    public void forget(String name) {
        Long id = owners.get(name(name));
        if (id != null) {
            owners.values().removeIf(id::equals);
            names.remove(id);
        }
    }

    private static String certificate(String fingerprint) {
        return "certificate " + fingerprint;
    }

    private static String name(String name) {
        return "name " + name;
    }
}
