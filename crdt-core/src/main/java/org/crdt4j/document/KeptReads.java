// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotStore;
import org.crdt4j.map.KeyStore;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what was read from a nested document, so that the next read builds only what has changed.
 *
 * <p>The result is {@linkplain DotMap#derived derived} from the store, so transactions share it, and it is freed with the store. A store keeps
 * the results of at most two readers, each with the version of the store that it was read from.
 */
final class KeptReads {

    /** Reads a document. Its result must be immutable. */
    interface Reader<V> {

        /**
         * Returns the result for the present fields.
         *
         * @param earlier the result for another version of them, or null
         * @param changed the fields that differ from that version
         */
        V read(@Nullable V earlier, Set<Field> changed);
    }

    private KeptReads() {}

    /**
     * Returns the kept result if the document has not changed, and otherwise that of the reader.
     *
     * @param owner identifies the reader
     */
    static <V> V of(Document document, Object owner, Reader<V> reader) {
        DotMap<Field, KeyStore<FieldStore>> store = document.frozenStore();
        return store.derived(owner, whole -> reader.read(null, Set.of()), (earlier, other) -> {
            Set<Field> changed = new HashSet<>();
            other.forEachDifference(store, (field, before, after) -> {
                if (before == null || after == null || !isOnlyTouched(before, after)) {
                    changed.add(field);
                }
            });
            return changed.isEmpty() ? earlier : reader.read(earlier, changed);
        });
    }

    /** Returns the names of some fields, and the names that those of them which are notes refer to. */
    static Set<String> namesOf(Set<Field> fields) {
        Set<String> names = new HashSet<>();
        for (Field field : fields) {
            names.add(field.name());
            names.add(Objects.requireNonNullElse(Copies.notedBy(field), field.name()));
        }
        return names;
    }

    /* Each edit of an item touches the order of its list. A join then copies the table of that order, but shares its rows. */
    private static boolean isOnlyTouched(KeyStore<FieldStore> before, KeyStore<FieldStore> after) {
        return before.child().kind() == Kind.MOVABLE_LIST
                && before.alive().isEmpty() == after.alive().isEmpty()
                && before.child().content() instanceof DotMap<?, ?> order
                && haveSameRows(order, after.child().content());
    }

    @SuppressWarnings("unchecked") // the contents of one kind have one class
    private static <K, S extends DotStore<S>> boolean haveSameRows(DotMap<K, S> one, DotStore<?> other) {
        boolean[] differ = {false};
        one.forEachDifference((DotMap<K, S>) other, (key, before, after) -> differ[0] = true);
        return !differ[0];
    }
}
