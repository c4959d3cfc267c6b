// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.lease;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.platform.Hex;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * Tells the read token of a lost event from that of the event which got the same number later.
 *
 * <p>A process that inherits a replica ID continues after the last event that the log has. With its first events in a space it stores a mark:
 * the name has the replica ID and that number, and the value is the {@linkplain HeldLease#lineage lineage} of its lease. A token with unconfirmed
 * events names the lineage of their writer. The events are lost if another lineage has continued before the last of them.
 *
 * <p>The lineage is an entry among the gaps of the token, for an origin that its version lacks. Every release ignores such an entry.
 */
public final class Takeovers {

    private static final String PREFIX = "takeover/";
    private static final char GAPS = '~';

    /* for each replica ID; a token is checked against this many later holders */
    private static final int KEPT = 16;
    private static final int PAGE = 1_000;

    private Takeovers() {}

    /** Returns the mark which says that a lineage continues a replica ID after an event. */
    public static Map<String, byte[]> mark(ReplicaId replicaId, long lastEvent, int lineage) {
        return Map.of(name(replicaId, lastEvent), valueOf(lineage));
    }

    private static String prefix(ReplicaId replicaId) {
        return PREFIX + Hex.of(replicaId.id()) + "/";
    }

    private static String name(ReplicaId replicaId, long lastEvent) {
        return prefix(replicaId) + Hex.of(lastEvent);
    }

    private static byte[] valueOf(int lineage) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(lineage).array();
    }

    /** Adds the lineage to a token if it has events of a replica ID beyond the last one that is stored. */
    public static ReadToken withLineage(ReadToken token, ReplicaId replicaId, long lastStored, int lineage) {
        VersionVector version = versionOf(token);
        if (version.get(replicaId) <= lastStored) {
            return token;
        }
        VersionVector entry = VersionVector.copyOf(Map.of(new ReplicaId(replicaId.id(), lineage), lastStored + 1));
        return ReadToken.parse(
                version.toText() + GAPS + gapsOf(token).join(entry).toText());
    }

    /**
     * Returns whether a token has events that were lost, although a replica has events with their numbers. The store is asked only about a token
     * with unconfirmed events.
     *
     * @param own the lineage of that replica, whose own tokens need no check
     * @param continued the event after which that replica has continued a replica ID, or {@link Long#MAX_VALUE}; the store may lack its mark yet
     */
    public static boolean isLost(
            Store store, String space, ReadToken token, int own, ToLongFunction<ReplicaId> continued) {
        VersionVector version = versionOf(token);
        VersionVector gaps = gapsOf(token);
        for (ReplicaId entry : gaps.origins()) {
            ReplicaId replicaId = ReplicaId.of(entry.id());
            if (version.get(entry) == 0 && entry.incarnation() != own) {
                if (continued.applyAsLong(replicaId) < version.get(replicaId)) {
                    return true;
                }
                long lastStored = gaps.get(entry) - 1;
                String after = lastStored == 0 ? "" : name(replicaId, lastStored - 1);
                for (Store.Mark mark : store.marks(space, prefix(replicaId), after, KEPT)) {
                    if (mark.name().compareTo(name(replicaId, version.get(replicaId))) < 0
                            && !Arrays.equals(mark.value(), valueOf(entry.incarnation()))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static VersionVector versionOf(ReadToken token) {
        String text = token.toText();
        return VersionVector.parse(text.indexOf(GAPS) < 0 ? text : text.substring(0, text.indexOf(GAPS)));
    }

    private static VersionVector gapsOf(ReadToken token) {
        String text = token.toText();
        return text.indexOf(GAPS) < 0
                ? VersionVector.empty()
                : VersionVector.parse(text.substring(text.indexOf(GAPS) + 1));
    }

    /** Deletes the older marks of each replica ID. Each mark comes with an entry of the log, so it is enough to do this with each snapshot. */
    public static void prune(Store store, String space, int generation) {
        List<Store.Mark> marks = store.marks(space, PREFIX, "", PAGE);
        Map<String, byte @Nullable []> deletions = new HashMap<>();
        for (int index = 0; index + KEPT < marks.size(); index++) {
            String name = marks.get(index).name();
            if (marks.get(index + KEPT).name().startsWith(name.substring(0, name.lastIndexOf('/') + 1))) {
                deletions.put(name, null);
            }
        }
        if (!deletions.isEmpty()) {
            store.mark(space, generation, marks.get(0).name(), marks.get(0).value(), deletions);
        }
    }
}
