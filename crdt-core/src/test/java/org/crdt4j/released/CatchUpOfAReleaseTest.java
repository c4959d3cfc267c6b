// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica of a released version understands replayed pushes, and the receipts of a scan. */
@Tag("slow")
@Tag("thresholds")
final class CatchUpOfAReleaseTest {
    private static final int ORDERS = 150;

    private final Replica today =
            EveryType.replica("today").retention(Duration.ZERO).open();
    private AnyReplica old;

    @BeforeEach
    void orderAfterAnObjectWasDropped() {
        old = ReleasedVersion.last().start(AnyReplica.class, ReplicaProgram.class);
        old.open(1);
        today.set("banner").add("sale");
        today.set("banner").delete();
        today.digest();
        assertEquals(1, today.stats().collected());
        for (int order = 0; order < ORDERS; order++) {
            order(order);
        }
    }

    private void order(int number) {
        today.update(tx -> {
            tx.map("order/" + number).put("customer", "ann");
            tx.set("orders").add(number);
            tx.pnCounter("revenue").increment();
            tx.growOnlySet("seen").add(number);
            tx.counter("stock").decrement();
        });
        today.set("order/" + number + "/notes").add("ring twice");
    }

    @Test
    void oneScan_bringsAllTransactions() {
        tellOld(today.digest());
        assertSame(ORDERS);
    }

    @Test
    void deltasSince_bringsAllTransactions_andThenTheNextOne() {
        today.deltasSince(VersionVector.empty()).forEach(old::receive);
        assertSame(ORDERS);
        order(ORDERS);
        List<byte[]> replayed = today.deltasSince(VersionVector.parse(old.version()));
        assertEquals(1, replayed.size());
        replayed.forEach(old::receive);
        assertSame(ORDERS + 1);
    }

    private void tellOld(byte[] message) {
        old.receive(message).forEach(request -> today.receive(request).replies().forEachRemaining(this::tellOld));
    }

    private void assertSame(int orders) {
        assertEquals(today.version().toText(), old.version());
        assertEquals(String.valueOf(-orders), old.counter("stock"));
        assertEquals("{customer=ann}", old.map("order/99"));
        assertEquals(List.of(), old.receive(Conversation.steady(today::digest)), "the fingerprints are equal");
    }
}
