// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;

/**
 * An entry of a fictitious replica in a version, which carries a number in messages that have no field for it. It is removed from every received
 * version.
 *
 * <p>The count 2 marks an audit. A request has 3 plus four times the tag of its sender's {@link Profile}.
 */
public final class VersionMark {
    private static final ReplicaId MARK = new ReplicaId(0x6372_6474_346A_0000L, Integer.MAX_VALUE);
    private static final long AUDIT = 2;
    private static final long TAGGED = 3;
    private static final int TAG_SHIFT = 2;

    private VersionMark() {}

    /** Marks a version with the tag of the sender's profile. */
    public static VersionVector tagged(VersionVector version, long tag) {
        return version.with(MARK, (tag << TAG_SHIFT) | TAGGED);
    }

    /** Returns the tag of the sender's profile; empty if the version has none. */
    public static OptionalLong tagIn(VersionVector version) {
        long count = version.get(MARK);
        return (count & TAGGED) == TAGGED ? OptionalLong.of(count >>> TAG_SHIFT) : OptionalLong.empty();
    }

    /** Marks the header of a comparison as an audit. */
    public static VersionVector ofAudit(VersionVector header) {
        return header.with(MARK, AUDIT);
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
