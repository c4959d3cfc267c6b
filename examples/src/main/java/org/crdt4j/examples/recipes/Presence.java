// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExpiringMap;
import org.crdt4j.replica.ReplicatedMultiMap;

/**
 * Knows who is online. Each pod renews one lease, and lists its users. Thread-safe.
 *
 * <p>The list of a killed pod is removed after an hour. A pod that was stopped for longer, and starts from its storage
 * without a peer, removes the users that it had stored. Those can then be offline until the next heartbeat.
 */
public final class Presence implements AutoCloseable {
    static final String LEASES = "presence/leases";
    static final String USERS = "presence/users"; // the users of each pod
    private static final String KEPT = "presence/kept"; // the pods whose users stay stored

    private final Replica replica;
    private final Duration lease;
    private final ReplicatedExpiringMap<String, Boolean> livePods;
    private final ReplicatedMultiMap<String, String> usersOfPods;
    private final String pod = UUID.randomUUID().toString();
    // Only updates use these two fields, and the replica runs them one at a time.
    private final Map<String, Set<String>> connections = new HashMap<>();
    private Set<String> silentPods = Set.of();

    /** Takes the lease of this pod. */
    public Presence(Replica replica, Duration lease) {
        this.replica = replica;
        this.lease = lease;
        this.livePods = replica.expiringMap(LEASES);
        this.usersOfPods = replica.multiMap(USERS);
        heartbeat();
    }

    /** Records a connection, whose ID has to be unique for this user and pod. */
    public void connected(String user, String connection) {
        replica.update(tx -> {
            tx.multiMap(USERS).put(pod, user);
            connections.computeIfAbsent(user, first -> new HashSet<>()).add(connection);
        });
    }

    /** Records the end of a connection. A second call has no effect. */
    public void disconnected(String user, String connection) {
        replica.update(tx -> {
            Set<String> open = connections.get(user);
            if (open != null && open.remove(connection) && open.isEmpty()) {
                connections.remove(user);
                tx.multiMap(USERS).remove(pod, user);
            }
        });
    }

    /** Renews the lease, and cleans up after killed pods. Call it three times in each lease. */
    public void heartbeat() {
        replica.update(tx -> {
            ReplicatedExpiringMap<String, Boolean> leases = tx.expiringMap(LEASES);
            ReplicatedExpiringMap<String, Boolean> kept = tx.expiringMap(KEPT);
            ReplicatedMultiMap<String, String> users = tx.multiMap(USERS);
            leases.put(pod, true, lease);
            kept.put(pod, true, lease.plusHours(1));
            users.keys().stream().filter(it -> !kept.containsKey(it)).forEach(users::removeAll);
            // A silent pod may only be cut off, and will then remove the users of this pod.
            // Users who are written again survive that removal.
            Set<String> silent = kept.snapshot().keySet().stream()
                    .filter(it -> kept.getOrDefault(it, false) && !leases.containsKey(it))
                    .collect(Collectors.toSet());
            if (!silentPods.containsAll(silent) || users.get(pod).size() < connections.size()) {
                connections.keySet().forEach(user -> users.put(pod, user));
            }
            silentPods = silent;
        });
    }

    /** Returns whether the user has a connection to a pod that has a lease. */
    public boolean isOnline(String user) {
        Map<String, Set<String>> users = usersOfPods.snapshot();
        for (String live : livePods.snapshot().keySet()) {
            if (users.getOrDefault(live, Set.of()).contains(user)) {
                return true;
            }
        }
        return false;
    }

    /** Returns all users who are online. */
    public Set<String> online() {
        Map<String, Set<String>> users = usersOfPods.snapshot();
        return livePods.snapshot().keySet().stream()
                .flatMap(live -> users.getOrDefault(live, Set.of()).stream())
                .collect(Collectors.toSet());
    }

    /** Ends all connections of this pod, and tells the others that it is not cut off. */
    @Override
    public void close() {
        replica.update(tx -> {
            connections.clear();
            tx.multiMap(USERS).removeAll(pod);
            tx.expiringMap(KEPT).put(pod, false, lease);
        });
    }
}
