// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.store.Store;

/** Writes spaces whose data has to expire although the check does not open them again. Thread-safe. */
final class AbandonedCarts {
    static final String OBJECT = "abandoned cart";
    static final Duration TIME_TO_LIVE = Duration.ofSeconds(3);

    private static final String PREFIX = "abandoned/";

    private final String process;
    private final AtomicInteger count = new AtomicInteger();

    AbandonedCarts(String process) {
        this.process = process;
    }

    static boolean isOne(String space) {
        return space.startsWith(PREFIX);
    }

    /** Writes a new space with an object that expires or with an entry that does, and with an entry that has to stay. */
    void add(Spaces spaces) {
        int number = count.incrementAndGet();
        spaces.space(PREFIX + process + "/" + number).update(tx -> {
            tx.expiringMap("codes").put("long", "1", Duration.ofDays(1));
            if (number % 2 == 0) {
                tx.set(OBJECT).add("milk");
            } else {
                tx.expiringMap("codes").put("short", "2", TIME_TO_LIVE);
            }
        });
    }

    /** Returns what has not expired yet, or "none". It replays the logs itself, since opening a space would let its data expire. */
    static String unexpired(Store store) {
        List<String> all = store.list(PREFIX, "", Integer.MAX_VALUE);
        if (all.isEmpty()) {
            return "no cart was stored";
        }
        for (String space : all) {
            try (Replica copy = Replica.builder("copy").ticker(() -> 0).open()) {
                if (new LogRead(store, space, 0).applyTo(copy) != null
                        || !copy.expiringMap("codes").containsKey("long")) {
                    Reports.violation(Promise.EXPIRY, space + " has lost an entry whose lease is not over");
                }
                if (!copy.set(OBJECT).isEmpty() || copy.expiringMap("codes").containsKey("short")) {
                    return space;
                }
            }
        }
        return "none";
    }
}
