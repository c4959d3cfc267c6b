// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.Test;

/** What the remembered commits say of a restored store. */
final class OwnCommitsTest {

    private final OwnCommits commits = new OwnCommits();
    private final MemoryStore restored = new MemoryStore();
    private final MemoryStore gone = new MemoryStore();

    private static Store.Head write(Store store, String space, byte[] entry) throws FencedException {
        Store.Lease lease = store.lease(Duration.ofDays(1));
        Store.Head head = lease.append(List.of(new Store.Append(space, 0, List.of(new Store.Change("test", entry)))))
                .get(space);
        lease.release();
        return head;
    }

    private void commit(Store store, String space) throws FencedException {
        byte[] entry = {1};
        commits.add(space, write(store, space, entry), OwnCommits.checksum(entry), true);
    }

    @Test
    void commitThatTheStoreHas_provesTheForgottenOnes() throws FencedException {
        for (int index = 0; index <= OwnCommits.REMEMBERED_SPACES; index++) {
            commit(index < 10 ? restored : gone, "s" + index);
        }

        OwnCommits.Comparison comparison = commits.compareWith(restored, false);

        assertEquals(OwnCommits.REMEMBERED_SPACES + 1 - 10, comparison.lost().size());
        assertTrue(comparison.hasAllOf("s0"));
        assertFalse(comparison.hasAllOf("s10"));
    }

    @Test
    void storeThatLacksAllRememberedCommits_mayLackForgottenOnes() throws FencedException {
        for (int index = 0; index <= OwnCommits.REMEMBERED_SPACES; index++) {
            commit(gone, "s" + index);
        }

        assertFalse(commits.compareWith(restored, true).hasAllOf("s0"));
    }

    @Test
    void commitBehindASnapshot_isNeitherLostNorProven() throws FencedException {
        commit(gone, "ann");
        write(restored, "ann", new byte[] {2});
        assertTrue(restored.snapshot("ann", write(restored, "ann", new byte[] {3}), new byte[] {4}));

        OwnCommits.Comparison comparison = commits.compareWith(restored, true);

        assertEquals(Set.of(), comparison.lost());
        assertFalse(comparison.hasAllOf("ann"));
        assertTrue(comparison.hasAllOf("bob"));
    }
}
