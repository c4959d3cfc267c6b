// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import java.util.ArrayDeque;
import java.util.Deque;
import org.crdt4j.net.message.LinkMessage.Data;
import org.crdt4j.net.reason.RejectReason;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles messages from fragments. The buffered bytes are limited for each message, and by a budget shared with other connections. Not
 * thread-safe.
 */
public final class Assembler {
    /** The overhead charged for each fragment, so that many small ones are not free. */
    private static final int OVERHEAD = 64;

    private final int limit;
    private final Budget budget;
    private final Deque<byte[]> fragments = new ArrayDeque<>();
    private int held;
    private long charged;

    /** The bytes of a message above the limit, which are dropped until it ends; 0 otherwise. */
    private long dropped;

    /**
     * Creates the assembler of a connection.
     *
     * @param limit the most bytes of a whole message
     * @param budget the memory shared by all connections
     */
    public Assembler(int limit, Budget budget) {
        this.limit = limit;
        this.budget = budget;
    }

    /**
     * Adds the data of one frame. When this completes a fragmented message, call {@link #release} before the next frame.
     *
     * @param data a fragment, or the end of a message
     * @return the whole message, or null if fragments are missing
     * @throws RefusedException if the budget is exhausted, or with {@link RejectReason#TOO_LARGE} at the end of a message that exceeds the
     *     limit. After the latter, the next message can be added
     */
    public @Nullable Data add(Data data) throws RefusedException {
        byte[] body = data.body();
        if (dropped > 0 || body.length > limit - held) {
            drop(data);
            return null;
        }
        if (data.kind() != Data.Kind.FRAGMENT && held == 0) {
            return data;
        }
        long charge = (long) body.length + OVERHEAD;
        if (!budget.take(charge)) {
            throw new RefusedException(
                    RejectReason.OVER_BUDGET, "the incomplete messages of all peers take too much memory");
        }
        charged += charge;
        held += body.length;
        fragments.add(body);
        return data.kind() == Data.Kind.FRAGMENT ? null : new Data(data.kind(), whole());
    }

    private void drop(Data data) throws RefusedException {
        long length = dropped + held + data.body().length;
        release();
        if (data.kind() != Data.Kind.FRAGMENT) {
            throw new RefusedException(
                    RejectReason.TOO_LARGE,
                    "a message of " + length + " bytes is too large, since messageBytes is " + limit);
        }
        dropped = length;
    }

    private byte[] whole() {
        byte[] whole = new byte[held];
        int end = 0;
        for (byte[] next = fragments.poll(); next != null; next = fragments.poll()) {
            System.arraycopy(next, 0, whole, end, next.length);
            end += next.length;
        }
        return whole;
    }

    /** Releases the memory of the fragments and of the last assembled message, which must no longer be used. */
    public void release() {
        fragments.clear();
        held = 0;
        dropped = 0;
        budget.give(charged);
        charged = 0;
    }
}
