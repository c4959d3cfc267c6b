// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.message.Message;
import org.junit.jupiter.api.Test;

/** A catch-up goes on where a broken link has left it. */
final class BrokenCatchUpTest {

    private static final int ORDERS = 600;

    /* A link carries about a fifth of the orders. */
    private static final int ROWS_OF_A_LINK = 250;
    private static final int ENOUGH_LINKS = 7;

    private final Replica shop = builder("shop").open();
    private int rowsLeft;

    private static ReplicaBuilder builder(String name) {
        return Replica.builder(name).time(() -> Instant.EPOCH).ticker(() -> 0).batchLimits(new BatchLimits(200, 8, 8));
    }

    /* The latest events of the objects are not consecutive, and each order has two writers. */
    private void takeOrders() {
        Replica store = builder("store").open();
        for (int order = 0; order < ORDERS; order++) {
            String name = "order/" + order;
            shop.update(tx -> {
                tx.set(name).add("tea");
                tx.counter("paid for " + name).increment();
            });
            shop.set(name).add("milk");
            store.set("order/" + (ORDERS - 1 - order)).add("bag");
        }
        Talk.among(shop, store);
    }

    private void connect(Replica sender, Replica peer, int rows) {
        rowsLeft = rows;
        deliver(sender.digest(), sender, peer);
    }

    private void deliver(byte[] bytes, Replica from, Replica to) {
        Message message = Talk.decode(bytes);
        if (message instanceof Message.Rows rows) {
            rowsLeft -= rows.rows().size();
        } else if (message instanceof Message.RangeRows range) {
            rowsLeft -= range.rows().size();
        }
        Iterator<byte[]> replies = to.receive(bytes).replies();
        while (rowsLeft > 0 && replies.hasNext()) {
            deliver(replies.next(), to, from);
        }
    }

    private void assertCaughtUp(Replica peer) {
        assertEquals(shop.version(), peer.version());
        assertEquals(RandomEdits.values(shop), RandomEdits.values(peer));
        Invariants.check(peer);
    }

    @Test
    void catchUp_ends_whileTheSenderGoesOnWriting() {
        takeOrders();
        Replica peer = builder("peer").open();
        for (int link = 0; link < ENOUGH_LINKS; link++) {
            shop.set("order/" + link).remove("tea");
            connect(shop, peer, ROWS_OF_A_LINK);
        }
        assertCaughtUp(peer);
    }

    @Test
    void catchUp_goesOnWithAnotherSender_andAfterARestart() {
        takeOrders();
        Replica other = builder("other").open();
        Talk.among(shop, other);
        InMemoryStorage disk = new InMemoryStorage();
        for (int link = 0; link < ENOUGH_LINKS; link++) {
            try (Replica peer = builder("peer").storage(disk).open()) {
                connect(link % 2 == 0 ? shop : other, peer, ROWS_OF_A_LINK);
            }
        }
        assertCaughtUp(builder("peer").storage(disk).open());
    }

    @Test
    void catchUp_goesOnAfterManyRequestsThatWereLost() {
        takeOrders();
        Replica peer = builder("peer").open();
        for (int link = 0; link < ENOUGH_LINKS; link++) {
            connect(shop, peer, ROWS_OF_A_LINK);
            IntStream.range(0, 20).forEach(lost -> Talk.replies(peer, shop.digest()));
        }
        assertCaughtUp(peer);
    }

    @Test
    void listOfArrivedObjectsThatIsTooLong_givesWayToAScan() {
        takeOrders();
        Codec small =
                Codec.builder().limits(Limits.defaults().withMaxItems(200)).build();
        Replica peer = builder("peer").codec(small).open();
        for (int link = 0; link < ENOUGH_LINKS + 2; link++) {
            connect(shop, peer, ROWS_OF_A_LINK);
        }
        assertEquals(1, peer.stats().scansCompleted());
        assertCaughtUp(peer);
    }

    @Test
    void restOfAnAnswer_doesNotRaiseTheVersionOfAReplicaThatLacksItsBeginning() {
        IntStream.range(0, ORDERS).forEach(page -> shop.counter("page/" + page).increment());
        Replica peer = builder("peer").open();
        connect(shop, peer, ROWS_OF_A_LINK);
        List<byte[]> rest = Talk.replies(shop, Talk.replies(peer, shop.digest()).get(0));
        Replica successor = builder("peer").open();

        rest.forEach(successor::receive);
        rest.forEach(peer::receive);

        assertFalse(successor.version().covers(shop.version()));
        assertTrue(successor.names().size() <= ORDERS - ROWS_OF_A_LINK);
        assertCaughtUp(peer);
    }
}
