// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

/**
 * Wrote the two directories in {@code 0.8.0-events.zip}, with the jars of that release: {@code java -cp <released jars>:<test classes>:<kryo5,
 * hash4j> org.crdt4j.released.EventsProgram DIRECTORY}. Both have the same objects, with all six layouts of {@code org.crdt4j.events}. The
 * holder of the leases has them in a snapshot, and its peer in the journal. The classes and names describe recorded data, so never change them.
 */
final class EventsProgram {
    record Position(int north, int east) {}

    static final String HOLDER = "holder";
    static final String PEER = "peer";
    static final String TEA = "tea/green";
    static final Set<String> SERVICES = Set.of("bank", "fraud");

    /** The minute at which the recording ends. */
    static final int END = 121;

    private static final Lateness LATENESS = Lateness.of(Duration.ofHours(1));
    private static final Duration KEEP = Duration.ofDays(1);

    private final Path directory;
    private Instant now = at(END);

    EventsProgram(Path directory) {
        this.directory = directory;
    }

    static Instant at(int minute) {
        return Instant.parse("2020-01-01T00:00:00Z").plusSeconds(60L * minute);
    }

    void setMinute(int minute) {
        now = at(minute);
    }

    /** An unpacked directory is a copy, so it needs a later incarnation than 0. The leases name the replica without that. */
    Replica open(String name, int incarnation) {
        return AnyRelease.withId(Replica.builder(name), new ReplicaId(name.equals(HOLDER) ? 1 : 2, incarnation))
                .codec(Codec.builder().register(Position.class, 100).build())
                .time(() -> now)
                .ticker(() -> 0)
                .storage(DurableStorage.open(directory.resolve(name)))
                .open();
    }

    static LatestValues<Position> drivers(Replica replica) {
        return LatestValues.of(replica, "drivers", LATENESS, KEEP);
    }

    static Cases<Long> payments(Replica replica) {
        return Cases.of(replica, "payments", LATENESS, KEEP);
    }

    static Feed<String> news(Replica replica) {
        return Feed.of(replica, "news", LATENESS, KEEP);
    }

    static Stock stock(Replica replica) {
        return Stock.of(replica, "stock", LATENESS, KEEP);
    }

    public static void main(String[] arguments) {
        EventsProgram program = new EventsProgram(Path.of(arguments[0]));
        program.setMinute(-5_000);
        try (Replica holder = program.open(HOLDER, 0);
                Replica peer = program.open(PEER, 0)) {
            program.writeOldEvents(holder);
            writeDrivers(drivers(holder), drivers(peer));
            writePayments(payments(holder), payments(peer));
            writeNews(news(holder), news(peer));
            stock(peer).order(TEA, "unsettled", 40, at(110));
            stock(peer).cancel(TEA, "overtaken", at(115));
            exchange(holder, peer);

            /* The peer notices the due actions, and then waits for the lease. */
            for (int minute = END - 1; minute <= END; minute++) {
                program.setMinute(minute);
                payments(peer).upkeep((key, payment) -> {});
            }
            exchange(holder, peer);
            holder.checkpoint();
        }
    }

    /** Leaves a balance of 6 units, two oversold orders of which one has had its action, and a reply that has stopped waiting. */
    private void writeOldEvents(Replica replica) {
        Stock stock = stock(replica);
        stock.deliver(TEA, "first", 10, now);
        stock.order(TEA, "folded", 4, now);
        setMinute(10);
        stock.deliver(TEA, "second", 2, at(0));
        stock.order(TEA, "served", 5, at(1));
        stock.order(TEA, "returned", 2, at(2));
        stock.cancel(TEA, "returned", at(3));
        stock.order(TEA, "handled", 20, at(4));
        stock.order(TEA, "due/5%", 30, at(5));
        news(replica).reply("released", "lost", "Where is it?", at(0));
        setMinute(END - 1);
        news(replica).upkeep();
        stock.upkeep(now, (key, order) -> {
            if (!order.id().equals("handled")) {
                throw new IllegalStateException("this action has to stay due");
            }
        });
    }

    private static void writeDrivers(LatestValues<Position> here, LatestValues<Position> there) {
        here.put("moved", new Position(1, 1), at(100));
        here.put("moved", new Position(2, 2), at(101));
        here.remove("signed off", at(102));
        here.put("concurrent", new Position(3, 3), at(103));
        there.put("concurrent", new Position(4, 4), at(104));
        here.put("tied", new Position(5, 5), at(105));
        there.put("tied", new Position(6, 6), at(105));
    }

    private static void writePayments(Cases<Long> here, Cases<Long> there) {
        for (String id : new String[] {"handled", "revoked"}) {
            here.open(id, 10L, Set.of("bank"), at(100));
            here.confirm(id, "bank", at(101));
        }
        here.upkeep((key, payment) -> {});
        here.reject("revoked", "fraud", at(102));
        here.open("pending", 20L, SERVICES, at(103));
        here.confirm("pending", "bank", at(104));
        here.open("due/5%", 30L, SERVICES, at(105));
        here.confirm("due/5%", "bank", at(106));
        there.confirm("due/5%", "fraud", at(106));
        here.open("refused", 40L, SERVICES, at(107));
        there.reject("refused", "bank", at(108));
        there.confirm("overtaken", "bank", at(110));
    }

    private static void writeNews(Feed<String> here, Feed<String> there) {
        here.post("plain", "Hello", at(100));
        here.reply("answer", "plain", "Welcome", at(101));
        here.post("edited", "Draft", at(102));
        there.edit("edited", "Final", at(103));
        here.post("deleted", "Mistake", at(104));
        there.delete("deleted", at(105));
        there.reply("waiting", "overtaken", "Agreed", at(107));
        there.edit("overtaken", "Corrected", at(108));
    }

    static void exchange(Replica one, Replica other) {
        one.deltasSince(other.version()).forEach(other::receive);
        other.deltasSince(one.version()).forEach(one::receive);
    }
}
