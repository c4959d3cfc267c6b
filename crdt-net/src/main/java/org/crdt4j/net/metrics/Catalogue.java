// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.metrics;

import static org.crdt4j.net.metrics.Meter.Kind.COUNTER;
import static org.crdt4j.net.metrics.Meter.Kind.GAUGE;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeStats;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.replica.ListenerCalls;
import org.crdt4j.replica.ReplicaStats;

/** All meters. {@link ReplicaStats} and {@link NodeStats} describe them in detail. */
final class Catalogue {

    private static final String EVENTS = "events";
    private static final String MESSAGES = "messages";
    private static final String OPERATIONS = "operations";
    private static final String OBJECTS = "objects";
    private static final String MEMBERS = "members";
    private static final String TIMES = "times";
    private static final String BYTES = "bytes";

    private record Figure<T>(Meter meter, ToLongFunction<T> value) {}

    private static final List<Figure<ReplicaStats>> REPLICA = List.of(
            of("replica.objects", GAUGE, OBJECTS, "objects in the replica", ReplicaStats::objects),
            of(
                    "replica.events",
                    COUNTER,
                    EVENTS,
                    "changes and transactions that this replica has made",
                    ReplicaStats::localEvents),
            of(
                    "replica.pushes",
                    COUNTER,
                    EVENTS,
                    "pushed changes of other replicas that were applied",
                    ReplicaStats::pushesApplied),
            of("replica.rows", COUNTER, "rows", "objects received by anti-entropy", ReplicaStats::rowsJoined),
            of(
                    "replica.answers",
                    COUNTER,
                    "answers",
                    "rounds of anti-entropy that were received completely",
                    ReplicaStats::answersCompleted),
            of(
                    "replica.scans",
                    COUNTER,
                    "scans",
                    "those rounds that covered all objects",
                    ReplicaStats::scansCompleted),
            of(
                    "replica.groups",
                    GAUGE,
                    "groups",
                    "groups of objects that were changed together and are sent together",
                    ReplicaStats::linkedGroups),
            of(
                    "replica.holes",
                    COUNTER,
                    EVENTS,
                    "changes and objects that arrived before their predecessors",
                    ReplicaStats::holes),
            of(
                    "replica.divergences",
                    COUNTER,
                    TIMES,
                    "peers of the same version that had different content; should be 0",
                    ReplicaStats::divergences),
            of(
                    "replica.identities",
                    COUNTER,
                    TIMES,
                    "changes of the replica ID, after a retirement or a duplicate ID",
                    ReplicaStats::identities),
            of("replica.collected", COUNTER, OBJECTS, "empty objects that were dropped", ReplicaStats::collected),
            of(
                    "replica.refused",
                    COUNTER,
                    MESSAGES,
                    "refused messages and objects",
                    stats -> stats.refused().values().stream()
                            .mapToLong(Long::longValue)
                            .sum()),
            of(
                    "replica.storage.failed",
                    GAUGE,
                    "storages",
                    "1 if the storage has failed, so that the replica refuses changes until it is opened again",
                    stats -> stats.hasStorageFailed() ? 1 : 0),
            of("replica.listener.failures", COUNTER, TIMES, "listeners that threw", ReplicaStats::listenerFailures),
            of(
                    "replica.operations.pending",
                    GAUGE,
                    OPERATIONS,
                    "operations that wait for missing ones",
                    ReplicaStats::pendingOperations),
            of(
                    "replica.operations.missing",
                    GAUGE,
                    OPERATIONS,
                    "missing operations; should return to 0",
                    ReplicaStats::missingOperations),
            of("replica.waiting", GAUGE, "threads", "threads that wait for a version", ReplicaStats::waiting),
            of(
                    "replica.behind",
                    GAUGE,
                    EVENTS,
                    "changes that this replica lacked when a peer last reported its version",
                    stats -> stats.behind().values().stream()
                            .mapToLong(Long::longValue)
                            .sum()));

