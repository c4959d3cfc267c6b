// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.EventsProgram.END;
import static org.crdt4j.released.EventsProgram.HOLDER;
import static org.crdt4j.released.EventsProgram.PEER;
import static org.crdt4j.released.EventsProgram.TEA;
import static org.crdt4j.released.EventsProgram.at;
import static org.crdt4j.released.EventsProgram.exchange;
import static org.crdt4j.released.EventsProgram.payments;
import static org.crdt4j.released.EventsProgram.stock;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the layouts 7 to 9 of {@code org.crdt4j.events}: refunds, adjustments and shipments. {@link #main} wrote them with the jars of 0.9.0,
 * into the snapshot of one replica and the journal of another; never change the files.
 */
final class StoredRefundsAndShipmentsTest {
    private EventsProgram program;

    public static void main(String[] arguments) {
        EventsProgram program = new EventsProgram(Path.of(arguments[0]));
        program.setMinute(10);
        try (Replica holder = program.open(HOLDER, 0);
                Replica peer = program.open(PEER, 0)) {
            Stock stock = stock(holder)
                    .withShipments((key, order) -> failIf(order.id().equals("due")));
            stock.deliver(TEA, "first", 20, at(0));
            stock.adjust(TEA, "broken", -3, at(1));
            stock.adjust(TEA, "found", 1, at(2));
            stock.order(TEA, "shipped", 5, at(3));
            stock.order(TEA, "due", 6, at(4));

            Cases<Long> payments = payments(holder)
                    .withRefunds((key, refund) -> failIf(refund.service().equals("voucher")));
            payments.open("refused", 40L, Set.of("bank", "voucher", "points", "fraud"), at(5));
            payments.confirm("refused", "bank", at(6));
            payments.confirm("refused", "voucher", at(6));
            payments.reject("refused", "fraud", at(7));

            program.setMinute(END);
            stock.upkeep(at(END), (key, order) -> {});
            payments.upkeep((key, payment) -> {});
            exchange(holder, peer);
            holder.checkpoint();
        }
    }

    private static void failIf(boolean staysDue) {
        if (staysDue) {
            throw new IllegalStateException("this action has to stay due");
        }
    }

    @BeforeEach
    void unpack(@TempDir Path directory) throws IOException {
        Recordings.unzip("0.9.0-events.zip", directory);
        program = new EventsProgram(directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {HOLDER, PEER})
    void objects_haveTheirValues_alsoAfterANewSnapshot(String name) {
        for (int opened = 1; opened <= 2; opened++) {
            try (Replica replica = program.open(name, 1)) {
                assertEquals(Arrival.REPEATED, stock(replica).adjust(TEA, "broken", -3, at(1)));
                assertEquals(7, stock(replica).available(TEA));
                assertEquals(
                        Set.of("fraud"),
                        payments(replica).get("refused").orElseThrow().rejectedBy());
                replica.checkpoint();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {HOLDER, PEER})
    void onlyTheDueActionsRun_underTheirKeys(String name) {
        List<String> keys = new ArrayList<>();
        try (Replica replica = program.open(name, 1)) {
            Stock stock = stock(replica).withShipments((key, order) -> keys.add(key));
            Cases<Long> payments = payments(replica).withRefunds((key, refund) -> keys.add(key));
            payments.confirm("refused", "points", at(END));
            // The peer has to wait for the lease.
            for (int minute = END; minute < END + 10; minute++) {
                program.setMinute(minute);
                stock.upkeep(at(minute), (key, order) -> keys.add(key));
                payments.upkeep((key, payment) -> keys.add(key));
            }
        }
        assertEquals(
                List.of(
                        "payments/refused/refund/points",
                        "payments/refused/refund/voucher",
                        "stock/tea%2Fgreen/due/served"),
                keys.stream().sorted().toList());
    }
}
