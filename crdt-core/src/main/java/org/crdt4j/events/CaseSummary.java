// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What is known of one case.
 *
 * @param opening null until the event that opens the case has come
 * @param last the time of the latest event or action
 * @param handled the status for which the action has run; pending if none has
 * @param refunded the services whose refund has run
 */
record CaseSummary(
        @Nullable Payload opening,
        Set<String> required,
        Set<String> confirmed,
        Set<String> rejected,
        Instant last,
        Cases.Status handled,
        Set<String> refunded)
        implements Summary<CaseSummary> {

    /* A case only moves forward in this list, and the stored form has the index. */
    private static final List<Cases.Status> STATUSES =
            List.of(Cases.Status.PENDING, Cases.Status.CONFIRMED, Cases.Status.REJECTED);

    @SuppressWarnings("unchecked")
    static final Layout<CaseSummary> LAYOUT = new Layout<>(
            2,
            7,
            stored -> new CaseSummary(
                    Payload.read(stored.get(1)),
                    (Set<String>) stored.get(2),
                    (Set<String>) stored.get(3),
                    (Set<String>) stored.get(4),
                    (Instant) stored.get(5),
                    STATUSES.get((Integer) stored.get(6)),
                    stored.size() > 7 ? (Set<String>) stored.get(7) : Set.of()));

    static CaseSummary ofAnswer(Set<String> confirmed, Set<String> rejected, Instant time) {
        return new CaseSummary(null, Set.of(), confirmed, rejected, time, Cases.Status.PENDING, Set.of());
    }

    static CaseSummary ofOpening(Payload opening, Set<String> required) {
        return new CaseSummary(opening, required, Set.of(), Set.of(), opening.time(), Cases.Status.PENDING, Set.of());
    }

    Cases.Status status() {
        if (opening == null || (rejected.isEmpty() && !confirmed.containsAll(required))) {
            return Cases.Status.PENDING;
        }
        return rejected.isEmpty() ? Cases.Status.CONFIRMED : Cases.Status.REJECTED;
    }

    boolean isDue() {
        return status().compareTo(handled) > 0;
    }

    /** Whether the case is neither pending nor has a due action, so that it may be forgotten. */
    boolean isIdle() {
        return opening == null || (status() != Cases.Status.PENDING && !isDue());
    }

    CaseSummary handledAt(Instant now) {
        return new CaseSummary(opening, required, confirmed, rejected, Summary.later(last, now), status(), refunded);
    }

    /** Returns the services that have confirmed this rejected case and whose refund has not run, sorted. */
    List<String> dueRefunds() {
        if (confirmed.size() == refunded.size() || status() != Cases.Status.REJECTED) {
            return List.of();
        }
        return confirmed.stream()
                .filter(service -> !refunded.contains(service))
                .sorted()
                .toList();
    }

    CaseSummary refundedAt(String service, Instant now) {
        Set<String> all = union(refunded, Set.of(service));
        return new CaseSummary(opening, required, confirmed, rejected, Summary.later(last, now), handled, all);
    }

    @Override
    public CaseSummary join(CaseSummary other) {
        return new CaseSummary(
                Summary.first(opening, other.opening, Payload.EARLIEST),
                union(required, other.required),
                union(confirmed, other.confirmed),
                union(rejected, other.rejected),
                Summary.later(last, other.last),
                handled.compareTo(other.handled) > 0 ? handled : other.handled,
                union(refunded, other.refunded));
    }

    private static Set<String> union(Set<String> one, Set<String> other) {
        if (one.containsAll(other)) {
            return one;
        }
        Set<String> both = new HashSet<>(one);
        both.addAll(other);
        return Set.copyOf(both);
    }

    @Override
    public List<?> stored() {
        int action = STATUSES.indexOf(handled);
        return refunded.isEmpty()
                ? LAYOUT.of(Payload.stored(opening), required, confirmed, rejected, last, action)
                : LAYOUT.variantOf(Payload.stored(opening), required, confirmed, rejected, last, action, refunded);
    }
}
