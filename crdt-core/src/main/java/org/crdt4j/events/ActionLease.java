// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says which replica runs the actions of an object. Each completed action begins a new term, which ends all waiting.
 * So the holder shows that it is alive by doing its work, and an idle object is not written.
 *
 * <p>A takeover has three steps, with half a timeout between them: a replica notices a due action, waits, and takes over.
 * So the holder has a whole upkeep in between, even if all replicas do theirs rarely and at the same moment.
 *
 * @param noticed when another replica first saw a due action in this term, or null
 * @param waiting the replicas that have still seen one half a timeout later, each with the time at which it first did
 */
record ActionLease(long term, long holder, @Nullable Instant noticed, Map<Long, Instant> waiting)
        implements Summary<ActionLease> {

    /** No ID of the application is empty. */
    static final String KEY = "";

    static final Duration TIMEOUT = Duration.ofMinutes(1);

    @SuppressWarnings("unchecked")
    static final Layout<ActionLease> LAYOUT = new Layout<>(
            6,
            stored -> new ActionLease(
                    (Long) stored.get(1), (Long) stored.get(2), (Instant) stored.get(3), (Map<Long, Instant>)
                            stored.get(4)));

    /* Without a limit, a process that often restarts under a new replica ID would always be last in line. */
    private static final int MAX_TIMEOUTS = 3;

    ActionLease nextTerm(long replica) {
        return new ActionLease(term + 1, replica, null, Map.of());
    }

    /** Lets a replica wait, or take over. Each waits one timeout longer than the one before it, so they do not all act. */
    ActionLease wantedBy(long replica, Instant now) {
        Duration half = TIMEOUT.dividedBy(2);
        if (noticed == null || now.isBefore(noticed.plus(half))) {
            return join(new ActionLease(term, holder, now, Map.of()));
        }
        ActionLease joined = join(new ActionLease(term, holder, noticed, Map.of(replica, now)));
        List<Long> line = new ArrayList<>(joined.waiting.keySet());
        line.sort(Comparator.<Long, Instant>comparing(each -> joined.waiting.getOrDefault(each, now))
                .thenComparing(Comparator.naturalOrder()));
        Duration wait = TIMEOUT.multipliedBy(Math.min(line.indexOf(replica) + 1, MAX_TIMEOUTS))
                .minus(half);
        return now.isBefore(Collections.min(joined.waiting.values()).plus(wait)) ? joined : nextTerm(replica);
    }

    @Override
    public ActionLease join(ActionLease other) {
        if (term != other.term) {
            return term > other.term ? this : other;
        }
        Map<Long, Instant> all = new HashMap<>(waiting);
        other.waiting.forEach(
                (replica, since) -> all.merge(replica, since, (one, two) -> one.isBefore(two) ? one : two));
        return new ActionLease(
                term,
                Math.min(holder, other.holder),
                Summary.first(noticed, other.noticed, Comparator.<Instant>naturalOrder()),
                Map.copyOf(all));
    }

    @Override
    public List<?> stored() {
        return LAYOUT.of(term, holder, noticed, waiting);
    }
}
