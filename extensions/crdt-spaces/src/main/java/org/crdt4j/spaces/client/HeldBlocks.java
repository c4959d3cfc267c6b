// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.platform.Hex;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.protocol.Block;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of unfinished downloads. They are marks of their space, so they last over a restart, and leave the device with the space. Blocks
 * that cannot be stored are downloaded again. The queue of their track owns them.
 */
@SuppressWarnings("NullAway") // it cannot see that the values of marks may be null
final class HeldBlocks {

    private static final String PREFIX = "download/";

    /* No mark has this name, so a write that expects none only depends on the generation. */
    private static final String ABSENT = "download";
    private static final int PAGE = 256;

    private HeldBlocks() {}

    /** Returns up to some number of blocks. Their keys are computed from their bytes, so a damaged one is never used. */
    static List<Block> read(Client client, Track track, int most) {
        if (!track.mayHoldBlocks) {
            return List.of();
        }
        List<Store.Mark> marks = client.spaces.deviceStore().marks(track.space, PREFIX, "", most);
        track.mayHoldBlocks = !marks.isEmpty();
        return marks.stream().map(mark -> Block.of(mark.value())).toList();
    }

    /** Stores blocks, unless the space has left the device since it had a generation. */
    static void add(Client client, Track track, int generation, List<byte[]> blocks) {
        Map<String, byte @Nullable []> marks = new HashMap<>();
        for (byte[] block : blocks) {
            marks.put(PREFIX + Hex.of(Block.of(block).key().high()), block);
        }
        if (track.cursor.generation() == Cursor.ANY) { // the next start finds the space by its cursor
            marks.putAll(track.cursor.toMarks());
        }
        track.mayHoldBlocks = true;
        try {
            client.spaces.deviceStore().mark(track.space, generation, ABSENT, null, marks);
        } catch (StoreException failure) {
            Client.LOGGER.log(Level.DEBUG, "a part of a download cannot be kept", failure);
        }
    }

    /** Deletes the blocks of a space. */
    static void discard(Client client, Track track) {
        Store store = client.spaces.deviceStore();
        while (track.mayHoldBlocks) {
            Map<String, byte @Nullable []> marks = new HashMap<>();
            store.marks(track.space, PREFIX, "", PAGE).forEach(mark -> marks.put(mark.name(), null));
            if (marks.isEmpty()) {
                track.mayHoldBlocks = false;
            } else {
                int generation =
                        store.heads(List.of(track.space)).get(track.space).generation();
                store.mark(track.space, generation, ABSENT, null, marks);
            }
        }
    }
}
