// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.junit.jupiter.api.Test;

/** When the listener of a page of an index is called, and with what. */
final class LivePageTest {

    private final Replica here = Replica.builder("here").open();
    private final ReplicatedTable<Integer, Ticket> tickets = Ticket.filled(here, 5);
    private final TableIndex<Integer, String, Ticket> index = tickets.index(Ticket::agent, Ticket.BY_RANK);
    private final List<List<Integer>> pages = new ArrayList<>();

    private Subscription watch(TableIndex<Integer, String, Ticket> watched, String agent) {
        return watched.onChange(agent, 3, page -> pages.add(page.ids()));
    }

    @Test
    void aPageComesAtFirst_andWheneverItsIdsOrItsRecordsDiffer() {
        Subscription subscription = watch(index, "ann");
        tickets.at(4).update(it -> it.ranked(9));
        tickets.at(7).create(new Ticket(7, "bob", 0, Set.of()));
        here.document("ticket/0").update(it -> it.at("agent").assign("ann"));
        assertEquals(List.of(List.of(0, 1, 2)), pages);

        tickets.at(1).update(it -> new Ticket(1, "ann", 1, Set.of("urgent")));
        tickets.at(0).delete();
        tickets.at(4).update(it -> it.ranked(-1));
        subscription.close();
        subscription.close();
        tickets.at(1).delete();
        assertEquals(List.of(List.of(0, 1, 2), List.of(0, 1, 2), List.of(1, 2, 3), List.of(4, 1, 2)), pages);
    }

    @Test
    void aKeyWithoutRecords_hasAnEmptyPage() {
        watch(index, "bob");
        tickets.at(2).update(it -> it.to("bob"));
        tickets.at(2).delete();
        assertEquals(List.of(List.of(), List.of(2), List.of()), pages);
    }

    @Test
    void aTransactionGivesOnePage_afterItsCommit_andARollbackNone() {
        watch(index, "ann");
        assertThrows(
                CancellationException.class,
                () -> here.update(tx -> {
                    tickets.within(tx).at(0).delete();
                    assertEquals(4, index.get("ann").size());
                    throw new CancellationException();
                }));
        here.update(tx -> {
            tickets.within(tx).at(1).delete();
            tickets.within(tx).at(2).delete();
            assertEquals(3, index.get("ann").size());
            assertEquals(1, pages.size());
        });
        assertEquals(List.of(List.of(0, 1, 2), List.of(0, 3, 4)), pages);
    }

    @Test
    void aSlowListener_missesPages_butNotTheLast() {
        Queue<Runnable> calls = new ArrayDeque<>();
        Replica slow = Replica.builder("slow").listenerExecutor(calls::add).open();
        watch(index.within(slow), "ann");
        calls.remove().run();
        for (int id = 0; id < 3; id++) {
            tickets.at(id).delete();
            here.deltasSince(slow.version()).forEach(slow::receive);
        }
        calls.remove().run();
        assertEquals(List.of(), List.copyOf(calls));
        assertEquals(List.of(List.of(), List.of(3, 4)), pages);
    }

    @Test
    void aListenerMayWrite_subscribe_andThrow() {
        index.onChange("ann", 1, page -> {
            if (page.getFirst().id() == 1) {
                tickets.at(1).delete();
                watch(index, "ann");
            }
            throw new IllegalStateException("a mistake of the listener");
        });
        tickets.at(0).delete();
        assertEquals(List.of(List.of(2, 3, 4)), pages);
        assertEquals(3, here.stats().listenerFailures());
    }

    @Test
    void aRecordThatCannotBeIndexed_leavesItsPage_andReturns() {
        watch(tickets.index(it -> it.agent().strip()), "ann");
        tickets.at(0).update(it -> it.to(null));
        tickets.at(0).update(it -> it.to("ann"));
        assertEquals(List.of(List.of(0, 1, 2), List.of(1, 2, 3), List.of(0, 1, 2)), pages);
    }

    @Test
    void mistakes_areRefused() {
        assertThrows(IllegalArgumentException.class, () -> index.onChange("ann", 0, _ -> {}));
        assertThrows(NullPointerException.class, () -> watch(index, null));
        assertThrows(IllegalStateException.class, () -> here.update(tx -> watch(index.within(tx), "ann")));
        assertThrows(IllegalStateException.class, () -> here.update(_ -> watch(index, "ann")));
        tickets.at(0).delete();
        assertEquals(List.of(), pages);
    }

    /** Counts the records that a crash would lose. */
    private static final class Disk implements Storage {
        int unforced;

        @Override
        public Optional<byte[]> loadSnapshot() {
            return Optional.empty();
        }

        @Override
        public List<byte[]> loadRecords() {
            return List.of();
        }

        @Override
        public void append(byte[] record) {
            unforced++;
        }

        @Override
        public void force() {
            unforced = 0;
        }

        @Override
        public void replaceBy(byte[] snapshot) {}

        @Override
        public void close() {}
    }

    @Test
    void aPageIsShown_onlyOnceItIsDurable() {
        Disk disk = new Disk();
        Replica durable = Replica.builder("durable").storage(disk).open();
        List<Integer> unforced = new ArrayList<>();
        index.within(durable).onChange("ann", 3, _ -> unforced.add(disk.unforced));
        Ticket.filled(durable, 2);
        assertEquals(List.of(0, 0, 0), unforced);
    }

    sealed interface Delivery {
        record Parcel(String receiver) implements Delivery {}
    }

    sealed interface NextDelivery {
        @SuppressWarnings("SameNameButDifferent") // two versions of a class have the same name
        record Parcel(String addressee) implements NextDelivery {}
    }

    record Order(Delivery delivery) {}

    record NextOrder(NextDelivery delivery) {}

    @Test
    void aRecordAppears_whenTheDescriptionOfItsClassArrives() {
        ClassHistory history = ClassHistory.start("receiver").renamed("receiver", "addressee");
        Replica next = Replica.builder("next")
                .codec(Codec.builder()
                        .register(NextDelivery.Parcel.class, 100, history)
                        .build())
                .open();
        next.table("order", Integer.class, NextOrder.class).at(1).create(new NextOrder(new NextDelivery.Parcel("Ann")));
        var orders = here.table("order", Integer.class, Order.class).index(_ -> true);
        orders.onChange(true, 3, page -> pages.add(page.ids()));
        next.parts().uncheckedDeltasSince(here.version()).forEach(here::receive);
        assertEquals(List.of(1), orders.unreadable());

        here.receive(next.parts().capabilities());
        assertEquals(List.of(List.of(), List.of(1)), pages);
        assertEquals(List.of(new Order(new Delivery.Parcel("Ann"))), orders.get(true));
    }
}
