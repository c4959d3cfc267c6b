// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.crdt4j.replica.listen.Callbacks;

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
 * changes of an object are merged into one, from the state that they last received to the current one; see docs/guide/listeners.md.
 *
 * <p>A writer does not run the listeners of another thread's change. Without a node, it waits for its turn for at most 200 ms, or 30 ms
 * if the running listener is blocked. Then it leaves its calls to the common pool, and closing the replica waits up to 5 s for them. Only
 * if that pool has no free thread for 200 ms does a writer make them.
 *
 * <p>Closing a node or spaces waits a few seconds for calls that are still queued, unless a listener of a space closes them. A listener that blocks
 * can delay {@code onLost} for its own space. A slow listener of the status of a client, or of presence, delays only its own next call.
 */
public final class ListenerCalls {

    private final Callbacks calls;

    ListenerCalls(Callbacks calls) {
        this.calls = calls;
    }

    /**
     * Sets an executor that calls the listeners for changes from peers, for code that calls {@link Replica#receive} on a network thread. A
     * GossipNode does this itself. Has no effect if the replica has a {@link ReplicaBuilder#listenerExecutor}.
     *
     * @param executor makes the calls; it gets one task at a time
     */
    public Subscription forPeersBy(Executor executor) {
        return calls.forPeersBy(Objects.requireNonNull(executor, "executor"));
    }

    /** Returns the number of queued calls of listeners and push sinks. If it stays high, a listener is slow or blocked. */
    public int waiting() {
        return calls.waiting();
    }

    /**
     * Returns how often the changes of an object were merged because its listeners did not keep up.
     *
     * @return the number since the replica was opened
     */
    public long merged() {
        return calls.merged();
    }

    /**
     * Returns the number of pushes and alarms that were dropped because a sink did not keep up. Peers get these changes by anti-entropy.
     *
     * @return the number since the replica was opened
     */
    public long dropped() {
        return calls.dropped();
    }

    /**
     * Waits until the push sinks have received all earlier changes, which another thread may be delivering. Call it before closing a sink.
     *
     * @param timeout how long to wait
     * @return whether they have
     * @throws InterruptedException if the thread was interrupted
     */
    public boolean awaitPushes(Duration timeout) throws InterruptedException {
        return calls.awaitPushes(timeout);
    }
}
