// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the nested records and the items that a record leaves out because they are {@link Refused}. Takes time for the whole document. */
final class HiddenParts {

    private final Map<Path, Refused> found = new LinkedHashMap<>();

    private HiddenParts() {}

    /** Returns the outermost hidden parts in some components of a document's record, by the paths of their fields. */
    static Map<Path, Refused> in(List<Component> components, Document root) {
        HiddenParts parts = new HiddenParts();
        parts.inRecord(components, List.of(root), List.of());
        return parts.found;
    }

    private void inRecord(List<Component> components, List<Document> documents, List<String> path) {
        for (Component component : components) {
            inField(component.field(), documents, component.storedNames(), component::hides, path);
        }
    }

    private void inField(
            FieldForm form, List<Document> parents, List<String> names, Predicate<Refused> hides, List<String> above) {
        List<Document> documents = form.kind() == Kind.DOCUMENT ? FieldForm.documentsIn(parents, names) : List.of();
        if (documents.isEmpty()) {
            return;
        }
        List<String> path =
                Stream.concat(above.stream(), Stream.of(names.get(0))).toList();
        MapForm entries = form.entries();
        if (entries != null) {
            for (Object key : entries.keysIn(documents, names.get(0))) {
                inField(entries.values(), documents, entries.keys().namesOf(key), any -> true, path);
            }
        } else if (form.compound() instanceof ListForm list) {
            documents.forEach(items -> inList(list, items, path));
        } else if (form.nested().readPart(documents, path.size() + 1) instanceof Refused refused
                && hides.test(refused)) {
            found.put(new Path(path, Kind.DOCUMENT), refused);
        } else {
            inRecord(form.nested().components(), documents, path);
        }
    }

    private void inList(ListForm list, Document items, List<String> path) {
        for (String name : StoredItems.namesIn(items)) {
            if (FieldForm.documentsIn(List.of(items), List.of(name)).stream().anyMatch(StoredItems::isItem)) {
                inField(list.item(), List.of(items), List.of(name), any -> true, path);
            }
        }
    }
}
