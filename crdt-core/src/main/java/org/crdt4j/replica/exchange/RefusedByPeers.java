// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.exchange;

import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.internal.BoundedMap;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.Refusal;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.listen.Callbacks;
import org.crdt4j.replica.listen.Sinks;
import org.crdt4j.replica.message.RefusalNotice;
import org.crdt4j.replica.store.LocalReplicaId;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.ReplicaCounters;

/** Tells the application that a peer has refused changes of this replica. Guarded by the replica's lock. */
public final class RefusedByPeers {

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");
    private static final int MAX_REMEMBERED = 1_024;

    private record Place(ReplicaId peer, String object) {}

    private final String name;
    private final LocalReplicaId replicaId;
    private final ReplicaCounters counters;
    private final Sinks<Refusal> listeners;

    /* a peer refuses the same events at each exchange */
    private final Map<Place, VersionVector> reported = new BoundedMap<>(MAX_REMEMBERED);

    public RefusedByPeers(String name, LocalReplicaId replicaId, ReplicaCounters counters, Callbacks calls) {
        this.name = name;
        this.replicaId = replicaId;
        this.counters = counters;
        this.listeners = new Sinks<>(calls);
    }

    /** Adds a listener. Needs no lock. */
    public Subscription add(Consumer<? super Refusal> listener) {
        return listeners.add(listener);
    }

    /** Reports a notice if it is about new events of this replica, in any incarnation. */
    void receive(RefusalNotice notice) {
        Place place = new Place(notice.by(), notice.object());
        VersionVector before = reported.getOrDefault(place, VersionVector.empty());
        VersionVector after = before;
        for (ReplicaId writer : notice.events().origins()) {
            if (writer.id() == replicaId.id().id()) {
                after = after.with(writer, notice.events().get(writer));
            }
        }
        if (!after.equals(before)) {
            reported.put(place, after);
            report(notice);
        }
    }

    private void report(RefusalNotice notice) {
        String message = PrintableText.escape(
                "replica " + notice.by() + " refuses this replica's changes of " + ObjectNames.quoted(notice.object())
                        + ". They stay here, and are sent again. Its reason: " + notice.reason());
        counters.add(Metric.REFUSED_BY_PEERS);
        long count = counters.get(Metric.REFUSED_BY_PEERS);
        if (Long.bitCount(count) == 1) {
            LOGGER.log(Level.WARNING, "{0}: {1} (refusals so far: {2})", name, message, count);
        }
        listeners.tell(
                new Refusal(ObjectNames.shown(notice.object()), notice.kind().exception(message)));
    }
}
