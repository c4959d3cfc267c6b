// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.Map;
import java.util.stream.Stream;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/** Finds whether the edit between two records would replace a value that differs from the one which its author has seen. */
final class Overwrites {

    private Overwrites() {}

    static boolean inRecord(Policy<?> policy, Object shown, Object edited, Object now) {
        return policy.components().stream()
                .anyMatch(it -> inField(it.field(), it.contentIn(shown), it.contentIn(edited), it.contentIn(now)));
    }

    /* Counters, sets, texts and lists of whole values merge, so they replace nothing. */
    private static boolean inField(
            FieldForm form, @Nullable Object shown, @Nullable Object edited, @Nullable Object now) {
        MapForm map = form.entries();
        if (Contents.areSame(shown, edited) || Contents.areSame(shown, now)) {
            return false;
        } else if (form.compound() instanceof FormerRegister former) {
            return inField(former.declared(), shown, edited, now);
        } else if (form.compound() instanceof ListForm list) {
            ItemForm items = list.items();
            return inEntries(list.item(), items.byName(shown), items.byName(edited), items.byName(now));
        } else if (map != null) {
            return inEntries(map.values(), entriesOf(shown), entriesOf(edited), entriesOf(now));
        } else if (form.kind() == Kind.DOCUMENT) {
            return shown == null || edited == null || now == null || inRecord(form.nested(), shown, edited, now);
        }
        return form.kind().isRegister();
    }

    private static boolean inEntries(FieldForm values, Map<?, ?> shown, Map<?, ?> edited, Map<?, ?> now) {
        return Stream.concat(shown.keySet().stream(), edited.keySet().stream().filter(key -> !shown.containsKey(key)))
                .anyMatch(key -> inField(values, shown.get(key), edited.get(key), now.get(key)));
    }

    private static Map<?, ?> entriesOf(@Nullable Object map) {
        return map instanceof Map<?, ?> entries ? entries : Map.of();
    }
}
