// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * The marks by which a document is recognised that has only its first content in effect. The operations of a space cannot tell that, since an
 * update that waits for a missing one is an operation too, and so is the first content after a deletion. Thread-safe.
 *
 * <p>The name of a mark is a digest of the IDs in a draft, and has none of its content. So processes that offer different drafts together do
 * not overwrite each other's marks.
 */
final class FirstContentMarks {

    private static final String PREFIX = "first-content/1/";

    private final Spaces spaces;

    FirstContentMarks(Spaces spaces) {
        this.spaces = spaces;
    }

    /** Returns the name of the mark for the edits that are in effect in a document. */
    static String nameOf(YDocument document) {
        return PREFIX + Sha256.hexOf(document.appliedEdits());
    }

    /** Writes the mark of a draft, and returns the generation of the space. Call it before the draft is stored. */
    @SuppressWarnings("NullAway") // does not see the annotation of the values in the class file of the interface
    int add(String space, String name) {
        Store store = spaces.store();
        Map<String, byte @Nullable []> mark = new HashMap<>();
        mark.put(name, new byte[] {1});
        int generation =
                store.heads(List.of(space)).getOrDefault(space, Store.Head.NONE).generation();
        store.mark(space, generation, name, null, mark);
        return generation;
    }

    DraftClaim claimOf(String space, long generationOfDocument) {
        return new DraftClaim(spaces.store(), space, generationOfDocument);
    }

    boolean contains(String space, String name) {
        return spaces.store().mark(space, name) != null;
    }
}