    private static final List<Figure<ListenerCalls>> LISTENERS = List.of(
            of(
                    "replica.listener.waiting",
                    GAUGE,
                    "calls",
                    "calls of listeners and push sinks that wait",
                    ListenerCalls::waiting),
            of(
                    "replica.listener.merged",
                    COUNTER,
                    TIMES,
                    "objects whose changes were merged, since listeners did not keep up",
                    ListenerCalls::merged),
            of(
                    "replica.listener.dropped",
                    COUNTER,
                    MESSAGES,
                    "pushes that a slow sink did not get; peers get these changes by anti-entropy",
                    ListenerCalls::dropped));

    private static final List<Figure<NodeStats>> NODE = List.of(
            of("node.bytes.in", COUNTER, BYTES, "bytes received", NodeStats::bytesIn),
            of("node.bytes.out", COUNTER, BYTES, "bytes sent", NodeStats::bytesOut),
            of("node.messages.in", COUNTER, MESSAGES, "messages between replicas, received", NodeStats::messagesIn),
            of("node.messages.out", COUNTER, MESSAGES, "messages between replicas, sent", NodeStats::messagesOut),
            of("node.digests.out", COUNTER, MESSAGES, "digests sent", NodeStats::digestsOut),
            of(
                    "node.collapses",
                    COUNTER,
                    TIMES,
                    "changes that did not fit into the queue of a peer and were left to anti-entropy",
                    NodeStats::collapses),
            of("node.reconnects", COUNTER, TIMES, "peers that were connected again", NodeStats::reconnects),
            of(
                    "node.probes",
                    COUNTER,
                    TIMES,
                    "probes of members",
                    stats -> stats.membership().probes()),
            of(
                    "node.suspicions",
                    COUNTER,
                    TIMES,
                    "probes that failed, directly and through others",
                    stats -> stats.membership().suspicions()),
            of(
                    "node.deaths",
                    COUNTER,
                    TIMES,
                    "suspicions that were not refuted in time",
                    stats -> stats.membership().deaths()),
            of(
                    "node.health",
                    GAUGE,
                    "points",
                    "how slow this node itself seems to be, from 0 (healthy) to 8",
                    stats -> stats.membership().health()));

    private Catalogue() {}

    private static <T> Figure<T> of(
            String name, Meter.Kind kind, String unit, String description, ToLongFunction<T> value) {
        return new Figure<>(new Meter("crdt4j." + name, kind, unit, description, Map.of()), value);
    }

    static void bind(GossipNode node, CrdtMetrics metrics) {
        REPLICA.forEach(figure -> metrics.add(
                figure.meter, () -> figure.value.applyAsLong(node.replica().stats())));
        LISTENERS.forEach(figure -> metrics.add(
                figure.meter, () -> figure.value.applyAsLong(node.replica().listenerCalls())));
        bindAwaited(node, metrics);
        bindAhead(node, metrics);
        metrics.add(
                new Meter(
                        "crdt4j.replica.compaction.late",
                        COUNTER,
                        "changes",
                        "changes that came after the tombstones that they needed were dropped",
                        Map.of()),
                () -> node.replica().compaction().lateChanges());
        NODE.forEach(figure -> metrics.add(figure.meter, () -> figure.value.applyAsLong(node.stats())));
        metrics.add(
                new Meter(
                        "crdt4j.replica.unreadable",
                        GAUGE,
                        OBJECTS,
                        "objects that wait for a class or a type",
                        Map.of()),
                () -> node.replica().unreadable().size());
        metrics.add(
                new Meter(
                        "crdt4j.node.thread.failed",
                        GAUGE,
                        "nodes",
                        "1 if an error has interrupted the node, so that it may not work fully until it is started again",
                        Map.of()),
                () -> node.threadFailure().isPresent() ? 1 : 0);
        metrics.add(
                new Meter("crdt4j.node.peers", GAUGE, "links", "connected peers", Map.of()),
                () -> node.peers().size());
        metrics.add(
                new Meter("crdt4j.node.queued", GAUGE, BYTES, "bytes of changes that wait to be sent", Map.of()),
                () -> node.peers().stream()
                        .mapToLong(peer -> peer.queuedBytes())
                        .sum());
        for (MemberState state : MemberState.values()) {
            metrics.add(
                    new Meter(
                            "crdt4j.node.members",
                            GAUGE,
                            MEMBERS,
                            "members by their state as known to this node, itself included",
                            Map.of("state", lower(state))),
                    () -> node.members().stream()
                            .filter(member -> member.state() == state)
                            .count());
        }
        for (RejectReason reason : RejectReason.values()) {
            metrics.add(
                    new Meter(
                            "crdt4j.node.rejects",
                            COUNTER,
                            TIMES,
                            "refusals by this node, by reason",
                            Map.of("reason", lower(reason))),
                    () -> node.stats().rejects(reason));
            metrics.add(
                    new Meter(
                            "crdt4j.node.rejected",
                            COUNTER,
                            TIMES,
                            "refusals of this node reported by peers, by reason",
                            Map.of("reason", lower(reason))),
                    () -> node.stats().rejectedBy().getOrDefault(reason, 0L));
        }
    }

