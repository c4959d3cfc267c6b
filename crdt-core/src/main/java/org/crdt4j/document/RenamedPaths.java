// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import java.util.Objects;
import org.crdt4j.crdt.DeclaredChanges;
import org.jspecify.annotations.Nullable;

/**
 * Handles the paths in which an application uses the new name of a renamed component. A document does not say which record it holds, so a
 * path is never redirected on suspicion: it follows a note of {@link Copies}, or else it is refused where it would miss the component's field.
 */
final class RenamedPaths {
    private RenamedPaths() {}

    /**
     * Returns the name of the field that the last name of a path means.
     *
     * @throws IllegalArgumentException if the document there has only fields of a record, and holds that component under another name
     * without a note
     */
    static String fieldNameOf(Document root, List<String> path) {
        DeclaredChanges changes = root.declaredChanges();
        String name = path.get(path.size() - 1);
        List<Class<?>> records = changes.recordsRenamingTo(name);
        if (records.isEmpty()) {
            return name;
        }
        List<List<String>> parent = List.of(path.subList(0, path.size() - 1));
        List<Document> documents = Place.documentsAt(root, parent);
        if (documents.isEmpty() || !documents.get(0).kindsOf(name).isEmpty()) {
            return name;
        }
        if (!documents.get(0).kindsOf(Copies.noteOf(name)).isEmpty()) {
            return Objects.requireNonNullElse(
                    Copies.onlyNameOf(Place.all(root, parent, List.of(name)).get(0)), name);
        }
        records.forEach(
                record -> check(documents.get(0), name, record, new RecordHistory(changes.componentsOf(record))));
        return name;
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
