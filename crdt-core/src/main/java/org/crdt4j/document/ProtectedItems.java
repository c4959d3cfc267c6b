// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.error.CrdtException;

/**
 * Finds out whether a change of a document changes one component of the items of a list or a map, such as {@code lines.price}. An item that
 * is absent counts as having the default. Immutable.
 *
 * <p>It visits only the items whose stores differ. It visits all items of a collection if the record around it is added, removed or deleted.
 */
@InternalApi
public final class ProtectedItems {

    private final Policy<?> root;
    private final List<String> path;

    private ProtectedItems(Policy<?> root, List<String> path) {
        this.root = root;
        this.path = path;
    }

    /**
     * Returns the check for a path, or an empty result if the path leads through no list or map.
     *
     * @param path the names of components, with dots between them
     * @throws IllegalArgumentException if there is no such component, or if it is not stored in a field of its own
     */
    public static Optional<ProtectedItems> of(Class<?> type, String path) {
        List<String> names = List.of(path.split("\\.", -1));
        Policy<?> policy = Policy.ofAny(type);
        boolean hasItems = false;
        for (String name : names.subList(0, names.size() - 1)) {
            Component component = policy.named(name);
            hasItems |= !component.isRecord();
            policy = recordsIn(component.field())
                    .orElseThrow(() -> new IllegalArgumentException("'" + path + "' cannot be protected, because '"
                            + name + "' holds no records that are stored field by field. Declare a list of records with"
                            + " @MergeById and a map of records with @MergeByKey, or protect all of '" + name + "'"));
        }
        Component unused = policy.named(names.get(names.size() - 1));
        return hasItems ? Optional.of(new ProtectedItems(Policy.ofAny(type), names)) : Optional.empty();
    }

    /** Returns the check for a path that leads through no list or map. */
    public static ProtectedItems ofField(Class<?> type, String path) {
        return new ProtectedItems(Policy.ofAny(type), List.of(path.split("\\.", -1)));
    }

    private static Optional<Policy<?>> recordsIn(FieldForm form) {
        MapForm map = form.entries();
        if (map != null) {
            return recordsIn(map.values());
        } else if (form.compound() instanceof ListForm list) {
            return Optional.of(list.items().record().nested());
        }
        return form.kind() == Kind.DOCUMENT ? Optional.of(form.nested()) : Optional.empty();
    }

    /**
     * Returns whether a change alters the component of an item, or stores something that a later merge could show in its place.
     *
     * @param deletes tells whether the change is known to delete the document at a path
     */
    public boolean isChanged(Document before, Document after, Predicate<List<String>> deletes) {
        return inRecord(after.bound(root), path, ComparedPlace.rootOf(before, after, deletes));
    }

    private static boolean inRecord(Policy<?> policy, List<String> names, ComparedPlace record) {
        if (isInSameRecord(policy, names)) {
            return new ProtectedValue(policy, names).isChanged(record);
        }
        Component component = policy.named(names.get(0));
        FieldForm form = component.field();
        ComparedPlace place = record.at(component.storedNames());
        if (place.isWrittenAs(
                kind -> form.compound() != null ? kind != Kind.DOCUMENT : !component.mayBeStoredAs(kind))) {
            return true;
        }
        List<String> rest = names.subList(1, names.size());
        return component.isRequiredRecord() ? inRecord(form.nested(), rest, place) : inValue(form, rest, place);
    }

    /* Returns whether a path leads only through records that are always present. */
    private static boolean isInSameRecord(Policy<?> policy, List<String> names) {
        Component component = policy.named(names.get(0));
        return names.size() == 1
                || (component.isRequiredRecord() && isInSameRecord(component.nested(), names.subList(1, names.size())));
    }

    /* The value is a map, a list, or a record that may be absent. */
    private static boolean inValue(FieldForm form, List<String> names, ComparedPlace place) {
        MapForm map = form.entries();
        if (map != null) {
            return inMap(map, names, place);
        } else if (form.compound() instanceof ListForm list) {
            return inList(list.items(), names, place);
        }
        Policy<?> policy = form.nested();
        return inRecord(policy, names, place.shownIf(documents -> !isHidden(policy, documents)));
    }

    private static boolean isHidden(Policy<?> policy, List<Document> documents) {
        return ProtectedValue.orFault(
                        () -> new Remainders(policy).ofNested(documents, 1).orNull())
                == null;
    }

    private static boolean inMap(MapForm map, List<String> names, ComparedPlace place) {
        for (String name : place.namesToVisit()) {
            Set<String> stored = new LinkedHashSet<>();
            try {
                map.keys()
                        .keyOf(name, name)
                        .ifPresent(key -> stored.addAll(map.keys().namesOf(key)));
            } catch (CrdtException | ArithmeticException unfit) { // such a key makes all entries unreadable
                if (place.at(List.of(name)).isWrittenAs(kind -> true)) {
                    return true;
                }
            }
            stored.add(name);
            ComparedPlace entry = place.at(new ArrayList<>(stored));
            if (entry.isWrittenAs(kind -> kind != Kind.DOCUMENT) || inValue(map.values(), names, entry)) {
                return true;
            }
        }
        return false;
    }

    private static boolean inList(ItemForm items, List<String> names, ComparedPlace list) {
        /* Items from before the list was merged by id have no fields to compare, and a new item would hide the one with its id. */
        if (ListForm.FORMER_KINDS.stream().anyMatch(list::has)) {
            return list.differs();
        }
        for (String name : list.namesToVisit()) {
            ComparedPlace place = list.at(List.of(name));
            ComparedPlace item = place.shownAtFirst(StoredItems::isItem);
            if (place.isWrittenAs(kind -> kind != Kind.DOCUMENT && !new FieldName(name, kind).equals(StoredItems.ORDER))
                    || (hasOtherId(items, name, item.shownAfter()) && !hasOtherId(items, name, item.shownBefore()))
                    || inRecord(items.record().nested(), names, item)) {
                return true;
            }
        }
        return false;
    }

    /* Another id would make the protected value that of another item. */
    private static boolean hasOtherId(ItemForm items, String name, List<Document> item) {
        ProtectedValue id =
                new ProtectedValue(items.record().nested(), List.of(items.id().name()));
        return !item.isEmpty()
                && !Objects.equals(
                        name, ProtectedValue.orFault(() -> items.names().nameOf(id.valueIn(item))));
    }
}
