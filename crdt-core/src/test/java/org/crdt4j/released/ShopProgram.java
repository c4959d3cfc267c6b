// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;

/** Calls only what 0.3.0 has released. */
public final class ShopProgram implements AnyShop {

    private final InMemoryStorage storage = new InMemoryStorage();
    private Replica replica = Replica.builder("closed").open();
    private long now;

    @Override
    public void open(int number, long millis, List<byte[]> stored) {
        now = millis;
        stored.stream().limit(1).forEach(storage::replaceBy);
        stored.stream().skip(1).forEach(storage::append);
        replica = AnyRelease.withId(Replica.builder("shop " + number), ReplicaId.of(number))
                .storage(storage)
                .time(() -> Instant.ofEpochMilli(now))
                .ticker(() -> now * 1_000_000)
                .timeToLive("cart/", Duration.ofDays(1))
                .open();
    }

    @Override
    public List<byte[]> stored() {
        return Stream.concat(storage.loadSnapshot().stream(), storage.loadRecords().stream())
                .toList();
    }

    @Override
    public void buy(String word, long amount) {
        replica.text("cart/note").append(word + " ");
        replica.counter("cart/total").increment(amount);
    }

    @Override
    public void expireAt(long millis) {
        now = millis;
        replica.expire();
    }

    @Override
    public List<byte[]> everything() {
        return replica.deltasSince(VersionVector.empty());
    }

    @Override
    public void receive(byte[] message) {
        replica.receive(message);
    }

    @Override
    public String cart() {
        return Stream.of(replica.text("cart/note").toString().split(" ", 0))
                        .sorted()
                        .toList() + " " + replica.counter("cart/total").value();
    }
}
