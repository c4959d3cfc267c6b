// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.log;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.crdt.LogEntry;
import org.crdt4j.internal.BinarySearch;

/**
 * The events of a ledger in order, each with the stock that remains after it. Units above 0 were restocked, units below 0 were reserved.
 */
final class Decisions {

    /* A decision depends only on the preceding events, through one number: the stock that they left. So an event at the end is decided from
     * the last line alone. After a late event, the following ones are decided again until the remaining stock is the same as before. */

    private static final int FEW = 1_000;

    private final List<Row> rows = new ArrayList<>();

    private static final class Row implements Comparable<Row> {

        private final LogEntry<Long> entry;
        private boolean decided;
        private boolean accepted;
        private BigInteger remaining = BigInteger.ZERO;

        Row(LogEntry<Long> entry) {
            this.entry = entry;
        }

        /* returns whether the decision or the remaining stock has changed */
        boolean decide(BigInteger stock) {
            BigInteger rest = stock.add(BigInteger.valueOf(entry.item()));
            boolean suffices = rest.signum() >= 0;
            BigInteger now = suffices ? rest : stock;
            boolean isSame = decided && accepted == suffices && remaining.equals(now);
            decided = true;
            accepted = suffices;
            remaining = now;
            return !isSame;
        }

        boolean isReservation() {
            return entry.item() < 0;
        }

        Reservation reservation() {
            return new Reservation(entry.dot(), entry.time(), -entry.item(), accepted);
        }

        @Override
        public int compareTo(Row other) {
            return entry.compareTo(other.entry);
        }
    }

    static Decisions of(Collection<LogEntry<Long>> entries) {
        Decisions decisions = new Decisions();
        decisions.addAll(entries);
        return decisions;
    }

    /** Returns the remaining stock. */
    BigInteger available() {
        return rows.isEmpty() ? BigInteger.ZERO : rows.get(rows.size() - 1).remaining;
    }

    /**
     * Returns the stock available to an event with a given time. If there are events with the same time, returns the minimum, since the
     * event may come before, between or after them.
     */
    BigInteger stockAt(HybridTimestamp time) {
        int before = count(time, false);
        BigInteger least = before == 0 ? BigInteger.ZERO : rows.get(before - 1).remaining;
        for (Row row : rows.subList(before, count(time, true))) {
            least = least.min(row.remaining);
        }
        return least;
    }

    /** Returns the time of the last event, {@link HybridTimestamp#ZERO} if there is none. */
    HybridTimestamp latest() {
        return rows.isEmpty()
                ? HybridTimestamp.ZERO
                : rows.get(rows.size() - 1).entry.time();
    }

    /** Returns whether rebuilding the order is cheaper than adding these events one by one. */
    boolean isWorthRebuilding(List<LogEntry<Long>> entries) {
        return entries.size() > FEW
                && !rows.isEmpty()
                && entries.stream().anyMatch(entry -> entry.compareTo(rows.get(rows.size() - 1).entry) < 0);
    }

    /** Adds events that are not here yet. Returns the reservations among them, and the existing reservations whose decision has changed. */
    Difference addAll(Collection<LogEntry<Long>> entries) {
        List<Row> fresh = new ArrayList<>();
        entries.forEach(entry -> fresh.add(new Row(entry)));
        fresh.sort(null);
        int first = rows.size();
        for (Row row : fresh) {
            boolean isLast = rows.isEmpty() || rows.get(rows.size() - 1).compareTo(row) < 0;
            int position = isLast ? rows.size() : -1 - Collections.binarySearch(rows, row);
            rows.add(position, row);
            first = Math.min(first, position);
        }
        return decideFrom(first, fresh.size());
    }

    private Difference decideFrom(int first, int undecided) {
        Difference difference = new Difference(new ArrayList<>(), new ArrayList<>());
        BigInteger stock = first == 0 ? BigInteger.ZERO : rows.get(first - 1).remaining;
        int open = undecided;
        for (int index = first; index < rows.size(); index++) {
            Row row = rows.get(index);
            boolean isNew = !row.decided;
            boolean before = row.accepted;
            boolean isSame = !row.decide(stock);
            if (isNew && row.isReservation()) {
                difference.made.add(row.reservation());
            } else if (row.accepted != before && row.isReservation()) {
                difference.changed.add(row.reservation());
            }
            open -= isNew ? 1 : 0;
            if (isSame && open == 0) {
                break;
            }
            stock = row.remaining;
        }
        return difference;
    }

    /** The new reservations, and those whose decision changed, with their current decisions; both in order. */
    record Difference(List<Reservation> made, List<Reservation> changed) {}

    /** Returns the reservations before a time, or the other ones, in order. */
    List<Reservation> reservations(HybridTimestamp watermark, boolean before) {
        int count = count(watermark, false);
        return (before ? rows.subList(0, count) : rows.subList(count, rows.size()))
                .stream().filter(Row::isReservation).map(Row::reservation).toList();
    }

    /* returns the number of events before a time, or up to and including it */
    private int count(HybridTimestamp time, boolean included) {
        return BinarySearch.countLeading(rows, row -> row.entry.time().compareTo(time) < (included ? 1 : 0));
    }

    /** Returns the decision on a known reservation. */
    Reservation find(LogEntry<Long> entry) {
        return rows.get(Collections.binarySearch(rows, new Row(entry))).reservation();
    }

    /** Returns all reservations, in order. */
    List<Reservation> reservations() {
        return rows.stream().filter(Row::isReservation).map(Row::reservation).toList();
    }

    /** Returns the stock that remained after each event, for checks. */
    List<BigInteger> stocks() {
        return rows.stream().map(row -> row.remaining).toList();
    }
}
