// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.host;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.threads.Workers;

/** Sends signals in order without waiting for the store, and passes on those that arrive. The first byte is the kind. Thread-safe. */
public final class Signals {

    /* Signals may get lost, so those that a slow store does not take are dropped. */
    private static final int MAX_WAITING_BYTES = 16 << 20;
    private static final int OVERHEAD_OF_A_SIGNAL = 500;
    private static final long FLUSH_SECONDS = 1;

    private record Receiver(byte kind, BiConsumer<String, byte[]> listener) {}

    private final Store store;
    private final Diagnostics diagnostics;
    private final SerialQueue queue;
    private final Semaphore freeBytes = new Semaphore(MAX_WAITING_BYTES);
    private final List<Receiver> receivers = new CopyOnWriteArrayList<>();

    public Signals(Store store, Executor readers, Diagnostics diagnostics) {
        this.store = store;
        this.diagnostics = diagnostics;
        queue = SerialQueue.afresh(readers);
    }

    public void send(String space, byte[] data) {
        int bytes = data.length + OVERHEAD_OF_A_SIGNAL;
        if (!freeBytes.tryAcquire(bytes)) {
            return;
        }
        try {
            queue.execute(() -> {
                freeBytes.release(bytes);
                try {
                    store.signal(space, data);
                } catch (RuntimeException failure) {
                    diagnostics.failed("signals cannot be sent now", failure);
                }
            });
        } catch (Error noHeap) {
            freeBytes.release(bytes);
            throw noHeap;
        }
    }

    /** Waits briefly for the queued signals, so that other processes learn that the users of this one have left. */
    public void flush() {
        if (!queue.isIdle()) {
            Workers.shared()
                    .completeOnTimeout(
                            queue.submit(() -> {}, false).thenApply(sent -> true),
                            false,
                            Duration.ofSeconds(FLUSH_SECONDS))
                    .join();
        }
    }

    /** Calls a listener with the signals of one kind, also those of this process. It must not block. */
    public Subscription listen(byte kind, BiConsumer<String, byte[]> listener) {
        Receiver receiver = new Receiver(kind, listener);
        receivers.add(receiver);
        return () -> receivers.remove(receiver);
    }

    public void signalled(String space, byte[] data) {
        for (Receiver receiver : receivers) {
            if (data.length > 0 && data[0] == receiver.kind) {
                receiver.listener.accept(space, data);
            }
        }
    }
}
