// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts shared types to the values of JSON, with the formatting and attributes that {@link Plain} omits: pages as ProseMirror has them,
 * formatted texts as Quill has them. The result depends on the content alone, not on the kinds that were requested of roots.
 */
final class Structure {

    private Structure() {}

    /** Returns the roots that have content. */
    static Map<String, Object> of(Store store) {
        Map<String, Object> roots = new LinkedHashMap<>();
        store.shownRoots().forEach((name, root) -> {
            if (!root.isEmpty()) {
                roots.put(name, of(root, 0));
            }
        });
        return Collections.unmodifiableMap(roots);
    }

    private static Object of(Branch branch, int depth) {
        Plain.checkDepth(depth);
        boolean isOpen = branch.item == null || branch.kind == Branch.FRAGMENT;
        return switch (isOpen ? Plain.likelyKind(branch) : branch.kind) {
            case Branch.MAP, Branch.HOOK -> entries(branch, depth);
            case Branch.ARRAY -> list(branch, depth);
            case Branch.ELEMENT -> ProseMirrorReader.node(branch, depth);
            case Branch.FRAGMENT -> isPage(branch) ? ProseMirrorReader.node(branch, depth) : text(branch, depth);
            default -> text(branch, depth);
        };
    }

    private static boolean isPage(Branch branch) {
        for (Item item = branch.start; item != null; item = item.right) {
            if (item.visible() > 0 && (item.kind != Item.TYPE || item.branch().kind != Branch.ELEMENT)) {
                return false;
            }
        }
        return true;
    }

    static Map<String, @Nullable Object> entries(Branch branch, int depth) {
        Map<String, @Nullable Object> entries = branch.entries();
        entries.replaceAll((key, content) -> value(content, depth));
        return Collections.unmodifiableMap(entries);
    }

    private static List<@Nullable Object> list(Branch branch, int depth) {
        List<@Nullable Object> list = new ArrayList<>();
        for (Item item = branch.start; item != null; item = item.right) {
            if (item.visible() > 0) {
                Plain.contents(item).forEach(content -> list.add(value(content, depth)));
            }
        }
        return Collections.unmodifiableList(list);
    }

    private static Object text(Branch branch, int depth) {
        List<YText.Run> runs = YText.runs(branch);
        if (!branch.hasEntries()
                && runs.stream().allMatch(run -> run.attributes().isEmpty() && run.content() instanceof String)) {
            return Plain.text(branch);
        }
        List<Map<String, Object>> parts = new ArrayList<>();
        for (YText.Run run : runs) {
            Object content = run.content() instanceof YType inside ? of(inside.branch, depth + 1) : run.content();
            parts.add(attributed("insert", content, run.attributes()));
        }
        return attributed("ops", Collections.unmodifiableList(parts), entries(branch, depth));
    }

    private static Map<String, Object> attributed(
            String key, Object content, Map<String, ? extends @Nullable Object> attributes) {
        Map<String, Object> part = new LinkedHashMap<>();
        part.put(key, content);
        if (!attributes.isEmpty()) {
            part.put("attributes", attributes);
        }
        return Collections.unmodifiableMap(part);
    }

    private static @Nullable Object value(@Nullable Object content, int depth) {
        return content instanceof Branch inside ? of(inside, depth + 1) : Plain.ofValue(content);
    }
}
