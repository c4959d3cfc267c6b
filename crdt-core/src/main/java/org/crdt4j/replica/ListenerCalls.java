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
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Which threads call the listeners of a replica, and whether they keep up. Thread-safe.
 *
 * <ul>
 *   <li>A change that is made here: the thread that makes it, before the mutator returns. If another thread is calling listeners at that moment, the mutator does not wait for it.
 *   <li>A change of a peer: the thread that calls {@link Replica#receive}. A GossipNode has a thread of its own for it, so no listener holds up the network.
 *   <li>With a {@link ReplicaBuilder#listenerExecutor}: that executor, for all changes.
 * </ul>
 *
 * <p>Listeners are called one at a time, in the order of the changes. They may read and change objects, and should return soon. If they do not keep up, the changes of an object
 * are merged into one, which leads from what its listeners were told last to what is there; the page docs/listeners.md has the details.
 */
public final class ListenerCalls {

    private final BooleanSupplier isKept;
    private final LongSupplier ticker;
    private final Consumer<Runnable> spare;
    private final @Nullable Consumer<Runnable> all;
    private final AtomicReference<@Nullable Consumer<Runnable>> network = new AtomicReference<>();

    /* each push sink has one of its own, so that a slow one does not hold up the others; then that of all listeners */
    private final List<CallbackQueue> queues = new CopyOnWriteArrayList<>();
    private volatile @Nullable CallbackQueue ofListeners;
    final AtomicLong merged = new AtomicLong();
    final AtomicLong dropped = new AtomicLong();

    ListenerCalls(BooleanSupplier isKept, LongSupplier ticker, Executor spare, @Nullable Executor all) {
        this.isKept = isKept;
        this.ticker = ticker;
        this.spare = spare::execute;
        this.all = all == null ? null : all::execute;
    }

    /**
     * Has an executor call the listeners of changes that come from peers, for code that calls {@link Replica#receive} on a thread of the
     * network. A GossipNode does this by itself. Nothing changes if the replica has a {@link ReplicaBuilder#listenerExecutor}.
     *
     * @param executor makes the calls; it has one task at a time
     * @return ends it
     */
    public Subscription forPeersBy(Executor executor) {
        Objects.requireNonNull(executor, "executor");
        Consumer<Runnable> added = task -> {
            try {
                executor.execute(task);
            } catch (RejectedExecutionException closed) {
                spare.accept(task);
            }
        };
        network.set(added);
        return () -> network.compareAndSet(added, null);
    }

    /**
     * How many calls of listeners and push sinks have to be made. A number that stays high says that a listener is slow, or does not return.
     *
     * @return the calls that wait now
     */
    public int waiting() {
        return queues.stream().mapToInt(CallbackQueue::size).sum();
    }

    /**
     * How often the changes of an object were merged into one, since its listeners did not keep up.
     *
     * @return the number since the replica was opened
     */
    public long merged() {
        return merged.get();
    }

    /**
     * How many pushes, or alarms, were not given to a sink that did not keep up. Peers get these changes when they compare.
     *
     * @return the number since the replica was opened
     */
    public long dropped() {
        return dropped.get();
    }

    /**
     * Waits until the push sinks have got all changes that were made before, for one that is about to be closed. Another thread may be at
     * it.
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

    /** Waits until the listeners have been told of all changes that were made before, or a while. */
    void awaitListeners(Duration timeout) {
        CallbackQueue callbacks = ofListeners;
        try {
            boolean unused = callbacks == null || callbacks.awaitCalls(TimeUnit.NANOSECONDS.convert(timeout));
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
    }

    CallbackQueue forListeners(CallbackQueue.Merged rest) {
        CallbackQueue callbacks = new CallbackQueue(isKept, ticker, new ForListeners(), rest);
        ofListeners = callbacks;
        queues.add(callbacks);
        return callbacks;
    }

    CallbackQueue forSink() {
        CallbackQueue callbacks = new CallbackQueue(isKept, ticker, new ForSinks(), CallbackQueue.Merged.NOTHING);
        queues.add(0, callbacks);
        return callbacks;
    }

    void remove(CallbackQueue callbacks) {
        queues.remove(callbacks);
    }

    /** Those to which something was added since this was asked last. Callers hold the replica's lock. */
    List<CallbackQueue> news() {
        List<CallbackQueue> news = List.of();
        for (CallbackQueue callbacks : queues) {
            if (!callbacks.takeNews()) {
                continue;
            }
            if (news.isEmpty()) {
                news = callbacks.alone;
            } else {
                news = new ArrayList<>(news);
                news.add(callbacks);
            }
        }
        return news;
    }

    private final class ForListeners implements CallbackQueue.Callers {

        @Override
        public @Nullable Consumer<Runnable> instead(boolean fromPeer) {
            return all != null || !fromPeer ? all : network.get();
        }

        @Override
        public @Nullable Consumer<Runnable> next() {
            return all != null ? all : network.get();
        }

        @Override
        public Consumer<Runnable> spare() {
            return spare;
        }
    }

    /* a push must not wait for listeners, nor the network for a sink */
    private final class ForSinks implements CallbackQueue.Callers {

        @Override
        public @Nullable Consumer<Runnable> instead(boolean fromPeer) {
            return fromPeer && network.get() != null ? spare : null;
        }

        @Override
        public @Nullable Consumer<Runnable> next() {
            return null;
        }

        @Override
        public Consumer<Runnable> spare() {
            return spare;
        }
    }
}
