// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.HashMap;
import java.util.Map;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.deletion.DeletionRecord.Generation;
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

    /** Writes the mark of a draft, unless the space has another generation by now. Call it before the draft is stored. */
    @SuppressWarnings("NullAway") // does not see the annotation of the values in the class file of the interface
    void add(String space, int generation, String name) {
        Map<String, byte @Nullable []> mark = new HashMap<>();
        mark.put(name, new byte[] {1});
        spaces.store().mark(space, generation, name, null, mark);
    }

    DraftClaim claimOf(String space, Generation generation) {
        return new DraftClaim(spaces.store(), space, generation);
    }

    boolean contains(String space, String name) {
        return spaces.store().mark(space, name) != null;
    }
}
