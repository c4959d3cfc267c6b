// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.update;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.replica.Subscription;

/** Objects of a replica, used through retained handles. It calls only methods that the last release has too. */
public final class ReplicaUpdates implements Updates {

    private final List<ReplicatedCounter> counters = new ArrayList<>();
    private final List<ReplicatedSet<Integer>> sets = new ArrayList<>();
    private final List<ReplicatedMap<Integer, Object>> maps = new ArrayList<>();
    private final Replica peer = Replica.builder("peer").open();
    private Replica replica = Replica.builder("closed").open();
    private long pushedBytes;

    @Override
    public void open(int size, boolean isPushed) {
        replica = Replica.builder("here").open();
        for (int i = 0; i < size; i++) {
            ReplicatedCounter counter = replica.counter("counter/" + i);
            counter.increment();
            counters.add(counter);
            ReplicatedSet<Integer> set = replica.set("set/" + i);
            set.add(0);
            sets.add(set);
            ReplicatedMap<Integer, Object> map = replica.map("map/" + i);
            map.put(0, 0);
            maps.add(map);
        }
        if (isPushed) {
            replica.onPush(message -> pushedBytes += message.length);
        }
    }

    @Override
    public void increment(int counter) {
        counters.get(counter).increment();
    }

    @Override
    public void add(int set, int element) {
        sets.get(set).add(element);
    }

    @Override
    public void put(int map, int key, Object value) {
        maps.get(map).put(key, value);
    }

    @Override
    public byte[][] pushes(int count) {
        List<byte[]> pushes = new ArrayList<>(count);
        try (Subscription pushed = peer.onPush(pushes::add)) {
            for (int i = 0; i < count; i++) {
                peer.counter("counter/" + i % counters.size()).increment();
            }
        }
        return pushes.toArray(byte[][]::new);
    }

    @Override
    public void receive(byte[] push) {
        replica.receive(push);
    }
}