    private static void bindAwaited(GossipNode node, CrdtMetrics metrics) {
        PeerMeters awaited = new PeerMeters(
                metrics,
                () -> node.replica().compaction().waitsFor(),
                id -> new Meter(
                        "crdt4j.replica.compaction.silence",
                        GAUGE,
                        "seconds",
                        "how long a replica that holds up compaction has been silent; 0 once it does not",
                        Map.of("awaited", id.toString())));
        metrics.add(
                new Meter(
                        "crdt4j.replica.compaction.awaited",
                        GAUGE,
                        "replicas",
                        "replicas that hold up compaction",
                        Map.of()),
                awaited::count);
    }

    private static void bindAhead(GossipNode node, CrdtMetrics metrics) {
        PeerMeters ahead = new PeerMeters(
                metrics,
                node.replica().parts()::writersAhead,
                id -> new Meter(
                        "crdt4j.replica.times.lead",
                        GAUGE,
                        "seconds",
                        "how far the last such write of a replica was ahead; 0 an hour after it",
                        Map.of("writer", id.toString(), "peer", nameOf(id, node))));
        metrics.add(
                new Meter(
                        "crdt4j.replica.times.ahead",
                        GAUGE,
                        "replicas",
                        "replicas whose writes have arrived in the last hour with a time more than maxSkew ahead",
                        Map.of()),
                ahead::count);
    }

    private static String nameOf(ReplicaId id, GossipNode node) {
        return node.members().stream()
                .filter(member -> member.id().id() == id.id())
                .map(member -> member.name())
                .findFirst()
                .orElse(id.toString());
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Counts the replicas that have some trouble. Each gets a meter of its own, in seconds, when their number is read. Thread-safe. */
    private static final class PeerMeters {

        /* a meter cannot be removed */
        private static final int MAX_NAMED = 256;

        private final CrdtMetrics metrics;
        private final Supplier<Map<ReplicaId, Duration>> peers;
        private final Function<ReplicaId, Meter> meterOf;
        private final Set<ReplicaId> named = ConcurrentHashMap.newKeySet();

        PeerMeters(CrdtMetrics metrics, Supplier<Map<ReplicaId, Duration>> peers, Function<ReplicaId, Meter> meterOf) {
            this.metrics = metrics;
            this.peers = peers;
            this.meterOf = meterOf;
        }

        long count() {
            Set<ReplicaId> present = peers.get().keySet();
            for (ReplicaId id : present) {
                if (named.size() < MAX_NAMED && named.add(id)) {
                    metrics.add(meterOf.apply(id), () -> seconds(id));
                }
            }
            return present.size();
        }

        private long seconds(ReplicaId id) {
            Duration time = peers.get().get(id);
            return time == null ? 0 : Math.max(1, time.toSeconds());
        }
    }
}
