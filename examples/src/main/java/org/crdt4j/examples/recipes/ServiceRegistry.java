// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Transaction;

/**
 * Lists the running instances of one service. Thread-safe.
 *
 * <p>If a new process could not see the old entry of its name, the later clock decides between the two. If the new
 * process ends first, the earlier address shows again for as long as it has a lease.
 */
public final class ServiceRegistry implements AutoCloseable {
    private static final String GONE = "";

    private record Entry(long start, String name, String address) {}

    private final Replica replica;
    private final InstantSource clock;
    private final String object;
    private final Duration lease;
    // Only updates use this map, and the replica runs them one at a time.
    private final Map<String, Entry> own = new HashMap<>();

    /** Opens the list of a service, without registering anything. */
    public ServiceRegistry(Replica replica, InstantSource clock, String service, Duration lease) {
        this.replica = replica;
        this.clock = clock;
        this.object = "services/" + service;
        this.lease = lease;
    }

    /** Registers an instance, which replaces earlier instances of that name. */
    public void register(String name, String address) {
        if (address.equals(GONE)) {
            throw new IllegalArgumentException("The address of " + name + " is empty.");
        }
        replica.update(tx -> {
            long latest = entries(tx).mapToLong(Entry::start).max().orElse(0);
            Entry entry = new Entry(Math.max(clock.millis(), latest + 1), name, address);
            write(tx, entry, address);
            Entry earlier = own.put(name, entry);
            if (earlier != null) {
                write(tx, earlier, GONE);
            }
        });
    }

    /** Renews the instances of this pod. Call it three times in each lease. */
    public void heartbeat() {
        replica.update(tx -> own.values().forEach(entry -> write(tx, entry, entry.address())));
    }

    /** Returns the address of each instance by its name. */
    public Map<String, String> instances() {
        return entries(replica)
                .filter(entry -> !entry.address().equals(GONE))
                .sorted(Comparator.comparingLong(Entry::start))
                .collect(Collectors.toMap(Entry::name, Entry::address, (older, newer) -> newer));
    }

    /** Deregisters the instances of this pod. The mark expires, so no tombstone stays. */
    @Override
    public void close() {
        replica.update(tx -> {
            own.values().forEach(entry -> write(tx, entry, GONE));
            own.clear();
        });
    }

    // Each registration has its own key, so an old process never overwrites its successor.
    private void write(Transaction tx, Entry entry, String address) {
        tx.expiringMap(object).put(entry.start() + "/" + entry.name(), address, lease);
    }

    private Stream<Entry> entries(ReplicaObjects objects) {
        return objects.<String, String>expiringMap(object).snapshot().entrySet().stream()
                .map(it -> {
                    String[] key = it.getKey().split("/", 2);
                    return new Entry(Long.parseLong(key[0]), key[1], it.getValue());
                });
    }
}
