// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.host;

import org.crdt4j.spaces.runtime.Diagnostics;
import java.util.concurrent.Executor;
import org.crdt4j.spaces.threads.Jobs;
import org.crdt4j.spaces.store.Store;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import org.crdt4j.replica.Subscription;

/** Sends signals in order without waiting for the store, and passes on those that arrive. The first byte is the kind. Thread-safe. */
public final class Signals {

    /* Signals may get lost, so those that a slow store does not take are dropped. */
    private static final int MAX_WAITING = 1_000;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Signal(String space, byte[] data) {}

    private record Receiver(byte kind, BiConsumer<String, byte[]> listener) {}

    private final Queue<Signal> waiting = new LinkedBlockingQueue<>(MAX_WAITING);
    private final List<Receiver> receivers = new CopyOnWriteArrayList<>();
    private final Jobs sending;

    public Signals(Store store, Executor readers, Diagnostics diagnostics) {
        sending = new Jobs(
                readers,
                all -> {
                    for (Signal next = waiting.poll(); next != null; next = waiting.poll()) {
                        store.signal(next.space, next.data);
                    }
                },
                failure -> diagnostics.failed("signals cannot be sent now", failure));
    }

    public void send(String space, byte[] data) {
        if (waiting.offer(new Signal(space, data))) {
            sending.request("all");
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
