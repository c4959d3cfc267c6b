// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.log;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.crdt.LogEntry;
import org.crdt4j.internal.SortedTree;
import org.jspecify.annotations.Nullable;

/**
 * The events of a ledger in order, with the decision on each. Units above 0 were restocked, units below 0 were reserved. Immutable; versions
 * share most of their rows.
 */
final class Decisions {

    /* A decision depends only on the preceding events, through one number: the stock that they left. So an event at the end is decided from
     * `available` alone. A late event changes the stock of all later ones, but usually few decisions. So no row stores its stock. A late
     * event enters as rejected, and then the first wrong decision is reversed until none is left. That one is wrong for good, since all
     * before it are right: the work is O(log n) for each decision that really changes. */

    static final Derivation<Long, Decisions> DERIVATION = new Derivation<>() {
        @Override
        public Decisions empty() {
            return NONE;
        }

        @Override
        public Decisions plus(Decisions before, List<LogEntry<Long>> added, SortedTree<Dot, LogEntry<Long>> all) {
            return before.plus(added);
        }
    };

    private static final Decisions NONE = new Decisions(null, null, BigInteger.ZERO);

    private final @Nullable DecisionTree rows;
    private final @Nullable LogEntry<Long> last;
    private final BigInteger available;

    private Decisions(@Nullable DecisionTree rows, @Nullable LogEntry<Long> last, BigInteger available) {
        this.rows = rows;
        this.last = last;
        this.available = available;
    }

    private Decisions plus(List<LogEntry<Long>> added) {
        List<LogEntry<Long>> late = new ArrayList<>();
        List<LogEntry<Long>> following = new ArrayList<>(added.size());
        added.forEach(event -> (isLate(event) ? late : following).add(event));
        following.sort(null);
        return withLate(late, event -> {}).followedBy(following);
    }

    /** Passes on, in order, the events whose decision changes if further ones are added, and perhaps some of those. */
    void forEachReversedBy(List<LogEntry<Long>> added, Consumer<LogEntry<Long>> action) {
        withLate(added.stream().filter(this::isLate).toList(), action);
    }

    private boolean isLate(LogEntry<Long> event) {
        return last != null && event.compareTo(last) < 0;
    }

    private Decisions withLate(List<LogEntry<Long>> events, Consumer<LogEntry<Long>> reversed) {
        if (events.isEmpty()) {
            return this;
        }
        DecisionTree tree = rows;
        for (LogEntry<Long> event : events) {
            tree = DecisionTree.with(tree, event, event.item() > 0);
        }
        for (DecisionTree wrong = DecisionTree.firstWrong(tree); wrong != null; wrong = DecisionTree.firstWrong(tree)) {
            tree = DecisionTree.with(tree, wrong.event(), !wrong.isAccepted());
            reversed.accept(wrong.event());
        }
        return new Decisions(tree, last, DecisionTree.total(tree));
    }

    private Decisions followedBy(List<LogEntry<Long>> events) {
        if (events.isEmpty()) {
            return this;
        }
        BigInteger stock = available;
        boolean[] accepted = new boolean[events.size()];
        for (int index = 0; index < accepted.length; index++) {
            BigInteger rest = stock.add(BigInteger.valueOf(events.get(index).item()));
            accepted[index] = rest.signum() >= 0;
            stock = accepted[index] ? rest : stock;
        }
        return new Decisions(DecisionTree.followedBy(rows, events, accepted), events.get(events.size() - 1), stock);
    }

    /** Returns the remaining stock. */
    BigInteger available() {
        return available;
    }

    /**
     * Returns the stock available to an event with a given time. If there are events with the same time, returns the minimum, since the
     * event may come before, between or after them.
     */
    BigInteger stockAt(HybridTimestamp time) {
        return time.compareTo(latest()) > 0 ? available : DecisionTree.leastStockAt(rows, time);
    }

    /** Returns the time of the last event, {@link HybridTimestamp#ZERO} if there is none. */
    HybridTimestamp latest() {
        return last == null ? HybridTimestamp.ZERO : last.time();
    }

    /** Returns the decision on a known reservation. */
    Reservation find(LogEntry<Long> event) {
        return reservation(DecisionTree.find(rows, event));
    }

    /** Returns all reservations, in order. */
    List<Reservation> reservations() {
        return reservations(HybridTimestamp.ZERO, false);
    }

    /** Returns the reservations before a time, or the other ones, in order. */
    List<Reservation> reservations(HybridTimestamp watermark, boolean before) {
        return select(watermark, before, false);
    }

    /** Returns the rejected reservations before a time, in order. */
    List<Reservation> rejectedBefore(HybridTimestamp watermark) {
        return select(watermark, true, true);
    }

    /** Returns the reservations before a time or the other ones, all or only the rejected, in order. */
    List<Reservation> select(HybridTimestamp watermark, boolean before, boolean onlyRejected) {
        List<Reservation> selected = new ArrayList<>();
        DecisionTree.forEach(rows, watermark, before, onlyRejected, row -> {
            if (row.event().item() < 0) {
                selected.add(reservation(row));
            }
        });
        return List.copyOf(selected);
    }

    private static Reservation reservation(DecisionTree row) {
        LogEntry<Long> event = row.event();
        return new Reservation(event.dot(), event.time(), -event.item(), row.isAccepted());
    }
}
