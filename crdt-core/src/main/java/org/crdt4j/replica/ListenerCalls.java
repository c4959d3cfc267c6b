// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Controls which threads call the listeners of a replica, and shows whether they keep up. Thread-safe.
 *
 * <ul>
 * <li>A local change: the thread that makes it, before the mutator returns. If listeners of earlier changes are still running and do not return
 * quickly, the mutator does not wait, and the node's thread or the JDK's common pool makes the call.
 * <li>A change from a peer: the thread that calls {@link Replica#receive}. A GossipNode uses a separate thread, so that no listener blocks the network.
 *   <li>With a {@link ReplicaBuilder#listenerExecutor}: that executor, for all changes.
 * </ul>
 *
 * <p>Listeners are called one at a time, in the order of the changes. They may read and change objects, and should return quickly. If they do not keep up, the
 * changes of an object are merged into one, from the state that they last received to the current one; see docs/listeners.md.
 */
public final class ListenerCalls {

    private final BooleanSupplier isDurable;
    private final LongSupplier ticker;
    private final Executor spare;
    private final @Nullable Executor all;
    private final AtomicReference<@Nullable Executor> network = new AtomicReference<>();

    /* one queue for each push sink, so that a slow sink does not block the others; then one for all listeners */
    private final List<CallbackQueue> queues = new CopyOnWriteArrayList<>();
    private volatile @Nullable ListenerQueue ofListeners;
    final AtomicLong merged = new AtomicLong();
    final AtomicLong dropped = new AtomicLong();
    final AtomicLong failures = new AtomicLong();

    ListenerCalls(BooleanSupplier isDurable, LongSupplier ticker, Executor spare, @Nullable Executor all) {
        this.isDurable = isDurable;
        this.ticker = ticker;
        this.spare = spare;
        this.all = all;
    }

    /**
     * Sets an executor that calls the listeners for changes from peers, for code that calls {@link Replica#receive} on a network thread. A
     * GossipNode does this itself. Has no effect if the replica has a {@link ReplicaBuilder#listenerExecutor}.
     *
     * @param executor makes the calls; it gets one task at a time
     * @return ends it
     */
    public Subscription forPeersBy(Executor executor) {
        Objects.requireNonNull(executor, "executor");
        Executor added = task -> {
            try {
                executor.execute(task);
            } catch (RejectedExecutionException closed) {
                spare.execute(task);
            }
        };
        network.set(added);
        return () -> network.compareAndSet(added, null);
    }

    /**
     * Returns the number of queued calls of listeners and push sinks. If it stays high, a listener is slow or blocked.
     *
     * @return the current number
     */
    public int waiting() {
        return queues.stream().mapToInt(CallbackQueue::size).sum();
    }

    /**
     * Returns how often the changes of an object were merged because its listeners did not keep up.
     *
     * @return the number since the replica was opened
     */
    public long merged() {
        return merged.get();
    }

    /**
     * Returns the number of pushes and alarms that were dropped because a sink did not keep up. Peers get these changes by anti-entropy.
     *
     * @return the number since the replica was opened
     */
    public long dropped() {
        return dropped.get();
    }

    /**
     * Waits until the push sinks have received all earlier changes, which another thread may be delivering. Call it before closing a sink.
     *
     * @param timeout how long to wait
     * @return whether they have
     * @throws InterruptedException if the thread was interrupted
     */
    public boolean awaitPushes(Duration timeout) throws InterruptedException {
        long end = ticker.getAsLong() + TimeUnit.NANOSECONDS.convert(timeout);
        for (CallbackQueue callbacks : queues) {
            if (callbacks != ofListeners && !callbacks.awaitCalls(Math.max(1, end - ticker.getAsLong()))) {
                return false;
            }
        }
        return true;
    }

    /** Waits until the listeners have received all earlier changes, or until the timeout. */
    void awaitListeners(Duration timeout) {
        CallbackQueue callbacks = ofListeners;
        try {
            boolean unused = callbacks == null || callbacks.awaitCalls(TimeUnit.NANOSECONDS.convert(timeout));
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits a few seconds for the calls that writers have left to the common pool, whose threads would not keep the JVM alive. */
    void awaitLeftCalls() {
        ListenerQueue callbacks = ofListeners;
        if (callbacks != null && callbacks.hasLeftCalls()) {
            awaitListeners(Duration.ofSeconds(5));
        }
    }

    CallbackQueue forListeners(ListenerQueue.Merged rest) {
        ListenerQueue callbacks = new ListenerQueue(isDurable, new ForListeners(), rest);
        ofListeners = callbacks;
        queues.add(callbacks);
        return callbacks;
    }

    CallbackQueue forSink() {
        CallbackQueue callbacks = new SinkQueue(isDurable, ticker, spare, () -> network.get() != null);
        queues.add(0, callbacks);
        return callbacks;
    }

    void remove(CallbackQueue callbacks) {
        queues.remove(callbacks);
    }

    /** Returns the queues that got new calls since the previous call. Callers hold the replica's lock. */
    List<CallbackQueue> withNewCalls() {
        List<CallbackQueue> found = List.of();
        for (CallbackQueue callbacks : queues) {
            if (!callbacks.takeNewCalls()) {
                continue;
            }
            if (found.isEmpty()) {
                found = callbacks.alone;
            } else {
                found = new ArrayList<>(found);
                found.add(callbacks);
            }
        }
        return found;
    }

    private final class ForListeners implements ListenerQueue.Executors {

        @Override
        public @Nullable Executor instead(boolean fromPeer) {
            return all != null || !fromPeer ? all : network.get();
        }

        @Override
        public @Nullable Executor given() {
            return all != null ? all : network.get();
        }

        @Override
        public Executor spare() {
            return spare;
        }
    }
}
