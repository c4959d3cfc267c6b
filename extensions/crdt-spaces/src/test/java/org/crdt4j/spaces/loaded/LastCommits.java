// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The parts of {@link LoadedSpaces#storeAll}, for a test that cannot wait for another thread. */
public record LastCommits(LoadedSpaces spaces) {

    /** Returns the loaded spaces whose changes are not dropped. */
    public List<LoadedSpace> kept() {
        return spaces.cache.values().stream()
                .filter(loaded -> !loaded.isStale() || loaded.awaitsSuccessor())
                .toList();
    }

    /** Returns a future for the changes that are unconfirmed now. */
    public CompletableFuture<Void> confirmation() {
        return CompletableFuture.allOf(
                kept().stream().map(LoadedSpace::confirmation).toArray(CompletableFuture<?>[]::new));
    }

    /** Asks for the spaces that have to be loaded again after a failover, and returns whether there are any. */
    public boolean requestRecovery() {
        List<LoadedSpace> waiting = spaces.cache.values().stream()
                .filter(LoadedSpace::needsRecovery)
                .toList();
        waiting.forEach(each -> spaces.reader.request(each.name()));
        return !waiting.isEmpty();
    }

    /** Refuses further uses, and lets the loaded spaces remove what has expired. */
    public void refuseUses() {
        spaces.cache.refuseNewUses();
        kept().forEach(LoadedSpace::expire);
    }

    public void giveUpRecovery() {
        spaces.cache.values().forEach(LoadedSpace::giveUpRecovery);
    }
}
