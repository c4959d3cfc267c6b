// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.RegisterChange;
import org.crdt4j.replica.HandleInternals;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExpiringMap;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.presence.PendingStates;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;

/**
 * Shares the awareness states of browsers between the nodes that serve a document, in an expiring map. If a node fails, its users disappear
 * after the lease. Thread-safe.
 */
final class ReplicatedPresence {

    /** Browsers repeat their state every 15 seconds. */
    static final Duration LEASE = Duration.ofSeconds(40);

    /** A cursor moves with every keystroke; other nodes receive its position a few times per second. */
    static final Duration PAUSE = Duration.ofMillis(200);

    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final String PREFIX = "yjs-presence/";
    private static final Logger LOGGER = System.getLogger("org.crdt4j.yjs");

    private final Replica replica;
    private final String name;
    private final LongSupplier nanoTime;
    private final ReplicatedExpiringMap<Long, Map.Entry<Long, String>> states;

    private final RankedLock lock = new RankedLock(Rank.LEAF);

    @GuardedBy("lock")
    private final PendingStates<ClientState> pending;

    @GuardedBy("lock")
    private long nextExpiry;

    ReplicatedPresence(Replica replica, String document, LongSupplier nanoTime) {
        this.replica = replica;
        this.name = PREFIX + document;
        this.nanoTime = nanoTime;
        this.states = replica.expiringMap(name);
        this.nextExpiry = nanoTime.getAsLong();
        this.pending = new PendingStates<>(PAUSE, nextExpiry);
    }

    /** Registers a listener for the states of clients: first the present ones, then each change, including those of this node. */
    Subscription onChange(Consumer<Map<Long, ClientState>> listener) {
        return states.onChange(
                present -> {
                    Map<Long, ClientState> all = new HashMap<>();
                    present.forEach((client, state) -> all.put(client, ClientState.of(state)));
                    listener.accept(all);
                },
                change -> listener.accept(changed(change.change())));
    }

    private static Map<Long, ClientState> changed(MapChange<Long, RegisterChange<Map.Entry<Long, String>>> change) {
        Map<Long, ClientState> all = new HashMap<>();
        change.removed()
                .forEach((client, state) -> all.put(
                        client,
                        state.before()
                                .map(ClientState::of)
                                .orElse(ClientState.UNKNOWN)
                                .gone()));
        change.added().forEach((client, state) -> state.after().ifPresent(now -> all.put(client, ClientState.of(now))));
        change.updated()
                .forEach((client, state) -> state.after().ifPresent(now -> all.put(client, ClientState.of(now))));
        return all;
    }

    /** Sends the states of this node's clients to other nodes, immediately or a moment later with {@link #resume}. */
    void send(Map<Long, ClientState> news) {
        if (!news.isEmpty()) {
            lock.lock();
            try {
                pending.addAll(news);
            } finally {
                lock.unlock();
            }
            resume();
        }
    }

    /** Sends deferred states if they are due. */
    void resume() {
        Map<Long, ClientState> due;
        boolean expires;
        lock.lock();
        try {
            long now = nanoTime.getAsLong();
            due = pending.takeDue(now);
            expires = now - nextExpiry >= 0;
            if (expires) {
                nextExpiry = now + EXPIRY_NANOS;
            }
        } finally {
            lock.unlock();
        }
        write(due);
        if (expires) {
            whileOpen(states::expire);
        }
    }

    /* A node may close its replica before the last browser has left. Its users then expire at the other nodes. */
    private static void whileOpen(Runnable action) {
        try {
            ApplicationCode.run(action); // it may call the listeners of the replica
        } catch (IllegalStateException closed) {
            LOGGER.log(Level.DEBUG, "the presence of users is not sent to other nodes", closed);
        }
    }

    /** Sends all deferred states immediately. */
    void finish() {
        Map<Long, ClientState> due;
        lock.lock();
        try {
            due = pending.takeAll();
        } finally {
            lock.unlock();
        }
        write(due);
    }

    private void write(Map<Long, ClientState> due) {
        if (due.isEmpty()) {
            return;
        }
        whileOpen(() -> replica.update(objects -> {
            ReplicatedExpiringMap<Long, Map.Entry<Long, String>> map = objects.expiringMap(name);
            due.forEach((client, state) -> {
                if (state.isGone()) {
                    HandleInternals.withdraw(map, client); // a removal would leave a trace of every visit
                } else {
                    map.put(client, Map.entry(state.clock(), state.json()), LEASE);
                }
            });
        }));
    }
}
