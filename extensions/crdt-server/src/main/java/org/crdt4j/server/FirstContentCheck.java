// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.util.Arrays;
import java.util.List;
import org.crdt4j.spaces.Seats;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.replica.host.InitialContent;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.DraftClaim;

/**
 * Keeps an import from doubling a document. One that was opened here before its import has got its text as first content, and Yjs would put
 * the same text from the old server beside that.
 */
final class FirstContentCheck {

    private static final byte[] NOTHING = new YDocument().stateVector();

    private final Spaces spaces;
    private final Seats seats;

    FirstContentCheck(Spaces spaces) {
        this.spaces = spaces;
        seats = new Seats(spaces, ReplicatedYDocument.type());
    }

    /**
     * Checks the valid updates for a space whose document has some state vector.
     *
     * @throws IllegalArgumentException if the document has got first content, and the updates have content but no edit in common with it
     */
    void check(String space, byte[] stateVector, List<byte[]> updates) {
        if (Arrays.equals(stateVector, NOTHING) || !hasFirstContent(space)) {
            return;
        }
        YDocument source = new YDocument();
        updates.forEach(source::apply);
        boolean standsAlone = !source.isWaiting() && !Arrays.equals(source.stateVector(), NOTHING);
        if (standsAlone && Arrays.equals(source.updateSince(stateVector), source.updateSince(NOTHING))) {
            throw new IllegalArgumentException(
                    "it has got first content here, which the import would double: keep it, or delete it,"
                            + " call forgetDeletions and import again");
        }
    }

    private boolean hasFirstContent(String space) {
        try (Seats.Seat seat = seats.take(space)) {
            return seat.replica().version().origins().stream().anyMatch(InitialContent::isContent)
                    || DraftClaim.exists(spaces.store(), space, seat.replica());
        }
    }
}
