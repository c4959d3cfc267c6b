// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.crdt4j.spaces.Seats;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;

/**
 * Shares awareness between the processes that have a space open, by signals. Cursors are sent only while another process is known to listen,
 * so a document that is open at one process costs a signal every 15 seconds. Thread-safe.
 *
 * <p>A signal is its kind, then states with their senders or, for a stateless message, a string.
 */
final class SignalledPresence {

    /** The sender has the document open. If it knows of no other process, it asks them to answer. */
    static final int HELLO = 0;

    static final int STATES = 1;
    static final int STATELESS = 2;

    /** A browser has returned to the sender, and needs newer states. */
    static final int RENEW = 3;

    static final long BEAT_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long LEASE_NANOS = SharedPresence.LEASE.toNanos();

    private record Heard(ClientState state, long at) {}

    private final Consumer<byte[]> signals;
    private final LongSupplier nanoTime;
    private volatile Consumer<Map<Long, ClientState>> listener = states -> {};

    /* guarded by this */
    private final Map<Long, ClientState> own = new HashMap<>();
    private final Map<Long, ClientState> waiting = new HashMap<>();
    private final Map<Long, Heard> others = new HashMap<>();
    private long aloneFrom;
    private long nextWrite;
    private long nextBeat;

    /** @param signals sends a signal without blocking */
    SignalledPresence(Consumer<byte[]> signals, LongSupplier nanoTime) {
        this.signals = signals;
        this.nanoTime = nanoTime;
        aloneFrom = nanoTime.getAsLong();
        nextWrite = aloneFrom;
        nextBeat = aloneFrom + BEAT_NANOS;
    }

    void setListener(Consumer<Map<Long, ClientState>> newListener) {
        listener = newListener;
    }

    /** Asks the other processes for their users; call it when their answers can be {@linkplain #take taken}. */
    synchronized void greet() {
        signal(HELLO, own);
    }

    void askForRenewal() {
        signals.accept(new byte[] {RENEW});
    }

    /** Takes a signal of another process. */
    void take(int kind, ByteInput in) {
        Map<Long, ClientState> states = read(in);
        synchronized (this) {
            long now = nanoTime.getAsLong();
            boolean wasAlone = now - aloneFrom >= 0;
            aloneFrom = now + LEASE_NANOS;
            states.entrySet().removeIf(each -> isForged(each.getKey(), each.getValue()));
            states.forEach((client, state) -> {
                if (state.isGone()) {
                    others.remove(client);
                } else {
                    others.put(client, new Heard(state, now));
                    own.computeIfPresent(client, (same, mine) -> state.clock() > mine.clock() ? null : mine);
                }
            });
            if (kind == HELLO || wasAlone) {
                signal(STATES, own);
            }
        }
        listener.accept(states);
    }

    /* The other process may not have known yet whose client it is. */
    private boolean isForged(long client, ClientState state) {
        Heard heard = others.get(client);
        ClientState before = own.getOrDefault(client, heard == null ? null : heard.state);
        return before != null && !state.mayReplace(before);
    }

    synchronized void send(Map<Long, ClientState> news) {
        if (news.isEmpty()) {
            return;
        }
        news.forEach((client, state) -> {
            others.remove(client);
            own.compute(client, (same, before) -> state.isGone() ? null : state);
        });
        long now = nanoTime.getAsLong();
        if (now - aloneFrom < 0) {
            waiting.putAll(news);
            sendIfDue(now);
        }
    }

    private void sendIfDue(long now) {
        if (!waiting.isEmpty() && now - nextWrite >= 0) {
            nextWrite = now + SharedPresence.PAUSE_NANOS;
            finish();
        }
    }

    /** Sends what is due, and removes the users of processes that have gone silent. */
    void resume() {
        Map<Long, ClientState> gone;
        synchronized (this) {
            long now = nanoTime.getAsLong();
            sendIfDue(now);
            if (now - nextBeat < 0) {
                return;
            }
            nextBeat = now + BEAT_NANOS;
            signal(now - aloneFrom >= 0 ? HELLO : STATES, own);
            gone = new HashMap<>();
            others.forEach((client, heard) -> {
                if (now - heard.at >= LEASE_NANOS) {
                    gone.put(client, heard.state.gone());
                }
            });
            others.keySet().removeAll(gone.keySet());
        }
        listener.accept(gone);
    }

    /** Sends all deferred states immediately. */
    synchronized void finish() {
        if (!waiting.isEmpty()) {
            signal(STATES, waiting);
            waiting.clear();
        }
    }

    private static byte[] write(int kind, Map<Long, ClientState> states) {
        ByteOutput out = new ByteOutput().octet(kind).number(states.size());
        states.forEach((client, state) -> {
            ClientState.Sender sender = Objects.requireNonNull(state.sender());
            out.number(client).number(state.clock()).string(state.json());
            out.string(String.valueOf(sender.user())).octet(sender.isWriter() ? 1 : 0);
        });
        return out.toBytes();
    }

    private static Map<Long, ClientState> read(ByteInput in) {
        Map<Long, ClientState> states = new HashMap<>();
        for (int left = in.size(); left > 0; left--) {
            states.put(
                    in.number(),
                    new ClientState(in.number(), in.string(), new ClientState.Sender(in.string(), in.octet() == 1)));
        }
        return states;
    }

    /* Many states take several signals. One that is too large by itself stays at this process. */
    private void signal(int kind, Map<Long, ClientState> states) {
        byte[] data = write(kind, states);
        if (data.length <= Seats.MAX_SIGNAL_BYTES) {
            signals.accept(data);
        } else if (states.size() == 1) {
            signal(kind, Map.of());
        } else {
            Map<Long, ClientState> first = new HashMap<>();
            Map<Long, ClientState> second = new HashMap<>();
            states.forEach((client, state) -> (first.size() <= second.size() ? first : second).put(client, state));
            signal(kind, first);
            signal(STATES, second);
        }
    }
}
