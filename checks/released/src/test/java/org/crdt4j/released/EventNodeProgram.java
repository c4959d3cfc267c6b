// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

/** Runs with the classes of the last release, and with today's. */
public final class EventNodeProgram implements AnyEventNode {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Lateness LATENESS = Lateness.of(Duration.ofHours(3));
    private static final Duration KEEP = Duration.ofHours(8);

    private Replica replica;
    private GossipNode node;

    /* The replica has no ticker, like that of most tests that set the time. */
    @Override
    public void start(Path directory, String name, InstantSource clock, List<String> seeds) {
        replica = Replica.builder(name)
                .time(clock)
                .storage(DurableStorage.open(directory.resolve(name), Durability.PROCESS_CRASH))
                .open();
        node = GossipNode.builder(replica)
                .interval(Duration.ofMillis(50), Duration.ofMillis(200))
                .reconnect(Duration.ofMillis(10), Duration.ofMillis(100))
                .seeds(seeds)
                .start();
    }

    @Override
    public String address() {
        return node.address().toString();
    }

    private LatestValues<Integer> drivers() {
        return LatestValues.of(replica, "drivers", LATENESS, KEEP);
    }

    private Feed<Integer> feed() {
        return Feed.of(replica, "feed", LATENESS, KEEP);
    }

    private Cases<Integer> payments() {
        return Cases.of(replica, "payments", LATENESS, KEEP);
    }

    private Stock stock() {
        return Stock.of(replica, "stock", LATENESS, KEEP);
    }

    @Override
    public void record(String call, String id, String detail, int number, Instant time) {
        switch (call) {
            case "put" -> drivers().put(id, number, time);
            case "remove" -> drivers().remove(id, time);
            case "open" -> payments().open(id, number, List.of("bank"), time);
            case "confirm" -> payments().confirm(id, detail, time);
            case "reject" -> payments().reject(id, detail, time);
            case "post" -> feed().post(id, number, time);
            case "reply" -> feed().reply(id, detail, number, time);
            case "edit" -> feed().edit(id, number, time);
            case "erase" -> feed().delete(id, time);
            case "deliver" -> stock().deliver(detail, id, number, time);
            case "order" -> stock().order(detail, id, number, time);
            case "cancel" -> stock().cancel(detail, id, time);
            default -> throw new IllegalArgumentException(call);
        }
    }

    @Override
    public List<String> upkeep(Instant completeAsOf) {
        List<String> keys = new ArrayList<>();
        drivers().upkeep();
        feed().upkeep();
        payments().upkeep((key, payment) -> keys.add(key));
        stock().upkeep(completeAsOf, (key, order) -> keys.add(key));
        return keys;
    }

    @Override
    public Instant completeAsOf(List<String> names) {
        return node.completeAsOf(names, PATIENCE);
    }

    private long available(String article) {
        return stock().available(article);
    }

    @Override
    public List<String> shown(String article, List<String> ids) {
        List<String> lines = new ArrayList<>();
        new TreeMap<>(drivers().snapshot()).forEach((driver, reading) -> lines.add(driver + " " + reading));
        feed().newest(Integer.MAX_VALUE).forEach(post -> lines.add(post.toString()));
        lines.add(available(article) + " units");
        for (String id : ids) {
            payments().get(id).ifPresent(payment -> lines.add(payment.toString()));
            stock().get(article, id).ifPresent(order -> lines.add(order.toString()));
        }
        return lines;
    }

    @Override
    public String version() {
        return replica.version().toText();
    }

    @Override
    public boolean await(String version) throws InterruptedException {
        return replica.await(VersionVector.parse(version), PATIENCE);
    }

    @Override
    public void stop() {
        node.close();
        replica.close();
    }
}
