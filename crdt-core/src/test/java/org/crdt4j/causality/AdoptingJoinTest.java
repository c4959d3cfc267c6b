// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.stream.IntStream;
import org.crdt4j.map.KeyedStore;
import org.crdt4j.map.LastWriterWinsMap;
import org.junit.jupiter.api.Test;

/** Content that is new to a store, as all is while a replica opens or catches up, is taken as it is instead of being built again. */
final class AdoptingJoinTest {

    private static final ReplicaId ORIGIN = ReplicaId.of(1);
    private static final int ROWS = 1_000;

    private static JoinScope having(DotCover mine) {
        return new JoinScope(mine, DotCover.NONE, new DotStore.Owner());
    }

    @Test
    void emptyStore_takesAnUnseenOneAsItIs() {
        KeyedStore<DotFun<String>> theirs =
                new KeyedStore<>(DotSet.of(ORIGIN, 1), DotFun.of(new Dot(ORIGIN, 2), "value"));
        JoinScope unseen = having(DotCover.NONE);
        assertSame(theirs, theirs.bottom().join(theirs, unseen));
        assertTrue(unseen.changed());

        JoinScope removed = having(VersionVector.of(ORIGIN, 2));
        assertTrue(theirs.bottom().join(theirs, removed).isEmpty());
        assertFalse(removed.changed());
    }

    @Test
    void pieceOfAMap_isJoinedWithoutAStoreForEachKey() {
        LastWriterWinsMap<Integer, String> map = new LastWriterWinsMap<>();
        IntStream.range(0, ROWS).forEach(key -> map.put(key, "value"));
        long bytes = allocatedByJoin(map.state().store());
        assertTrue(bytes < 150 * ROWS, bytes + " bytes");
    }

    private static <S extends DotStore<S>> long allocatedByJoin(S piece) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 2; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            S joined = piece.bottom().join(piece.addition(), having(DotCover.NONE));
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            assertEquals(piece, joined);
        }
        return least;
    }
}
