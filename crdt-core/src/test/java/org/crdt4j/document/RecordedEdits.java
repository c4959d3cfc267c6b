// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.EnumSet;
import java.util.List;
import org.crdt4j.causality.DotMap;
import org.crdt4j.crdt.Causal;
import org.crdt4j.map.KeyedStore;

/** Makes the deltas that the recorded serial forms of 0.6.0 are compared with. */
public final class RecordedEdits {

    private RecordedEdits() {}

    /** Removes a field without the note that tells its removal from a deletion. */
    public static Causal<DotMap<FieldName, KeyedStore<FieldStore>>> remove(Document document, String name) {
        return document.removeAt(List.of(name), EnumSet.allOf(Kind.class));
    }
}
