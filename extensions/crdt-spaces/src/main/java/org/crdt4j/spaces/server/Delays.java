// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.sync.SyncReason;

/**
 * Tells a client that a request is waiting for the store. The timer does that, since the queue of the session may be waiting for the store
 * itself. Thread-safe.
 */
final class Delays {

    private static final int PATIENCE_TICKS = 3 * EndpointSettings.TICKS_A_SECOND;
    private static final SyncReason OVERDUE =
            new SyncReason(SyncReason.Kind.SERVER_CANNOT_STORE, "the server is waiting for its database");

    private final Consumer<Frame> client;

    /* the tick at which the request for each space is overdue */
    @GuardedBy("this")
    private final Map<String, Long> dueAt = new HashMap<>(2);

    /** Creates an instance that passes its frames to a consumer, which must not block. */
    Delays(Consumer<Frame> client) {
        this.client = client;
    }

    synchronized void begin(String space, long now) {
        dueAt.put(space, now + PATIENCE_TICKS);
    }

    /** Ends the wait of a request. Nothing is sent about it after this call, so no explanation can follow its answer. */
    synchronized void end(String space) {
        dueAt.remove(space);
    }

    synchronized void tick(long now) {
        dueAt.entrySet().removeIf(request -> {
            boolean isOverdue = now >= request.getValue();
            if (isOverdue) {
                client.accept(new Frame.Reason(request.getKey(), OVERDUE));
            }
            return isOverdue;
        });
    }
}
