// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import org.crdt4j.crdt.DeclaredChanges;
import org.jspecify.annotations.Nullable;

/**
 * Handles the paths in which an application uses the new name of a renamed component. A document does not say which record it holds, so a
 * path is never redirected on suspicion: it follows a note of {@link Copies}, or else it is refused where it would miss the component's field.
 */
final class RenamedPaths {
    private RenamedPaths() {}

    /** Refuses the name at an index of a path if the document there has only fields of a record, and holds that component under another name. */
    static void check(Document root, List<String> path, int index) {
        DeclaredChanges changes = root.declaredChanges();
        String name = path.get(index);
        for (Class<?> record : changes.recordsRenamingTo(name)) {
            for (Document document : Place.documentsAt(root, List.of(path.subList(0, index)))) {
                if (document.kindsOf(name).isEmpty()
                        && document.kindsOf(Copies.noteOf(name)).isEmpty()) {
                    check(document, name, record, new RecordHistory(changes.componentsOf(record)));
                }
            }
        }
    }

    private static void check(Document document, String name, Class<?> record, RecordHistory history) {
        String written = history.writtenNameFor(name);
        if (written != null && !document.kindsOf(written).isEmpty() && history.explains(document)) {
            throw new IllegalArgumentException("this document holds the renamed component '" + name + "' of "
                    + record.getName() + " under its first name: use '" + written
                    + "' in paths and maps, or read and write the record");
        }
    }

    /** Returns the register of which a place is the copy under a new name; null if it is none. */
    static @Nullable Place originalOf(Place place) {
        return place.document()
                        .declaredChanges()
                        .recordsRenamingTo(place.lastName())
                        .isEmpty()
                ? null
                : Copies.originalOf(place);
    }
}
