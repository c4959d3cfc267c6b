// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.error.IncompatibleTypeException;

/** Keeps a change by path from creating a field that the record of its document would not read, or that would hide another one. */
final class PathKinds {

    private PathKinds() {}

    /** Refuses a change of a field unless it exists, or its name is free for its kind. A document without a record has no rule for that. */
    static void check(Document root, List<String> path, Kind kind) {
        if (!root.stores(Deletions.MARK)
                || root.readAt(path, kind, live -> true).isPresent()) {
            return;
        }
        StoredLayout layout = StoredLayout.of(root.layouts());
        Document parent = root;
        for (int level = 0; level < path.size(); level++) {
            FieldName field = new FieldName(path.get(level), level == path.size() - 1 ? kind : Kind.DOCUMENT);
            Object live = parent == null ? null : parent.field(field).orElse(null);
            if (live == null && !field.equals(StoredItems.ORDER)) {
                List<String> names = path.subList(0, level + 1);
                Set<Kind> others = parent == null ? Set.of() : storedKinds(parent, field.name());
                Set<Kind> expected = others.isEmpty() ? layout.kindsAt(names) : others;
                if (!expected.isEmpty() && !expected.contains(field.kind())) {
                    throw refusal(root, names, expected.iterator().next(), field.kind());
                }
            }
            parent = live instanceof Document nested ? nested : null;
        }
    }

    /* A register with a default is no content: a component that has got another kind starts empty beside it. */
    private static Set<Kind> storedKinds(Document document, String name) {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        kinds.addAll(document.kindsOf(name));
        if (!UnreadFields.isWritten(document, new FieldName(name, Kind.REGISTER))) {
            kinds.remove(Kind.REGISTER);
        }
        return kinds;
    }

    private static IncompatibleTypeException refusal(Document root, List<String> path, Kind stored, Kind wanted) {
        return new IncompatibleTypeException(
                "the field " + String.join("/", path) + " of " + root.description() + " is a " + stored
                        + ", and cannot be changed as a " + wanted + ": " + callFor(stored)
                        + ". If its component has got another kind, make this change through the record");
    }

    private static String callFor(Kind kind) {
        return switch (kind) {
            case REGISTER -> "call assign";
            case MULTI_VALUE -> "call assignMultiValue";
            case COUNTER -> "call increment";
            case SET -> "call add or remove";
            case FLAG -> "call enable or disable";
            case DOCUMENT -> "name a field within it, or call records for a list that merges by id";
            case LIST -> "call updateList";
            case TEXT -> "call updateText";
            case MOVABLE_LIST -> "call updateMovableList";
            case RICH_TEXT -> "call updateRichText";
        };
    }
}
