// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.requests;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Lateness;
import org.crdt4j.replica.Replica;

/** Requests to a table of cases. A repeated confirmation has a later time, so each write changes its case. */
final class Payments implements Requests {
    private static final String BANK = "bank";
    private static final String FRAUD = "fraud";

    private final Cases<Integer> cases;

    Payments(Replica replica) {
        cases = Cases.of(replica, "payments", Lateness.of(Duration.ofHours(1)), Duration.ofDays(180));
    }

    @Override
    public void prepare(List<String> ids, Round round) {
        for (String id : ids) {
            if (round == Round.FIRST) {
                cases.open(id, 4_990, List.of(BANK, FRAUD), Instant.now());
            } else {
                cases.confirm(id, FRAUD, Instant.now());
            }
        }
    }

    @Override
    public boolean has(String id, Round round) {
        return cases.get(id)
                .filter(payment -> round == Round.FIRST || !payment.missing().contains(FRAUD))
                .isPresent();
    }

    @Override
    public void write(String id, String value) {
        cases.confirm(id, BANK, Instant.now());
    }

    @Override
    public Object read(String id) {
        return cases.get(id).orElseThrow();
    }
}
