// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.deletion.DeletionRecord.Generation;
import org.jspecify.annotations.Nullable;

/**
 * The mark that says which draft becomes the first content of a document that was deleted within its space. A space gives an object initial
 * content only once, so such a draft is stored as an ordinary update. Thread-safe.
 *
 * <p>The value has the generation of the document in 8 bytes, and then the draft until the log has it. The first claim of a generation wins.
 * Any process can store its draft, since Yjs applies the same update once.
 *
 * <p>A draft is offered only when the log has the deletion. If the deletion were lost afterwards, the claim would wait for the next one, and
 * give that document outdated content.
 */
@InternalApi
public final class DraftClaim {

    private static final String NAME = "first-content/claim/1";
    private static final int MAX_ATTEMPTS = 10;

    private final Store store;
    private final String space;
    private final Generation generation;

    DraftClaim(Store store, String space, Generation generation) {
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

    /**
     * Offers a draft, and returns the one that has won. The result is empty if the document needs no draft, or if the log has the winner.
     *
     * @param lacksContent reads the log, and returns whether the document of this generation is the present one and is still unwritten
     * @throws IllegalStateException if the store refuses every attempt
     */
    Optional<byte[]> offer(byte[] draft, BooleanSupplier lacksContent) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            byte[] present = store.mark(space, NAME);
            // The log is read after the mark, so it has every deletion and every content to which the mark refers.
            if (!lacksContent.getAsBoolean()) {
                return Optional.empty();
            } else if (present != null && generationIn(present) == generation.ofDocument()) {
                return draftIn(present);
            } else if (replace(present, valueOf(draft))) {
                return Optional.of(draft);
            }
            // The mark has changed. That need not be a claim of this generation: an earlier draft may just have been
            // taken out.
        }
        throw new IllegalStateException(
                "the store has not accepted the first content of space '" + space + "': try again");
    }

    /** Takes the draft out of the mark when the log has it, so that its text is not kept after a user has removed it. */
    void stored(byte[] draft) {
        boolean _ = replace(valueOf(draft), valueOf(new byte[0]));
    }

    @SuppressWarnings("NullAway") // does not see the annotation of the values in the class file of the interface
    private boolean replace(byte @Nullable [] expected, byte[] value) {
        Map<String, byte @Nullable []> mark = new HashMap<>();
        mark.put(NAME, value);
        return store.mark(space, generation.ofSpace(), NAME, expected, mark);
    }

    private byte[] valueOf(byte[] draft) {
        return ByteBuffer.allocate(Long.BYTES + draft.length)
                .putLong(generation.ofDocument())
                .put(draft)
                .array();
    }

    private static Optional<byte[]> draftIn(byte[] value) {
        return value.length > Long.BYTES
                ? Optional.of(Arrays.copyOfRange(value, Long.BYTES, value.length))
                : Optional.empty();
    }

    private static long generationIn(byte[] value) {
        return value.length < Long.BYTES ? 0 : ByteBuffer.wrap(value).getLong();
    }
}
