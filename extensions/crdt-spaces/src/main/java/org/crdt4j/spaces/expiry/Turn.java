// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.expiry;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * The right of one process to visit spaces, and the progress of the inspection. Both are in one mark, which has three numbers: the end of the
 * turn, the position in the feed, and the time of the next inspection. Times are those of the system clock. Not thread-safe.
 */
final class Turn {

    /** For how long others wait for a process that was killed in its turn. */
    static final long MILLIS = TimeUnit.SECONDS.toMillis(10);

    /* A time that is further ahead comes from a wrong clock, and must not stop the others. */
    private static final long FURTHEST_MILLIS = TimeUnit.MINUTES.toMillis(3);

    private static final int BYTES = 3 * Long.BYTES;

    long feedPosition;
    long inspectAt;

    private final Store store;
    private final String name;
    private byte @Nullable [] stored;
    private long endsAt;

    /** Each list of prefixes has a mark of its own, so that the inspection for a new prefix begins at the start of the feed. */
    Turn(Store store, int stamp, List<String> takenOverPrefixes) {
        this.store = store;
        String prefixes = takenOverPrefixes.size() + " " + String.join("\n", takenOverPrefixes);
        name = String.format(
                Locale.ROOT,
                "expiry/%06x/%s",
                stamp,
                UUID.nameUUIDFromBytes(prefixes.getBytes(StandardCharsets.UTF_8)));
    }

    /** Reads the mark, and returns whether no process has the turn. */
    boolean read(long now) {
        byte[] value = store.mark(Secrets.SPACE, name);
        stored = value;
        ByteBuffer numbers =
                value == null || value.length < BYTES ? ByteBuffer.allocate(BYTES) : ByteBuffer.wrap(value);
        endsAt = numbers.getLong();
        feedPosition = numbers.getLong();
        inspectAt = numbers.getLong();
        return hasCome(endsAt, now);
    }

    boolean isInspectionDue(long now) {
        return hasCome(inspectAt, now);
    }

    static boolean hasCome(long time, long now) {
        return time <= now || time - now > FURTHEST_MILLIS;
    }

    /** Takes the turn, unless another process has done so since the mark was read. */
    boolean take(long now) {
        return write(now + MILLIS);
    }

    /** Extends the turn when half of it is over. Returns false if another process has taken it. */
    boolean keep(long now) {
        return endsAt - now > MILLIS / 2 || take(now);
    }

    /** Stores the progress and ends the turn, unless another process has taken it. */
    void end() {
        boolean unused = write(0);
    }

    private boolean write(long end) {
        byte[] value = ByteBuffer.allocate(BYTES)
                .putLong(end)
                .putLong(feedPosition)
                .putLong(inspectAt)
                .array();
        boolean isWritten = store.mark(
                Secrets.SPACE, Secrets.generation(store), name, stored, Collections.singletonMap(name, value));
        if (isWritten) {
            stored = value;
            endsAt = end;
        }
        return isWritten;
    }
}
