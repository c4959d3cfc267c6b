// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.Message;
import org.jspecify.annotations.Nullable;

/** Tracks which messages of an answer have been joined. */
public final class AnswerProgress {

    private static final int MAX_MESSAGES = 1 << 20;

    /* a message that is lost repeatedly has to arrive with another answer */
    private static final int MAX_ATTEMPTS = 5;
    private static final int MAX_AT_ONCE = 1_024;

    private final BitSet come = new BitSet();
    private final BitSet joined = new BitSet();
    private int asked;
    private Message.@Nullable Advance end;

    /** Records the arrival of a message, even if not all of it can be joined. */
    void came(int index) {
        if (index >= MAX_MESSAGES) {
            throw new LimitExceededException("an answer of more than " + MAX_MESSAGES + " messages");
        }
        come.set(index);
    }

    void joined(int index) {
        joined.set(index);
    }

    void end(Message.Advance advance) {
        end = advance;
    }

    Message.@Nullable Advance end() {
        return end;
    }

    /** Returns the missing messages that can be requested again. */
    List<Integer> lost() {
        List<Integer> lost = new ArrayList<>();
        if (end == null || !end.isRepeatable() || asked == MAX_ATTEMPTS) {
            return lost;
        }
        int index = come.nextClearBit(0);
        while (index < end.total() && lost.size() < MAX_AT_ONCE) {
            lost.add(index);
            index = come.nextClearBit(index + 1);
        }
        asked++;
        return lost;
    }

    int size() {
        return joined.cardinality();
    }
}
