// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.crdt4j.examples.service.Letter.Kind;

/** The books of a bank and a warehouse, which know what has really happened and judge each letter. They use nothing of the library. */
final class Ledger {

    /** An article of which each order has a punctual delivery of its own. */
    static final String MADE_TO_ORDER = "cake";

    final Map<String, Purchase> purchases = new LinkedHashMap<>();
    final Map<String, Long> shelf = new TreeMap<>();

    /** Each broken rule, with its first example. */
    final Map<String, String> faults = new TreeMap<>();

    final Map<String, Integer> counts = new TreeMap<>();
    private final Map<String, Long> mostMissing = new TreeMap<>();
    private final Map<String, Long> corrected = new TreeMap<>();
    private final boolean shipsEarly;

    /** What a customer, the bank and the warehouse have done about one order. */
    static final class Purchase {
        final Event.Order order;
        final Set<String> charges = new TreeSet<>();
        final Set<String> chargebacks = new TreeSet<>();
        final Map<String, Integer> returned = new TreeMap<>();
        final List<Letter> letters = new ArrayList<>();
        boolean isApproved;
        boolean isUnwanted;
        boolean isCancelledInTime;
        boolean isLost;

        /** Whether the order, a charge and the approval have reached their queues in time. */
        boolean isPunctual;

        /** The earliest time at which a node that took the order had last found its queue empty. */
        Instant queuedAfter = Instant.MAX;

        Purchase(Event.Order order) {
            this.order = order;
        }

        List<Letter> all(Kind kind) {
            return letters.stream().filter(letter -> letter.kind() == kind).toList();
        }

        List<Letter> all(Kind kind, String charge) {
            return all(kind).stream()
                    .filter(letter -> letter.charge().equals(charge))
                    .toList();
        }
    }

    Ledger(boolean shipsEarly) {
        this.shipsEarly = shipsEarly;
    }

    void check(boolean holds, String fault, Object example) {
        if (!holds) {
            faults.putIfAbsent(fault, example.toString());
        }
    }

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    /** Notes an event when it happens. */
    void note(Event event) {
        if (event instanceof Event.Delivery delivery) {
            shelf.merge(delivery.article(), (long) delivery.units(), Long::sum);
        } else if (event instanceof Event.Charge charge) {
            purchases.get(charge.order()).charges.add(charge.id());
        } else if (event instanceof Event.Approval approval) {
            purchases.get(approval.order()).isApproved = true;
        } else if (event instanceof Event.Cancellation cancellation) {
            purchases.get(cancellation.order()).isUnwanted = true;
        } else if (event instanceof Event.Chargeback back) {
            purchases.get(back.order()).chargebacks.add(back.charge());
        } else if (event instanceof Event.Return back) {
            back.lines().forEach((article, units) -> {
                purchases.get(back.order()).returned.merge(article, units, Integer::sum);
                shelf.merge(article, (long) units, Long::sum);
            });
        }
    }

    /** Does what a new letter says. */
    void receive(Letter letter) {
        Purchase purchase = purchases.get(letter.order());
        purchase.letters.add(letter);
        count(letter.kind().name());
        switch (letter.kind()) {
            case PARCEL -> pack(purchase, letter);
            case REFUND -> check(purchase.charges.contains(letter.charge()), "a refund without a charge", letter);
            case CORRECTION -> {
                checkUnlessEarly(false, "a correction", letter);
                letter.lines().forEach((article, units) -> corrected.merge(article, (long) units, Long::sum));
            }
            default -> check(letter.kind() != Kind.UNMATCHED_RETURN, "a right return is refused", letter);
        }
    }

    private void pack(Purchase purchase, Letter parcel) {
        check(!purchase.charges.isEmpty() && purchase.isApproved, "a parcel is unpaid or not approved", parcel);
        check(parcel.lines().equals(purchase.order.lines()), "a parcel has other lines", parcel);
        checkUnlessEarly(!purchase.isCancelledInTime, "a parcel in spite of a timely cancellation", parcel);
        parcel.lines().forEach((article, units) -> {
            long left = shelf.merge(article, (long) -units, Long::sum);
            mostMissing.merge(article, -left, Math::max);
            checkUnlessEarly(left >= 0, "a parcel lacks units", parcel);
        });
    }

    /** Checks a rule that a shop gives up if it ships while a node is away. */
    private void checkUnlessEarly(boolean holds, String fault, Letter letter) {
        check(holds || shipsEarly, fault, letter);
        if (!holds) {
            count(fault);
        }
    }

    /** Checks the books when all events have arrived and all waits have ended. */
    void close() {
        for (Purchase purchase : purchases.values()) {
            int ends = purchase.all(Kind.PARCEL).size()
                    + purchase.all(Kind.CANCELLATION).size();
            check(ends == 1 || (purchase.isLost && ends == 0), "an order does not end exactly once", purchase.order);
            purchase.charges.forEach(charge -> checkMoney(purchase, charge));
            for (Letter end : purchase.all(Kind.CANCELLATION)) {
                if (end.reason().contains("sold out")) {
                    check(
                            !purchase.order.lines().keySet().equals(Set.of(MADE_TO_ORDER)),
                            "an order in stock is sold out",
                            end);
                } else if (!purchase.isUnwanted && purchase.chargebacks.isEmpty()) {
                    check(!purchase.isPunctual, "a punctual, paid order times out", end);
                }
            }
        }
        mostMissing.forEach((article, units) -> check(
                units <= corrected.getOrDefault(article, 0L), "more is missing than the corrections name", article));
    }

    private void checkMoney(Purchase purchase, String charge) {
        List<Letter> letters = purchase.letters;
        List<Letter> refunds = purchase.all(Kind.REFUND, charge);
        boolean isChargedBack = purchase.chargebacks.contains(charge);
        boolean isDisputed = !purchase.all(Kind.DISPUTE, charge).isEmpty();
        check(purchase.all(Kind.RECEIPT).size() == 1, "a paid order has not exactly one receipt", letters);
        check(isDisputed == (isChargedBack && !refunds.isEmpty()), "money goes back twice without a dispute", letters);
        if (purchase.all(Kind.PARCEL).isEmpty()
                || purchase.all(Kind.RECEIPT, charge).isEmpty()) {
            boolean isRefunded = refunds.size() == 1 && refunds.get(0).lines().isEmpty();
            check(
                    isRefunded || (isChargedBack && refunds.isEmpty()),
                    "a charge has neither goods nor one refund",
                    letters);
            return;
        }
        Map<String, Integer> owed = new TreeMap<>(purchase.returned);
        for (Letter refund : refunds) {
            check(!refund.lines().isEmpty(), "a charge has both goods and a refund", letters);
            refund.lines().forEach((article, units) -> owed.merge(article, -units, Integer::sum));
        }
        boolean isEven = owed.values().stream().allMatch(units -> units == 0 || (isChargedBack && units > 0));
        check(isEven, "the refunds differ from the returns", letters);
    }
}
