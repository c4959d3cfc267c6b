// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.Map;
import java.util.function.LongPredicate;
import org.crdt4j.net.internal.BoundedMap;
import org.crdt4j.net.message.Identity;
import org.jspecify.annotations.Nullable;

/**
 * Binds replicas to certificates. While a replica is present, no other one is accepted with its certificate or its name, so a member cannot
 * act under two replica IDs. A replica keeps its name even when it is absent, so a member cannot take the replica ID of another. A renewed
 * certificate for the same name, and a new incarnation, are accepted. Not thread-safe.
 *
 * <p>Beyond a thousand certificates, the oldest binding is dropped. Each name remembers only its latest replica, so a member that keeps
 * restarting does not displace the bindings of others.
 */
public final class Bindings {
    private static final int REMEMBERED = 1000;

    /** Maps certificates and names to the number of the replica. */
    private final Map<String, Long> owners = new BoundedMap<>(2 * REMEMBERED);

    private final Map<Long, String> names = new BoundedMap<>(2 * REMEMBERED);

    private final LongPredicate isPresent;

    /**
     * Starts without bindings.
     *
     * @param isPresent whether the replica with a number has neither left nor died
     */
    public Bindings(LongPredicate isPresent) {
        this.isPresent = isPresent;
    }

    /**
     * Checks a peer against the earlier bindings.
     *
     * @param fingerprint the fingerprint of its certificate; null if it has none, which never conflicts
     * @param peer the replica ID that it claims
     * @return the conflict in words, null if there is none
     */
    public @Nullable String conflict(@Nullable String fingerprint, Identity peer) {
        if (fingerprint == null) {
            return null;
        }
        long id = peer.replica().id();
        if (isHeldByAnother(certificate(fingerprint), id)) {
            return "its certificate is used by another replica, which has neither left nor been found dead";
        }
        if (isHeldByAnother(name(peer.name()), id)) {
            return "another replica is named \"" + peer.name() + "\", and has neither left nor been found dead";
        }
        String known = names.get(id);
        return known == null || known.equals(peer.name()) ? null : "the replica was named \"" + known + "\" before";
    }

    private boolean isHeldByAnother(String key, long id) {
        long owner = owners.getOrDefault(key, id);
        return owner != id && isPresent.test(owner);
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
            Long before = owners.put(name(peer.name()), id);
            if (before != null) {
                names.remove(before);
            }
            names.put(id, peer.name());
        }
    }

    /** Removes the binding of a name, even if its replica is present. */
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
