// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compat;

import java.util.HashMap;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;

/**
 * The messages that a peer can read in addition to those of the first release. A peer announces its level in the versions of its requests.
 *
 * <p>A level includes all lower ones. A new message or a new form of one gets the next level, and is sent only to peers that have announced it.
 */
public final class ProtocolLevel {

    /* The announcement is a version entry of a fictitious replica. The first release treats it as an unknown replica and echoes it in
     * some messages. So it is removed from every received version, see Claims.seenBy. */

    /** The first release. */
    public static final long FIRST = 0;

    /** Rows may be sent in {@code Message.Piece}s. */
    public static final long PIECES = 1;

    /**
     * A pull marks its waiting events, see {@link EventsAhead}. An answer leaves out objects on which the peer has everything, and its messages can be
     * requested again.
     */
    public static final long GAPS = 2;

    /** The level of this release. */
    public static final long NEWEST = GAPS;

    private static final ReplicaId MARK = new ReplicaId(0x6372_6474_346A_0000L, Integer.MAX_VALUE);

    private ProtocolLevel() {}

    /** Adds the announcement of a level to a version. */
    public static VersionVector announcedIn(VersionVector version, long level) {
        return level == FIRST ? version : version.with(MARK, level);
    }

    /** Returns the level that a version announces. */
    public static long of(VersionVector version) {
        return version.get(MARK);
    }

    /** Removes the announcement from a version. */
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
