// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Map;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteInput;

/**
 * The insertions that a browser had when it connected, as its state vector shows. The document may yet refuse them, so a later deletion must
 * not overtake them: it may be half of a move. Immutable.
 */
final class OfflineEdits {

    private final byte[] stateVector;

    OfflineEdits(byte[] stateVector) {
        this.stateVector = stateVector;
    }

    /** Returns whether the document lacks some of the insertions, and the update does not begin to supply them. */
    boolean wouldBeOvertakenBy(byte[] update, ReplicatedYDocument document) {
        Map<Long, Integer> stored = Messages.clocksOf(document.read(YDocument::stateVector));
        return !continues(update, stored) && isAheadOf(stored);
    }

    private static boolean continues(byte[] update, Map<Long, Integer> stored) {
        ByteInput in = new ByteInput(update);
        if (in.size() == 0 || in.number() == 0) { // the clients, and the items of the first
            return false;
        }
        long client = in.number();
        return in.number() <= stored.getOrDefault(client, 0);
    }

    private boolean isAheadOf(Map<Long, Integer> stored) {
        ByteInput clocks = new ByteInput(stateVector);
        for (int left = clocks.size(); left > 0; left--) {
            long client = clocks.number();
            if (clocks.number() > stored.getOrDefault(client, 0)) {
                return true;
            }
        }
        return false;
    }
}
