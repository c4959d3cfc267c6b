// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.jspecify.annotations.Nullable;

/**
 * The mark that says which draft becomes the first content of a document that was deleted within its space. A space gives an object initial
 * content only once, so such a draft is stored as an ordinary update. Thread-safe.
 *
 * <p>The value has the generation of the document in 8 bytes, and then the draft until the log has it. The first claim of a generation wins.
 * Any process can store its draft, since Yjs applies the same update once.
 */
@InternalApi
public final class DraftClaim {

    private static final String NAME = "first-content/claim/1";

    private final Store store;
    private final String space;
    private final long generation;

    DraftClaim(Store store, String space, long generation) {
        this.store = store;
        this.space = space;
        this.generation = generation;
    }

    /** {@return whether a draft was chosen for the present document of a space, which has these objects} */
    public static boolean exists(Store store, String space, ReplicaObjects objects) {
        long generation = ReplicatedYDocument.of(objects, SpaceBackend.OBJECT).generation();
        byte[] present = generation == 0 ? null : store.mark(space, NAME);
        return present != null && generationIn(present) == generation;
    }

    /** Offers a draft, and returns the one that has won. The result is empty if the log has that, or if the document was deleted meanwhile. */
    Optional<byte[]> offer(int generationOfSpace, byte[] draft) {
        byte[] present = store.mark(space, NAME);
        if (present == null || generationIn(present) < generation) {
            if (replace(generationOfSpace, present, valueOf(draft))) {
                return Optional.of(draft);
            }
            present = store.mark(space, NAME);
        }
        return present != null && generationIn(present) == generation && present.length > Long.BYTES
                ? Optional.of(Arrays.copyOfRange(present, Long.BYTES, present.length))
                : Optional.empty();
    }

    /** Takes the draft out of the mark when the log has it, so that its text is not kept after a user has removed it. */
    void stored(int generationOfSpace, byte[] draft) {
        boolean _ = replace(generationOfSpace, valueOf(draft), valueOf(new byte[0]));
    }

    @SuppressWarnings("NullAway") // does not see the annotation of the values in the class file of the interface
    private boolean replace(int generationOfSpace, byte @Nullable [] expected, byte[] value) {
        Map<String, byte @Nullable []> mark = new HashMap<>();
        mark.put(NAME, value);
        return store.mark(space, generationOfSpace, NAME, expected, mark);
    }

    private byte[] valueOf(byte[] draft) {
        return ByteBuffer.allocate(Long.BYTES + draft.length)
                .putLong(generation)
                .put(draft)
                .array();
    }

    private static long generationIn(byte[] value) {
        return value.length < Long.BYTES ? 0 : ByteBuffer.wrap(value).getLong();
    }
}
