// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.HashMap;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;

/**
 * Which messages a peer can read, beyond those of the first release: it says so in the versions with which it asks for something.
 *
 * <p>A level stands for itself and all before it. What needs a new message, or a new form of one, takes the next level, and is sent only to peers
 * that have announced it.
 */
public final class ProtocolLevel {

    /* The announcement is an entry of the version, of a replica that does not exist. The first release takes it for one of which it knows
     * nothing, and sends it back in some messages. So it is taken out of every version that comes, see Synchronizer.seenBy. */

    /** The first release. */
    public static final long FIRST = 0;

    /** Rows may come in {@link Message.Piece}s. */
    public static final long PIECES = 1;

    /**
     * A pull says which of the events {@link EventsAhead} its version wait. An answer leaves out objects on which the peer has everything, and messages of it can be
     * asked for {@linkplain Message.Again again}.
     */
    public static final long GAPS = 2;

    /** What this version reads. */
    public static final long NEWEST = GAPS;

    private static final ReplicaId MARK = new ReplicaId(0x6372_6474_346A_0000L, Integer.MAX_VALUE);

    private ProtocolLevel() {}

    /** A version with the announcement of what this replica can read. */
    public static VersionVector announcedIn(VersionVector version, long level) {
        return level == FIRST ? version : version.with(MARK, level);
    }

    /** What the sender of a version can read. */
    public static long of(VersionVector version) {
        return version.get(MARK);
    }

    /** A version without the announcement. */
    public static VersionVector without(VersionVector version) {
        if (version.get(MARK) == FIRST) {
            return version;
        }
        Map<ReplicaId, Long> entries = new HashMap<>();
        version.forEach(entries::put);
        entries.remove(MARK);
        return VersionVector.copyOf(entries);
    }
}
