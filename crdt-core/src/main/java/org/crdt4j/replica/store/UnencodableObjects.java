// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.internal.Article;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;

/**
 * The objects that could not be encoded for sending or storing. They are retried each time, and do not block other objects. Guarded by the
 * replica's lock.
 */
public final class UnencodableObjects {

    private static final Logger LOG = Logger.named("org.crdt4j.replica");
    private static final int MAX_REASONS = 1_000;

    private Map<String, String> reasons = Collections.emptyMap();
    private Map<String, Long> failures = Collections.emptyMap();

    /** Records that an object or a part of it could not be encoded, and logs it the first time. */
    public void add(ObjectEntry<?, ?, ?> entry, Exception failure) {
        if (failure instanceof NoWholeRow) {
            warn(entry, "is withheld from peers and exports for now: " + failure.getMessage());
            return;
        }
        String reason = failure instanceof CrdtException || failure instanceof IllegalArgumentException
                ? String.valueOf(failure.getMessage())
                : failure.toString();
        failures = OnDemand.map(failures);
        failures.merge(failure.getClass().getSimpleName(), 1L, Long::sum);
        warn(
                entry,
                "has something that cannot be encoded: peers do not get the object, and no snapshot takes the place of the records. "
                        + reason);
    }

    /** Logs once that a repair leaves out an object. */
    public void addUncompared(ObjectEntry<?, ?, ?> entry) {
        warn(
                entry,
                "is too large to be compared with a peer in one message, so a repair leaves it out. Its changes are replicated as usual. To have it compared, raise maxItems and maxMessageBytes at all replicas");
    }

    private void warn(ObjectEntry<?, ?, ?> entry, String reason) {
        if (!reason.equals(reasons.get(entry.name())) && reasons.size() < MAX_REASONS) {
            reasons = OnDemand.map(reasons);
            reasons.put(entry.name(), reason);
            LOG.log(Level.WARNING, PrintableText.escape(ObjectNames.quoted(entry.name()) + " " + reason));
        }
    }

    /** Returns the exception for an object that is too large for a comparison, which takes no pieces. */
    public static LimitExceededException tooLarge(ObjectEntry<?, ?, ?> entry) {
        return new LimitExceededException(ObjectNames.quoted(entry.name()) + ", "
                + Article.with(entry.type().name())
                + ", is too large to be compared in one message");
    }

    /** Returns the exception for an unreadable object whose kept messages cannot be passed on. */
    public static IllegalStateException lacksWholeRow(CrdtException whyUnreadable) {
        return new NoWholeRow(whyUnreadable);
    }

    private static final class NoWholeRow extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        NoWholeRow(CrdtException whyUnreadable) {
            super(
                    "this replica cannot read the object, and has not received a whole copy of it yet. It asks for one in each"
                            + " exchange, so try again when it has reached a replica that can read it. Or register what it lacks: "
                            + whyUnreadable.getMessage(),
                    whyUnreadable);
        }
    }

    /** Returns the number of encoding failures by exception name. */
    public Map<String, Long> failures() {
        return failures;
    }

    /**
     * Returns the version that a peer has after an answer without some objects: it covers no new event on those objects.
     *
     * @param reached the version that the peer would have with them
     * @param since the peer's previous version
     * @param missing the objects
     * @param received has the retirements, since a version that covers one implies further events
     */
    public static VersionVector without(
            VersionVector reached, VersionVector since, Iterable<ObjectEntry<?, ?, ?>> missing, Received received) {
        Map<ReplicaId, Long> entries = new HashMap<>();
        reached.forEach(entries::put);
        for (ObjectEntry<?, ?, ?> entry : missing) {
            entry.clock().vector().forEach((origin, event) -> {
                if (event > since.get(origin)) {
                    entries.computeIfPresent(origin, (key, before) -> Math.min(before, since.get(origin)));
                }
            });
        }
        boolean isConsistent = false;
        while (!isConsistent) {
            isConsistent = true;
            for (Retirements.Retirement each : received.retirements().all()) {
                if (entries.getOrDefault(each.by(), 0L) >= each.event()
                        && entries.getOrDefault(each.gone(), 0L) < each.last()) {
                    entries.put(each.by(), since.get(each.by()));
                    isConsistent = false;
                }
            }
        }
        entries.values().removeIf(event -> event == 0);
        return VersionVector.copyOf(entries);
    }
}
