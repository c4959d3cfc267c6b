// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.payments;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.crdt4j.examples.fleet.Fleet;
import org.crdt4j.examples.fleet.RunHistory;
import org.crdt4j.examples.fleet.Story;

/** Lets the services process their events after each batch, and records the status of the payments at the cashier. */
final class PaymentsStory implements Story {

    static final List<String> STATUSES = List.of("pending", "rejected", "paid");

    /* More than the number of events of one case that can wait for each other. */
    private static final int MAX_TURNS = 10_000;

    private final RunHistory standing = new RunHistory();
    private int redeliveries;

    @Override
    public void after(Fleet fleet, int delivered, long time) throws IOException {
        fleet.askAll("act", List.of());
        Iterator<String> counts =
                fleet.ask(Payments.CASHIER, "standing", List.of()).iterator();
        STATUSES.forEach(status -> standing.note(status, delivered, counts.next()));
    }

    /* Repeats until nothing changes, since the action of one service may enable one of another. */
    @Override
    public void close(Fleet fleet) throws IOException {
        String before = "";
        for (int turn = 0; turn < MAX_TURNS; turn++) {
            fleet.converge();
            fleet.askAll("act", List.of());
            fleet.converge();
            String now = fleet.askAll("version", List.of()).toString();
            if (now.equals(before)) {
                break;
            }
            before = now;
        }
        for (List<String> count : fleet.askAll("redeliveries", List.of()).values()) {
            redeliveries += Integer.parseInt(count.get(0));
        }
    }

    /** Returns the number of cases in each status at the cashier, over the deliveries. */
    RunHistory standing() {
        return standing;
    }

    int redeliveries() {
        return redeliveries;
    }
}
