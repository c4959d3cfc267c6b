// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.payments;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The status of a payment, as far as one service knows.
 *
 * @param status pending, rejected, or paid
 * @param confirmations the number of services that have confirmed its last round, or the one that was paid
 * @param rounds how often it was submitted
 * @param timesPaid how often it was paid; more than once would be an error
 */
public record Standing(String status, int confirmations, int rounds, long timesPaid) {

    /**
     * Returns the status of one case.
     *
     * @param payments the payments of a service
     * @return its status there
     */
    public static Standing of(Payments payments, String paymentCase) {
        var rounds = new Rounds();
        payments.events(Payments.LOG + paymentCase).forEach(rounds::add);
        int shown = rounds.count();
        for (int round = 1; round <= rounds.count(); round++) {
            if (payments.stage(paymentCase + "/" + round).hasReached("paid")) {
                shown = round;
            }
        }
        String round = paymentCase + "/" + shown;
        return new Standing(
                payments.stage(round).stage(),
                payments.confirmations(round).confirmation().confirmed().size(),
                rounds.count(),
                payments.timesPaid(paymentCase));
    }

    /**
     * Returns the status of all cases.
     *
     * @param payments the payments of a service
     * @return the status of each known case by name
     */
    public static SortedMap<String, Standing> all(Payments payments) {
        SortedMap<String, Standing> all = new TreeMap<>();
        for (String name : payments.replica.names()) {
            if (name.startsWith(Payments.LOG)) {
                String paymentCase = name.substring(Payments.LOG.length());
                all.put(paymentCase, of(payments, paymentCase));
            }
        }
        return all;
    }
}
