// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.lang.System.Logger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;

/**
 * Tells a listener who joins and leaves. The replica calls it from one thread at a time.
 *
 * <p>A pod that has fallen behind gets only the net result, and can miss a short visit. A pod that was paused for
 * longer than the lease can report all users as gone, and then as back.
 */
public final class PresenceWatcher implements AutoCloseable {
    private static final Logger LOG = System.getLogger(PresenceWatcher.class.getName());

    private final Set<String> livePods = new HashSet<>();
    private final Map<String, Set<String>> usersByPod = new HashMap<>();
    private final Set<String> online = new HashSet<>();
    private final BiConsumer<String, Boolean> listener;
    private final List<Subscription> subscriptions;

    /** Reports a join as true and a leave as false. It begins with those who are online. */
    public PresenceWatcher(Replica replica, BiConsumer<String, Boolean> listener) {
        this.listener = listener;
        var leases = replica.<String, Boolean>expiringMap(Presence.LEASES);
        var users = replica.<String, String>multiMap(Presence.USERS);
        Subscription ofLeases = leases.onChange(
                all -> leasesChanged(all.keySet(), Set.of()),
                event -> leasesChanged(
                        event.change().added().keySet(),
                        event.change().removed().keySet()));
        Subscription ofUsers =
                users.onChange(all -> all.forEach((pod, first) -> usersChanged(pod, first, Set.of())), event -> {
                    var change = event.change();
                    var pods = List.of(change.added(), change.updated(), change.removed());
                    // Additions come first, so that a user who changes pods stays online.
                    pods.forEach(it -> it.forEach((pod, set) -> usersChanged(pod, set.added(), Set.of())));
                    pods.forEach(it -> it.forEach((pod, set) -> usersChanged(pod, Set.of(), set.removed())));
                });
        subscriptions = List.of(ofLeases, ofUsers);
    }

    private void leasesChanged(Set<String> added, Set<String> removed) {
        livePods.addAll(added);
        livePods.removeAll(removed);
        Stream.concat(added.stream(), removed.stream())
                .forEach(pod -> usersOf(pod).forEach(this::report));
    }

    private void usersChanged(String pod, Set<String> added, Set<String> removed) {
        Set<String> users = usersByPod.computeIfAbsent(pod, first -> new HashSet<>());
        users.addAll(added);
        removed.forEach(users::remove);
        usersByPod.values().removeIf(Set::isEmpty);
        Stream.concat(added.stream(), removed.stream()).forEach(this::report);
    }

    private void report(String user) {
        boolean isOnline = livePods.stream().anyMatch(pod -> usersOf(pod).contains(user));
        if (isOnline ? online.add(user) : online.remove(user)) {
            try {
                listener.accept(user, isOnline);
            } catch (Throwable failure) { // the other users are still reported
                LOG.log(Logger.Level.WARNING, "A listener of presence has failed.", failure);
            }
        }
    }

    private Set<String> usersOf(String pod) {
        return usersByPod.getOrDefault(pod, Set.of());
    }

    /** Ends the reports. */
    @Override
    public void close() {
        subscriptions.forEach(Subscription::close);
    }
}
