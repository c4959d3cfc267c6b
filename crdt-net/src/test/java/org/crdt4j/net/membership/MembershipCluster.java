// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.Rumour;

/**
 * Memberships on virtual time, in one thread and from one seed, with the links that a test creates. A message takes up to ten milliseconds,
 * and longer to and from a slow node; messages get lost at the configured rate, and all of them across a partition.
 */
final class MembershipCluster {
    static final long MILLI = 1_000_000;
    static final ProbeTiming PACE = new ProbeTiming(500 * MILLI, 200 * MILLI, 3, 600_000 * MILLI);

    private record Event(long time, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(time, other.time);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    /** A node. */
    final class Node {
        final ReplicaId id;
        final Membership membership;
        final List<MembershipEvent.Changed> changes = new ArrayList<>();
        int side;
        long slowness;
        boolean up = true;
        private long tickAt = Long.MAX_VALUE;

        Node(long number, long incarnationOfReplica) {
            id = new ReplicaId(number, (int) incarnationOfReplica);
            Rumour self = new Rumour(id, "n" + number, "host:" + number, 0, MemberState.ALIVE, null);
            membership = new Membership(self, limit, pace, random.split(), now);
        }

        MemberState believes(Node other) {
            Rumour belief = membership.belief(other.id);
            return belief == null ? null : belief.state();
        }

        void settle() {
            for (MembershipEvent finding : membership.take()) {
                if (finding instanceof MembershipEvent.Send send) {
                    post(this, nodes.get(send.to()), send.message());
                } else if (finding instanceof MembershipEvent.Changed changed) {
                    changes.add(changed);
                    note(this, changed);
                }
            }
            long due = Math.max(now, membership.deadline());
            if (due < tickAt) {
                tickAt = due;
                schedule(due, this::tick);
            }
        }

        private void tick() {
            if (up && now >= tickAt) {
                tickAt = Long.MAX_VALUE;
                membership.tick(now);
                settle();
            }
        }

        private void take(Node from, LinkMessage message) {
            if (!up || from.side != side) {
                return;
            }
            membership.heard(from.id, now);
            if (message instanceof LinkMessage.Ping ping) {
                post(this, from, new LinkMessage.Pong(ping.token()));
            } else if (message instanceof LinkMessage.Pong pong) {
                membership.answered(from.id, pong.token());
            } else if (message instanceof LinkMessage.PingRequest request) {
                membership.asked(from.id, request, now);
            } else if (message instanceof LinkMessage.Nack nack) {
                membership.refused(nack.token());
            } else if (message instanceof LinkMessage.Rumours rumours) {
                membership.told(from.id, rumours, now);
            }
            settle();
        }
    }

    private final SplittableRandom random;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final StringBuilder trace = new StringBuilder();
    private long eventNumber;
    final TreeMap<ReplicaId, Node> nodes = new TreeMap<>();
    ProbeTiming pace = PACE;
    int limit = 1000;
    long now;
    double loss;

    /** Pairs of node numbers between which all messages get lost. */
    final Set<Set<Long>> cut = new HashSet<>();

    /** Decides whether a message is sent, to simulate a faulty implementation. */
    BiPredicate<ReplicaId, LinkMessage> fault = (from, message) -> true;

    long messages;

    MembershipCluster(long seed) {
        random = new SplittableRandom(seed);
    }

    Node add(long number) {
        Node node = new Node(number, 0);
        nodes.put(node.id, node);
        node.settle();
        return node;
    }

    /** Creates nodes in a full mesh; they learn of each other through the links. */
    List<Node> mesh(int count) {
        List<Node> mesh = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            Node node = add(i);
            mesh.forEach(other -> link(node, other));
            mesh.add(node);
        }
        return mesh;
    }

    void link(Node dialer, Node other) {
        dialer.membership.linked(other.id, "n" + other.id.id(), true, now);
        other.membership.linked(dialer.id, "n" + dialer.id.id(), false, now);
        dialer.settle();
        other.settle();
    }

    private static Set<Long> pair(Node one, Node other) {
        return Set.of(one.id.id(), other.id.id());
    }

    /** Restarts the process of a node, which keeps nothing but its identity. */
    Node restart(Node old) {
        old.up = false;
        nodes.values().stream().filter(node -> node.up).forEach(node -> unlink(node, old));
        Node young = add(old.id.id());
        nodes.values().stream().filter(node -> node.up && node != young).forEach(node -> link(young, node));
        return young;
    }

    /** Creates nodes that are linked with the first one only. */
    List<Node> star(int count) {
        List<Node> star = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            star.add(add(i));
            if (i > 1) {
                link(star.get(i - 1), star.get(0));
            }
        }
        return star;
    }

    /** Closes a link, which both ends notice. */
    void unlink(Node one, Node other) {
        for (Node end : List.of(one, other)) {
            if (end.up) {
                end.membership.unlinked(end == one ? other.id : one.id, now);
                end.settle();
            }
        }
    }

    boolean everybodyBelieves(Node about, MemberState state) {
        return nodes.values().stream()
                .filter(node -> node.up && node != about)
                .allMatch(node -> node.believes(about) == state);
    }

    boolean everybodyKnowsEverybody() {
        return nodes.values().stream().allMatch(node -> everybodyBelieves(node, MemberState.ALIVE));
    }

    /** Returns how often a node assumed this state of another node that was up. */
    long wronged(MemberState state) {
        return nodes.values().stream()
                .flatMap(node -> node.changes.stream())
                .filter(change -> change.after().state() == state)
                .filter(change -> nodes.get(change.after().replica()).up)
                .count();
    }

    String trace() {
        return trace.toString();
    }

    private void note(Node node, MembershipEvent.Changed changed) {
        trace.append(now)
                .append(' ')
                .append(node.id.id())
                .append(' ')
                .append(changed)
                .append('\n');
    }

    private void post(Node from, Node to, LinkMessage message) {
        messages++;
        boolean lost = random.nextDouble() < loss
                || (to != null && cut.contains(pair(from, to)))
                || !fault.test(from.id, message);
        if (!lost && to != null && from.up) {
            long delay = 1 + random.nextLong(10 * MILLI) + from.slowness + to.slowness;
            schedule(now + delay, () -> to.take(from, message));
        }
    }

    private void schedule(long time, Runnable action) {
        events.add(new Event(time, eventNumber++, action));
    }

    void run(Duration time) {
        runUntil(() -> false, time);
    }

    /** Runs until a condition holds; returns false if it does not within the time. */
    boolean runUntil(BooleanSupplier condition, Duration time) {
        long end = now + time.toNanos();
        while (!condition.getAsBoolean()) {
            Event next = events.peek();
            if (next == null || next.time() > end) {
                now = end;
                return false;
            }
            events.remove();
            now = next.time();
            next.action().run();
        }
        return true;
    }
}
