// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.crdt4j.replica.ReplicaObjects;

/**
 * Cases that are pending until the named services have confirmed or one has rejected, such as payments. Thread-safe.
 *
 * <p>The events of a case may come in any order, and each takes constant time. A rejection wins whatever its time. If
 * it comes after the action for the confirmed case, the action runs a second time, for the rejected case and with
 * another key. In a partition these two actions can run in either order.
 *
 * @param <V> the data of a case; it must be immutable, and of a class that the codec knows
 */
public final class Cases<V> {

    private final EventTable table;
    private final Duration keep;
    private final ActionRunner<CaseSummary, Case<V>> actions;

    /** The status of a case. */
    public enum Status {
        /** A confirmation is missing, and there is no rejection. */
        PENDING,
        /** All named services have confirmed, and there is no rejection. */
        CONFIRMED,
        /** There is a rejection. This status is final. */
        REJECTED
    }

    /**
     * A case as this replica knows it.
     *
     * @param time the time of the event that opened it
     * @param missing the named services that have not confirmed, sorted
     * @param rejectedBy the services that have rejected, sorted
     */
    public record Case<V>(
            String id, V value, Instant time, Status status, Set<String> missing, Set<String> rejectedBy) {}

    private Cases(EventTable table, Duration keep) {
        this.table = table;
        this.keep = Lateness.checked(keep, "keep");
        this.actions = new ActionRunner<>(table, CaseSummary.LAYOUT, this::dueOf);
    }

    /**
     * Returns the cases with a name in a replica, a space, Kafka's objects or a transaction.
     *
     * @param keep for how long a case is remembered after its action, so that it can be read and rejected, and for how
     *     long an answer waits for its case. It has to be longer than any partition or absence of a node
     */
    public static <V> Cases<V> of(ReplicaObjects objects, String name, Lateness lateness, Duration keep) {
        return new Cases<>(new EventTable(objects, name, lateness), keep);
    }

    /**
     * Opens a case. If different events open one ID, the earliest gives the value, and the services of all have to confirm.
     *
     * @param services the services that have to confirm
     * @throws IllegalArgumentException if there is no service
     */
    public Arrival open(String id, V value, Collection<String> services, Instant time) {
        if (services.isEmpty()) {
            throw new IllegalArgumentException("a case needs at least one service that has to confirm");
        }
        services.forEach(service -> Keys.checked(service, "service"));
        CaseSummary event = new CaseSummary(
                table.payload(value, time), Set.copyOf(services), Set.of(), Set.of(), time, Status.PENDING);
        return accept(id, event, known -> known.opening() != null);
    }

    /** Records a confirmation. That of a service which the case does not name has no effect. */
    public Arrival confirm(String id, String service, Instant time) {
        CaseSummary event = CaseSummary.ofAnswer(Set.of(Keys.checked(service, "service")), Set.of(), time);
        return accept(id, event, known -> known.confirmed().contains(service));
    }

    /** Records a rejection. The case need not name the service, so you can end an overdue case as {@code "timeout"}. */
    public Arrival reject(String id, String service, Instant time) {
        CaseSummary event = CaseSummary.ofAnswer(Set.of(), Set.of(Keys.checked(service, "service")), time);
        return accept(id, event, known -> known.rejected().contains(service));
    }

    private Arrival accept(String id, CaseSummary event, Predicate<CaseSummary> hasEvent) {
        Keys.checked(id, "id");
        return table.update(rows -> rows.accept(id, CaseSummary.LAYOUT, event, event.last(), hasEvent));
    }

    /** {@return a case, or nothing if it has not been opened or is forgotten} */
    public Optional<Case<V>> get(String id) {
        if (id.equals(ActionLease.KEY)) {
            return Optional.empty();
        }
        return table.find(id, CaseSummary.LAYOUT)
                .filter(known -> known.opening() != null)
                .map(known -> caseOf(id, known));
    }

    /** {@return the pending cases that were opened at least a given time ago, the oldest first} */
    public List<Case<V>> overdue(Duration age) {
        Instant limit = table.now().minus(Lateness.checked(age, "age"));
        List<Case<V>> overdue = new ArrayList<>();
        for (Map.Entry<TimedKey, CaseSummary> entry :
                table.index(CaseIndex.EMPTY).pending()) {
            if (entry.getKey().time().isAfter(limit)) {
                break;
            }
            overdue.add(caseOf(entry.getKey().key(), entry.getValue()));
        }
        return Collections.unmodifiableList(overdue);
    }

    /** {@return the number of decided cases whose action has not succeeded yet} */
    public int dueActions() {
        return table.index(CaseIndex.EMPTY).due().size();
    }

    /**
     * Acts on the decided cases, and forgets old ones. Call it periodically at each replica. It never drops a pending
     * case or a due action.
     *
     * @param action gets each decided case, with the key {@code name/id/confirmed} or {@code name/id/rejected}
     * @throws IllegalStateException inside a transaction
     */
    public void upkeep(Action<? super Case<V>> action) {
        Objects.requireNonNull(action, "action");
        Instant limit = table.lateness.closedBefore(table.beginUpkeep()).minus(keep);
        CaseIndex index = table.index(CaseIndex.EMPTY);
        List<String> unknown = new ArrayList<>();
        table.updateEach(TimedKey.before(limit, index.idle()), CaseSummary.LAYOUT, (rows, id, known) -> {
            if (known.isIdle() && known.last().isBefore(limit)) {
                rows.remove(id);
                if (known.opening() == null) {
                    unknown.add(id);
                }
            }
        });
        table.warn("has dropped answers for cases that were never opened or are forgotten", unknown);
        actions.run(index.due(), action);
    }

    private Optional<ActionRunner.Due<CaseSummary, Case<V>>> dueOf(String id, CaseSummary known) {
        if (!known.isDue()) {
            return Optional.empty();
        }
        String key = Keys.escaped(id) + (known.status() == Status.CONFIRMED ? "/confirmed" : "/rejected");
        return Optional.of(new ActionRunner.Due<>(key, caseOf(id, known), known.handledAt(table.now())));
    }

    @SuppressWarnings("unchecked") // as in a map, the caller chooses the class of the values
    private Case<V> caseOf(String id, CaseSummary known) {
        Payload opening = Objects.requireNonNull(known.opening());
        Set<String> missing = new TreeSet<>(known.required());
        missing.removeAll(known.confirmed());
        return new Case<>(
                id,
                (V) opening.value(),
                opening.time(),
                known.status(),
                Collections.unmodifiableSet(missing),
                Collections.unmodifiableSet(new TreeSet<>(known.rejected())));
    }
}
