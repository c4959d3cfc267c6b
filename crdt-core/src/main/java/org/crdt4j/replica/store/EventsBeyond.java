// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.internal.SplitMix;

/**
 * The events that readers can see although the version does not cover them: pushes that overtook another one, rows of an incomplete answer,
 * and removals by an incomplete scan. Guarded by the replica's lock.
 */
public final class EventsBeyond {

    /* A replica whose version covers the latest such event has them all. But the gap before it may never close, since the missing events may be
     * lost with their author. So a token also has a fingerprint of what is beyond the gap, and a replica with the same one accepts it. An
     * event belongs to one object, on which all earlier events of its origin are reflected (I2), so the latest event on each object says all. */

    private static final int FINGERPRINT_BITS = 48;

    private final Received received;
    private final ChangeIndex index;
    private final LocalReplicaId replicaId;

    /* the origins of which a row may have brought events beyond the version; those of pushes are the gaps of received */
    private Set<ReplicaId> inRows = Collections.emptySet();

    EventsBeyond(Received received, ChangeIndex index, LocalReplicaId replicaId) {
        this.received = received;
        this.index = index;
        this.replicaId = replicaId;
    }

    /** Records that an object reflects an event which may not count as received. */
    void noteReflected(ReplicaId origin, long event) {
        if (event > received.contiguous(origin)) {
            inRows = OnDemand.set(inRows);
            inRows.add(origin);
        }
    }

    /** Whether no object reflects events beyond the version. */
    public boolean isEmpty() {
        if (inRows.removeIf(origin -> index.last(origin) <= received.contiguous(origin)) && inRows.isEmpty()) {
            inRows = Collections.emptySet(); // a table never shrinks, and the first answer brings all origins
        }
        return inRows.isEmpty()
                && received.gaps().isEmpty()
                && received.emptiedBy().isEmpty();
    }

    /** Returns the events that are the latest of their origin on an object, and have only come in rows of incomplete answers. */
    public CausalContext latestInRows() {
        MutableCausalContext latest = new MutableCausalContext();
        for (ReplicaId origin : new TreeSet<>(inRows)) {
            index.forEachLatestAbove(origin, received.contiguous(origin), event -> {
                if (!received.covers(origin, event)) {
                    latest.add(origin, event);
                }
            });
        }
        return latest.snapshot();
    }

    /** Returns the short version, raised so that it covers all that is reflected on the objects of some items. */
    public <T> VersionVector versionCovering(Collection<T> items, Function<T, ObjectEntry<?, ?, ?>> objectOf) {
        VersionVector version = received.shortVersion();
        if (isEmpty()) {
            return version;
        }
        Map<ReplicaId, Long> latest = new HashMap<>();
        received.emptiedBy().forEach((origin, event) -> raise(latest, origin, event));
        for (T item : items) {
            objectOf.apply(item).clock().vector().forEach((origin, event) -> raise(latest, origin, event));
        }
        return version.join(VersionVector.copyOf(latest));
    }

    private void raise(Map<ReplicaId, Long> latest, ReplicaId origin, long event) {
        if (event > received.contiguous(origin)) {
            latest.merge(origin, event, Math::max);
        }
    }

    /** Returns the token of all that readers can have seen. */
    public Token token() {
        VersionVector version = received.shortVersion();
        if (isEmpty()) {
            return Token.of(version);
        }
        Map<ReplicaId, Long> latest = new HashMap<>();
        received.emptiedBy().forEach((origin, event) -> raise(latest, origin, event));
        received.gaps().forEach(origin -> raise(latest, origin, received.max(origin)));
        inRows.forEach(origin -> raise(latest, origin, index.last(origin)));
        Map<ReplicaId, Long> gaps = new HashMap<>();
        latest.keySet().forEach(origin -> gaps.put(origin, fingerprint(origin)));
        return new Token(version.join(VersionVector.copyOf(latest)), VersionVector.copyOf(gaps));
    }

    /** Whether the objects here reflect all events of a token. */
    public boolean reflects(Token token) {
        VersionVector version = received.version();
        if (token.gaps().isEmpty()) {
            return version.covers(token.upTo());
        }
        return token.upTo().origins().stream()
                .allMatch(origin -> version.covers(origin, token.upTo().get(origin))
                        || hasSame(origin, token.gaps().get(origin)));
    }

    private boolean hasSame(ReplicaId origin, long fingerprint) {
        return fingerprint != 0 && fingerprint == fingerprint(origin);
    }

    /* never 0, which a token has for an origin without a gap */
    private long fingerprint(ReplicaId origin) {
        long contiguous = received.contiguous(origin);
        long hash = SplitMix.next(SplitMix.next(contiguous) + index.hashAbove(origin, contiguous));
        long emptied = received.emptiedBy().get(origin);
        if (emptied > contiguous) { // no clock shows which objects a scan has emptied, so no other replica can have the
            // same
            ReplicaId id = replicaId.id();
            hash = SplitMix.next(SplitMix.next(SplitMix.next(hash + emptied) + id.id()) + id.incarnation());
        }
        return 1 + (hash >>> (Long.SIZE - FINGERPRINT_BITS));
    }
}
