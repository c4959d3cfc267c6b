// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an upload from being stored after its device was told of a refusal. The device then sends other content under the same event numbers,
 * while a slow rule may still be judging the upload of an earlier connection, at this server or at another one.
 *
 * <p>The <i>fence</i> of a device is a mark of the space, which gets a new value before each refusal. A connection reads it with its first
 * request, which has no upload. Its uploads are applied only while no other connection has changed it. Thread-safe.
 */
final class UploadFences {

    private final Hub hub;

    /* the uploads that are between reading the fence and being applied */
    private final Set<Watch> passing = ConcurrentHashMap.newKeySet();

    UploadFences(Hub hub) {
        this.hub = hub;
    }

    private static String markOf(Watch watch) {
        return "fence of "
                + Long.toHexString(watch.session.key().identity(watch.space, 0).id());
    }

    /** Returns the value that the store has. */
    byte @Nullable [] read(Watch watch) {
        return hub.spaces.store().mark(watch.space, markOf(watch));
    }

    /** Runs the code that applies an upload, unless that is fenced. The code has to {@link #check} again under the lock of the replica. */
    boolean pass(Watch watch, BooleanSupplier apply) {
        passing.add(watch);
        try {
            if (!Arrays.equals(read(watch), watch.fence)) {
                throw outdated();
            }
            return apply.getAsBoolean();
        } finally {
            passing.remove(watch);
        }
    }

    /** Declines an upload that this server has fenced since it read the mark. */
    void check(Watch watch) {
        if (!passing.contains(watch)) {
            throw outdated();
        }
    }

    /** Fences the other connections of a device, or declines the request if one of them has done that first. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    void raise(Watch watch, int generation) {
        String mark = markOf(watch);
        byte[] next =
                new Output().number(ThreadLocalRandom.current().nextLong()).toBytes();
        if (!hub.spaces.store().mark(watch.space, generation, mark, watch.fence, Map.of(mark, next))) {
            throw outdated();
        }
        watch.fence = next;
        passing.removeIf(
                other -> other.space.equals(watch.space) && markOf(other).equals(mark));
    }

    /** Returns the answer after which the client starts again from the version of the server. */
    static Exchange.Decline outdated() {
        return Exchange.Decline.later(
                SyncReason.Kind.SERVER_CANNOT_STORE,
                "the server has answered another connection of this device meanwhile");
    }
}
