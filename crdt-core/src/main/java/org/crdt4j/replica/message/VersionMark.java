// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compat;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Capability;

/**
 * An entry of a fictitious replica in a version, by which a message says what its sender reads. It is the only thing that can be sent to a peer
 * that may be of 0.1.0 or 0.2.0, since those refuse unknown messages and flags.
 *
 * <p>0.1.0 sends no mark, and 0.2.0 the count 2. Later versions send 3 plus four times the tag of their profile. 0.2.0 takes that for its own
 * count. 0.1.0 takes the mark for an unknown replica and echoes it in some messages, so it is removed from every received version.
 */
public final class VersionMark {
    private static final ReplicaId MARK = new ReplicaId(0x6372_6474_346A_0000L, Integer.MAX_VALUE);
    private static final long OF_0_2_0 = 2;
    private static final long TAGGED = 3;
    private static final int TAG_SHIFT = 2;
    private static final Set<Capability> CAPABILITIES_OF_0_2_0 = Set.of(Capability.PIECES, Capability.GAPS);

    private VersionMark() {}

    /** Marks a version with the tag of the sender's profile. */
    public static VersionVector tagged(VersionVector version, long tag) {
        return version.with(MARK, (tag << TAG_SHIFT) | TAGGED);
    }

    /** Returns the tag of the sender's profile; empty if the sender does not read {@code Message.Capabilities}, or does not say so. */
    public static OptionalLong tagIn(VersionVector version) {
        long count = version.get(MARK);
        return (count & TAGGED) == TAGGED ? OptionalLong.of(count >>> TAG_SHIFT) : OptionalLong.empty();
    }

    /** Returns the capabilities that the mark alone proves. */
    public static Set<Capability> impliedBy(VersionVector version) {
        return version.get(MARK) >= OF_0_2_0 ? CAPABILITIES_OF_0_2_0 : Set.of();
    }

    /** Marks the header of a comparison as an audit, as 0.2.0 does. For 0.1.0 it is then another version than its own, so it ignores the message. */
    public static VersionVector ofAudit(VersionVector header) {
        return header.with(MARK, OF_0_2_0);
    }

    public static boolean isIn(VersionVector version) {
        return version.get(MARK) > 0;
    }

    /** Removes the mark from a version. */
    public static VersionVector without(VersionVector version) {
        if (!isIn(version)) {
            return version;
        }
        Map<ReplicaId, Long> entries = new HashMap<>();
        version.forEach(entries::put);
        entries.remove(MARK);
        return VersionVector.copyOf(entries);
    }
}
