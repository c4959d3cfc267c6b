// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.HashMap;
import java.util.Map;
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
 * <p>A signal is its kind, then an awareness update or, for a stateless message, a string.
 */
final class SignalledPresence {

    /** The sender has the document open. If it knows of no other process, it asks them to answer. */
    static final int HELLO = 0;

    static final int STATES = 1;
    static final int STATELESS = 2;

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

    /** Takes a signal of another process. */
    void take(int kind, ByteInput in) {
        Map<Long, ClientState> states = Messages.statesOf(in);
        synchronized (this) {
            long now = nanoTime.getAsLong();
            boolean wasAlone = now - aloneFrom >= 0;
            aloneFrom = now + LEASE_NANOS;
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

    /* Many states take several signals. One that is too large by itself stays at this process. */
    private void signal(int kind, Map<Long, ClientState> states) {
        byte[] data = new ByteOutput().octet(kind).raw(Messages.states(states)).toBytes();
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
