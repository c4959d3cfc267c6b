// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.examples.recipes.Cluster.Member;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExpiringMap;

/** Opens and closes connections, with second tabs and reconnections, and compares presence with a list of them. */
final class PresenceJob implements Cluster.Job<PresenceJob.Service> {

    /** The calls that a service makes, so that the same checks can run on another design. */
    record Service(
            BiConsumer<String, String> connected,
            BiConsumer<String, String> disconnected,
            Runnable heartbeat,
            Supplier<Set<String>> online,
            Consumer<BiConsumer<String, Boolean>> watch,
            Runnable close) {}

    private record Connection(String user, String id, Member<Service> member) {}

    private final Duration lease;
    private final BiFunction<Replica, Duration, Service> design;
    private final List<Connection> open = new ArrayList<>();
    private final Map<Member<Service>, Set<String>> heard = new HashMap<>();
    private final Map<Member<Service>, Set<String>> left = new HashMap<>();
    private final Map<Member<Service>, List<Connection>> seenBefore = new HashMap<>();
    private int connections;

    PresenceJob(Duration lease, BiFunction<Replica, Duration, Service> design) {
        this.lease = lease;
        this.design = design;
    }

    static Service recipe(Replica replica, Duration lease) {
        Presence presence = new Presence(replica, lease);
        Supplier<Set<String>> online = () -> {
            Set<String> all = presence.online();
            assertEquals(all.contains("user-0"), presence.isOnline("user-0"));
            return all;
        };
        return new Service(
                presence::connected,
                presence::disconnected,
                presence::heartbeat,
                online,
                listener -> new PresenceWatcher(replica, listener),
                presence::close);
    }

    /** The obvious design, which is wrong: all pods put, renew and remove the user's key in one expiring map. */
    static Service keyForEachUser(Replica replica, Duration lease) {
        ReplicatedExpiringMap<String, String> online = replica.expiringMap("online");
        Map<String, String> own = new TreeMap<>();
        return new Service(
                (user, id) -> {
                    own.put(id, user);
                    online.put(user, "here", lease);
                },
                (user, id) -> {
                    own.remove(id);
                    if (!own.containsValue(user)) {
                        online.remove(user);
                    }
                },
                () -> own.values().stream()
                        .filter(user -> !online.renew(user))
                        .forEach(user -> online.put(user, "here", lease)),
                () -> online.snapshot().keySet(),
                listener -> online.onChange(all -> all.keySet().forEach(user -> listener.accept(user, true)), event -> {
                    event.change().added().keySet().forEach(user -> listener.accept(user, true));
                    event.change().removed().keySet().forEach(user -> listener.accept(user, false));
                }),
                () -> own.values().forEach(online::remove));
    }

    @Override
    public Service start(Member<Service> member) {
        open.removeIf(connection -> connection.member().pod == member.pod);
        Set<String> users = new HashSet<>();
        Set<String> gone = new HashSet<>();
        heard.put(member, users);
        left.put(member, gone);
        Service service = design.apply(member.replica, lease);
        service.watch().accept((user, isOnline) -> {
            if (!isOnline) {
                gone.add(user);
            }
            if (!(isOnline ? users.add(user) : users.remove(user))) {
                users.add("a repeated report of " + user); // the next check fails
            }
        });
        return service;
    }

    @Override
    public void heartbeat(Member<Service> member) {
        member.job.heartbeat().run();
    }

    @Override
    public void work(Cluster<Service> cluster) {
        for (int call = 0; call < 2; call++) {
            if (cluster.random.nextInt(40) >= open.size()) {
                connect("user-" + cluster.random.nextInt(20), cluster.anyMember());
            } else {
                Connection old = open.remove(cluster.random.nextInt(open.size()));
                if (cluster.random.nextInt(4) == 0) { // the user is back before the old pod notices
                    connect(old.user(), cluster.anyMember());
                    cluster.synchronise();
                }
                old.member().job.disconnected().accept(old.user(), old.id());
                old.member().job.disconnected().accept(old.user(), old.id());
            }
        }
    }

    private void connect(String user, Member<Service> member) {
        Connection connection = new Connection(user, "connection-" + connections++, member);
        member.job.connected().accept(user, connection.id());
        open.add(connection);
    }

    @Override
    public void check(Cluster<Service> cluster, Member<Service> member) {
        Set<String> online = member.job.online().get();
        Set<String> expected = new HashSet<>();
        List<Member<Service>> reached = cluster.reachedBy(member);
        List<Connection> seen =
                open.stream().filter(it -> reached.contains(it.member())).toList();
        // A pod that starts with a fast clock ends the leases of the others, until their next heartbeat.
        boolean mayLackLeases =
                cluster.hasJumpingClocks() && cluster.sinceLastFault().isZero();
        if (mayLackLeases) {
            seen = List.of();
        }
        for (Connection connection : seen) {
            String user = connection.user();
            expected.add(user);
            assertTrue(online.contains(user), () -> user + " is connected, but offline");
            assertFalse(
                    left.get(member).contains(user)
                            && seenBefore.getOrDefault(member, List.of()).contains(connection),
                    () -> user + " has stayed connected, but a listener has heard a leave");
        }
        seenBefore.put(member, seen);
        // After a restart from a storage, a lease can last longer by the maxSkew of one minute.
        if (!cluster.hasJumpingClocks() && cluster.sinceLastFault().compareTo(lease.plusMinutes(1)) > 0) {
            assertEquals(expected, online, "the users who are online");
        }
        assertEquals(online, heard.get(member), "what the listener has heard");
        left.get(member).clear();
    }

    @Override
    public void stop(Member<Service> member) {
        member.job.close().run();
    }
}
