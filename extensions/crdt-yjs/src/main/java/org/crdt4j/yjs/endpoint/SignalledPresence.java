// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.crdt4j.spaces.Seats;
import org.crdt4j.spaces.presence.PresenceExchange;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;

/**
 * Shares awareness between the processes that have a space open, through a {@link PresenceExchange}. Thread-safe.
 *
 * <p>A signal is its kind, then states with their senders or, for a stateless message, a string.
 */
final class SignalledPresence implements PresenceExchange.Protocol<ClientState> {

    /** The sender has the document open. If it knows of no other process, it asks them to answer. */
    static final int HELLO = 0;

    static final int STATES = 1;
    static final int STATELESS = 2;

    /** A browser has returned to the sender, and needs newer states. */
    static final int RENEW = 3;

    /**
     * The rights to documents may have changed. The signal has the prefix of the spaces, a name or, for all, an empty string, and the byte 1 if
     * the request is stored.
     */
    static final int ACCESS_CHANGED = 4;

    private final Consumer<byte[]> signals;
    private final RankedLock lock = new RankedLock(Rank.LEAF);

    @GuardedBy("lock")
    private final PresenceExchange<ClientState> exchange;

    private volatile Consumer<Map<Long, ClientState>> listener = states -> {};

    /** @param signals sends a signal without blocking */
    SignalledPresence(Consumer<byte[]> signals, LongSupplier nanoTime) {
        this.signals = signals;
        exchange = new PresenceExchange<>(this, ReplicatedPresence.PAUSE, ReplicatedPresence.LEASE, nanoTime);
    }

    void setListener(Consumer<Map<Long, ClientState>> newListener) {
        listener = newListener;
    }

    /** Asks the other processes for their users; call it when their answers can be {@linkplain #take taken}. */
    void greet() {
        lock.lock();
        try {
            exchange.greet();
        } finally {
            lock.unlock();
        }
    }

    void askForRenewal() {
        signals.accept(new byte[] {RENEW});
    }

    /** Takes a signal of another process. */
    void take(int kind, ByteInput in) {
        Map<Long, ClientState> states = read(in);
        lock.lock();
        try {
            states = exchange.receive(kind == HELLO, states);
        } finally {
            lock.unlock();
        }
        listener.accept(states);
    }

    void send(Map<Long, ClientState> news) {
        lock.lock();
        try {
            exchange.publish(news);
        } finally {
            lock.unlock();
        }
    }

    /** Sends what is due, and removes the users of processes that have gone silent. */
    void resume() {
        Map<Long, ClientState> gone;
        lock.lock();
        try {
            gone = exchange.tick();
        } finally {
            lock.unlock();
        }
        if (!gone.isEmpty()) {
            listener.accept(gone);
        }
    }

    /** Sends all deferred states immediately. */
    void finish() {
        lock.lock();
        try {
            exchange.flush();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean isGone(ClientState state) {
        return state.isGone();
    }

    @Override
    public ClientState gone(ClientState last) {
        return last.gone();
    }

    @Override
    public boolean mayReplace(ClientState state, ClientState before) {
        return state.mayReplace(before);
    }

    @Override
    public boolean hasMoved(ClientState remote, ClientState local) {
        return remote.clock() > local.clock();
    }

    private static byte[] write(int kind, Map<Long, ClientState> states) {
        ByteOutput out = new ByteOutput().octet(kind).number(states.size());
        states.forEach((client, state) -> {
            ClientState.Origin origin = Objects.requireNonNull(state.origin());
            out.number(client).number(state.clock()).string(state.json());
            out.string(String.valueOf(origin.user())).octet(origin.isWriter() ? 1 : 0);
        });
        return out.toBytes();
    }

    private static Map<Long, ClientState> read(ByteInput in) {
        Map<Long, ClientState> states = new HashMap<>();
        for (int left = in.size(); left > 0; left--) {
            states.put(
                    in.number(),
                    new ClientState(in.number(), in.string(), new ClientState.Origin(in.string(), in.octet() == 1)));
        }
        return states;
    }

    /* Many states take several signals. One that is too large by itself stays at this process. */
    @Override
    public void signal(boolean isGreeting, Map<Long, ClientState> states) {
        byte[] data = write(isGreeting ? HELLO : STATES, states);
        if (data.length <= Seats.MAX_SIGNAL_BYTES) {
            signals.accept(data);
        } else if (states.size() == 1) {
            signal(isGreeting, Map.of());
        } else {
            Map<Long, ClientState> first = new HashMap<>();
            Map<Long, ClientState> second = new HashMap<>();
            states.forEach((client, state) -> (first.size() <= second.size() ? first : second).put(client, state));
            signal(isGreeting, first);
            signal(false, second);
        }
    }
}
