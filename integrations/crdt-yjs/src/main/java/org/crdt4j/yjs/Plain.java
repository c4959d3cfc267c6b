// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.yjs.wire.Values;
import org.jspecify.annotations.Nullable;

/** Converts shared types to plain values. */
final class Plain {

    /** The placeholder for an embedded value in a text. */
    static final char EMBEDDED = '\ufffc';

    /* a browser can nest types to any depth */
    private static final int DEPTH = 500;

    private Plain() {}

    static Object of(Branch branch) {
        return of(branch, 0);
    }

    private static Object of(Branch branch, int depth) {
        checkDepth(depth);
        return switch (branch.kind == Branch.UNKNOWN ? likelyKind(branch) : branch.kind) {
            case Branch.TEXT, Branch.XML_TEXT -> text(branch);
            case Branch.MAP, Branch.HOOK -> map(branch, depth);
            case Branch.ELEMENT, Branch.FRAGMENT ->
                new XmlWriter().write(branch).toString();
            default -> list(branch, depth);
        };
    }

    static void checkDepth(int depth) {
        if (depth > DEPTH) {
            throw new LimitExceededException("shared types with more than " + DEPTH + " levels");
        }
    }

    /* Guesses the kind of a root that was not requested yet, from its content. */
    static int likelyKind(Branch root) {
        for (Item item = root.start; item != null; item = item.right) {
            if (item.kind == Item.TEXT || item.kind == Item.FORMAT) {
                return Branch.TEXT;
            }
            if (item.kind == Item.TYPE && item.branch().kind >= Branch.ELEMENT) {
                return Branch.FRAGMENT;
            }
        }
        return root.start == null && !root.map.isEmpty() ? Branch.MAP : Branch.ARRAY;
    }

    static String text(Branch branch) {
        StringBuilder out = new StringBuilder(branch.length);
        for (Item item = branch.start; item != null; item = item.right) {
            if (item.kind == Item.TEXT && !item.deleted) {
                out.append(item.text().toString()); // a String is copied at once
            } else if (item.visible() > 0) {
                out.append(String.valueOf(EMBEDDED).repeat(item.visible()));
            }
        }
        return out.toString();
    }

    private static List<@Nullable Object> list(Branch branch, int depth) {
        List<@Nullable Object> list = new ArrayList<>(Math.min(branch.length, 1024));
        for (Item item = branch.start; item != null; item = item.right) {
            if (item.visible() > 0) {
                contents(item).forEach(content -> list.add(of(content, depth)));
            }
        }
        return Collections.unmodifiableList(list);
    }

    /** Returns the visible elements of an item as they are stored. */
    static List<? extends @Nullable Object> contents(Item item) {
        return switch (item.kind) {
            case Item.VALUES, Item.JSON -> item.values();
            case Item.TEXT ->
                item.text().chars().mapToObj(c -> String.valueOf((char) c)).toList();
            default -> Collections.singletonList(item.content);
        };
    }

    private static Map<String, @Nullable Object> map(Branch branch, int depth) {
        Map<String, @Nullable Object> map = new TreeMap<>();
        branch.map.forEach((key, item) -> {
            if (!item.deleted) {
                map.put(key, of(item.lastValue(), depth));
            }
        });
        return Collections.unmodifiableMap(map);
    }

    private static @Nullable Object of(@Nullable Object content, int depth) {
        return content instanceof Branch inside ? of(inside, depth + 1) : ofValue(content);
    }

    /** Converts a stored value that is not a shared type. */
    static @Nullable Object ofValue(@Nullable Object content) {
        return content instanceof Item.Guest guest ? Map.of("guid", guest.guid()) : Values.shown(content);
    }
}
