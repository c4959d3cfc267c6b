// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.presence;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Shares the presence in one space between the servers that have clients there. Not thread-safe.
 *
 * <p>A server greets the others when its first client enters, and they answer with the states of theirs. Signals may get lost, so each server
 * repeats its states every 15 seconds, and removes those that it has not heard for a while. Changes are sent only while another server is known
 * to listen.
 *
 * @param <S> the state of one client
 */
public final class PresenceExchange<S> {

    /** How often a server repeats the states of its clients. */
    public static final Duration REPEAT_INTERVAL = Duration.ofSeconds(15);

    /**
     * What differs between clients and editors: their states, and the signals that carry them.
     *
     * @param <S> the state of one client
     */
    public interface Protocol<S> {

        /** Sends states to the other servers, without blocking. A greeting asks them for theirs. */
        void signal(boolean isGreeting, Map<Long, S> states);

        /** Returns whether a state says that its client has left. */
        boolean isGone(S state);

        /** Returns the state of a client after it has left. */
        S gone(S last);

        /** Returns whether the sender of a state may speak for the client that had another state before. */
        default boolean mayReplace(S state, S before) {
            return true;
        }

        /** Returns whether a state from another server shows that a client of this one has moved there. */
        default boolean hasMoved(S remote, S local) {
            return false;
        }
    }

    private record Heard<S>(S state, long at) {}

    private final Protocol<S> protocol;
    private final LongSupplier nanoTime;
    private final long timeoutNanos;
    private final Map<Long, S> local = new HashMap<>();
    private final Map<Long, Heard<S>> remote = new HashMap<>();
    private final PendingStates<S> pending;

    /* From this time on, no other server is known to listen. */
    private long aloneFrom;
    private long nextRepeat;

    /**
     * Creates an instance, which sends nothing until it {@linkplain #greet greets}.
     *
     * @param pause the least time between two signals with changes
     * @param timeout after how much silence the clients of another server are removed
     */
    public PresenceExchange(Protocol<S> protocol, Duration pause, Duration timeout, LongSupplier nanoTime) {
        this.protocol = protocol;
        this.nanoTime = nanoTime;
        timeoutNanos = timeout.toNanos();
        aloneFrom = nanoTime.getAsLong();
        nextRepeat = aloneFrom + REPEAT_INTERVAL.toNanos();
        pending = new PendingStates<>(pause, aloneFrom);
    }

    /** Asks the other servers for their clients. Call it once their answers can be {@linkplain #receive received}. */
    public void greet() {
        protocol.signal(true, local);
    }

    /** Takes a signal of another server, and returns those of its states that are accepted. */
    public Map<Long, S> receive(boolean isGreeting, Map<Long, S> states) {
        long now = nanoTime.getAsLong();
        boolean wasAlone = isAlone(now);
        aloneFrom = now + timeoutNanos;
        Map<Long, S> accepted = new HashMap<>(states);
        accepted.entrySet().removeIf(each -> isForged(each.getKey(), each.getValue()));
        accepted.forEach((client, state) -> {
            if (protocol.isGone(state)) {
                remote.remove(client);
            } else {
                remote.put(client, new Heard<>(state, now));
                local.computeIfPresent(client, (same, own) -> protocol.hasMoved(state, own) ? null : own);
            }
        });
        if (isGreeting || wasAlone) {
            protocol.signal(false, local);
        }
        return accepted;
    }

    /* The other server may have passed a state on before it knew to whom the client belongs. */
    private boolean isForged(long client, S state) {
        Heard<S> heard = remote.get(client);
        S before = local.getOrDefault(client, heard == null ? null : heard.state);
        return before != null && !protocol.mayReplace(state, before);
    }

    /** Takes new states of this server's clients, and sends them at once or with a later {@link #tick}. */
    public void publish(Map<Long, S> changed) {
        changed.forEach((client, state) -> {
            remote.remove(client);
            local.compute(client, (same, before) -> protocol.isGone(state) ? null : state);
        });
        long now = nanoTime.getAsLong();
        if (!isAlone(now)) {
            pending.addAll(changed);
            signalChanges(pending.takeDue(now));
        }
    }

    /** Sends what is due, and returns the last states of the clients whose servers have gone silent. */
    public Map<Long, S> tick() {
        long now = nanoTime.getAsLong();
        signalChanges(pending.takeDue(now));
        if (now - nextRepeat >= 0) {
            nextRepeat = now + REPEAT_INTERVAL.toNanos();
            protocol.signal(isAlone(now), local);
        }
        if (remote.isEmpty()) {
            return Map.of();
        }
        Map<Long, S> gone = new HashMap<>();
        remote.forEach((client, heard) -> {
            if (now - heard.at >= timeoutNanos) {
                gone.put(client, protocol.gone(heard.state));
            }
        });
        remote.keySet().removeAll(gone.keySet());
        return gone;
    }

    /** Sends the pending states at once. */
    public void flush() {
        signalChanges(pending.takeAll());
    }

    private void signalChanges(Map<Long, S> changed) {
        if (!changed.isEmpty()) {
            protocol.signal(false, changed);
        }
    }

    private boolean isAlone(long now) {
        return now - aloneFrom >= 0;
    }
}
