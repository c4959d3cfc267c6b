// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.lang.reflect.InvocationTargetException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a constructor leaves out items, a nested record, the end of a text or a part of a count. A write keeps what its author has not seen, so the
 * next read may then rightly show more than was written.
 */
final class HiddenContent {

    private HiddenContent() {}

    /**
     * Compares a value with what is stored for it.
     *
     * @param stored the plain form of its field
     */
    static boolean isIn(@Nullable Object stored, @Nullable Object shown) {
        return switch (shown) {
            case null -> stored instanceof Map;
            case Optional<?> optional -> isIn(stored, optional.orElse(null));
            case Map<?, ?> map -> stored instanceof Map<?, ?> all && isInParts(all.values(), map.values());
            case Collection<?> items -> stored instanceof Collection<?> all && isInParts(all, items);
            default ->
                stored instanceof Map<?, ?> fields
                        && RecordType.describes(shown.getClass())
                        && RecordType.of(shown.getClass()).parts().stream()
                                .anyMatch(part -> isInComponent(fields.get(part.name()), shown, part));
        };
    }

    /* The constructor may have changed the keys and the order, so a part counts as whole if it is so beside any stored one. */
    private static boolean isInParts(Collection<?> stored, Collection<?> shown) {
        return stored.size() > shown.size()
                || stored.stream()
                        .anyMatch(one -> !shown.isEmpty() && shown.stream().allMatch(part -> isIn(one, part)));
    }

    private static boolean isInComponent(@Nullable Object stored, Object record, RecordPart part) {
        Object shown = part.valueIn(record);
        MergeAs declared = part.annotation(MergeAs.class);
        return switch (declared == null ? Kind.DOCUMENT : declared.value()) {
            case REGISTER, MULTI_VALUE, FLAG -> false;
            case COUNTER ->
                shown instanceof Number count
                        && count.longValue() != (stored instanceof Number number ? number.longValue() : 0);
            case TEXT, RICH_TEXT ->
                stored instanceof List
                        || String.valueOf(stored).strip().length()
                                > String.valueOf(shown).length();
            case LIST, MOVABLE_LIST ->
                stored instanceof List<?> all
                        && shown instanceof List<?> items
                        && (mergesCopies(record, part, items) ? new HashSet<>(all).size() : all.size()) > items.size();
            case SET, DOCUMENT -> isIn(stored, shown);
        };
    }

    private static boolean mergesCopies(Object record, RecordPart list, List<?> items) {
        if (items.isEmpty()) {
            return false;
        }
        RecordType type = RecordType.of(record.getClass());
        List<?> twice = List.of(items.get(0), items.get(0));
        try {
            Object other = type.construct(type.parts().stream()
                    .map(part -> part.equals(list) ? twice : part.valueIn(record))
                    .toArray());
            return list.valueIn(other) instanceof List<?> result && result.size() == 1;
        } catch (InvocationTargetException _) {
            return false;
        }
    }
}
