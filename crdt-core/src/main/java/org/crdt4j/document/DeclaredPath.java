// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.error.IncompatibleTypeException;
import org.jspecify.annotations.Nullable;

/** What the class of a document declares along a path. */
final class DeclaredPath {

    /** The record at a path. */
    record Enclosing(Policy<?> policy, List<String> path) {}

    /** The records on the way to the field, beginning with the outermost one. */
    final List<Enclosing> records = new ArrayList<>(2);

    /** The form of the field, or null if the class does not have it. */
    @Nullable
    FieldForm field;

    /** The component whose field it is; null for the entry of a map or an item. */
    @Nullable
    Component component;

    /** Whether the path leads into a list that merges by id. */
    boolean isInItem;

    /** The first name that is no key of its map, as its number in the path, with the form of the keys. */
    int unfitLevel = -1;

    @Nullable
    KeyForm unfitKeys;

    DeclaredPath(Policy<?> outermost, List<String> path) {
        field = componentOf(outermost, path, 0);
        for (int level = 1; field != null && level < path.size(); level++) {
            field = below(field, path, level);
        }
    }

    private @Nullable FieldForm componentOf(Policy<?> record, List<String> path, int level) {
        records.add(new Enclosing(record, path.subList(0, level)));
        List<Component> owners = record.ownersOf(new FieldName(path.get(level), Kind.REGISTER));
        component = owners.size() == 1 ? owners.get(0) : null;
        return component == null ? null : declared(component.field());
    }

    private @Nullable FieldForm below(FieldForm outer, List<String> path, int level) {
        component = null;
        MapForm map = outer.entries();
        if (map != null) {
            if (unfitKeys == null && !isKey(map.keys(), path.get(level))) {
                unfitKeys = map.keys();
                unfitLevel = level;
            }
            return declared(map.values());
        } else if (outer.compound() instanceof ListForm list) {
            isInItem = true;
            return path.get(level).equals(StoredItems.ORDER.name()) ? null : list.item();
        }
        return outer.holdsRecord() ? componentOf(outer.nested(), path, level) : null;
    }

    private static FieldForm declared(FieldForm form) {
        return form.compound() instanceof FormerRegister former ? former.declared() : form;
    }

    private static boolean isKey(KeyForm keys, String name) {
        try {
            return keys.keyOf(name, name).isPresent();
        } catch (IncompatibleTypeException | ArithmeticException _) {
            return false;
        }
    }
}
