// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import java.util.Objects;
import org.crdt4j.hooks.DeclaredChanges;
import org.jspecify.annotations.Nullable;

/**
 * Handles the paths in which an application uses the new name of a renamed component. A document does not say which record it holds, so a
 * path is never redirected on suspicion: it follows a note of {@link MirroredRegister}, or else it is refused where it would miss the component's field.
 * The log names a path that may miss it, and one that a program of a release up to 0.3.0 may use, since that program has to keep working.
 */
final class RenamedPaths {
    private RenamedPaths() {}

    /**
     * Returns the name of the field that the last name of a path means.
     *
     * @throws IllegalArgumentException if the document there has only fields of a record, and holds that component under another name
     * without a note, and the name is no {@linkplain EarlyNames early name}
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
        Document document = documents.isEmpty() ? null : documents.get(0);
        if (document != null && !document.kindsOf(name).isEmpty()) {
            return name;
        }
        if (document != null && !document.kindsOf(MirroredRegister.noteOf(name)).isEmpty()) {
            return Objects.requireNonNullElse(
                    MirroredRegister.onlyNameOf(
                            Place.all(root, parent, List.of(name)).get(0)),
                    name);
        }
        records.forEach(record -> check(document, name, record, changes));
        return name;
    }

    private static void check(@Nullable Document document, String name, Class<?> record, DeclaredChanges changes) {
        RecordHistory history = new RecordHistory(changes.componentsOf(record));
        String written = history.writtenNameFor(name);
        if (written == null || (document != null && history.usesEarlyNames(List.of(document)))) {
            return;
        }
        boolean hasField = document != null && !document.kindsOf(written).isEmpty();
        boolean fitsRecord = document == null || history.explains(document);
        if (hasField && fitsRecord && !EarlyNames.isEarlyIn(changes, record, name)) {
            throw new IllegalArgumentException("this document holds the renamed component '" + name + "' of "
                    + record.getName() + " under its first name: use '" + written
                    + "' in paths and maps, or read and write the record. If the document holds something else, write its field '"
                    + name + "' first, or through a record of its own");
        }
        if (hasField || fitsRecord) {
            new Advice(record, record.getName() + "." + name).onPathWithNewName(written);
        }
    }

    /** Returns the register of which a place is the copy under a new name; null if it is none. */
    static @Nullable Place originalOf(Place place) {
        return place.document()
                        .declaredChanges()
                        .recordsRenamingTo(place.lastName())
                        .isEmpty()
                ? null
                : MirroredRegister.originalOf(place);
    }
}
