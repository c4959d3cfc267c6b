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
        boolean isOpen = branch.kind == Branch.UNKNOWN || (branch.kind == Branch.FRAGMENT && branch.item != null);
        return switch (isOpen ? likelyKind(branch) : branch.kind) {
            case Branch.TEXT, Branch.XML_TEXT -> text(branch);
            case Branch.MAP, Branch.HOOK -> map(branch, depth);
            case Branch.ELEMENT, Branch.FRAGMENT -> XmlWriter.of(branch, depth);
            default -> list(branch, depth);
        };
    }

    static void checkDepth(int depth) {
        if (depth > DEPTH) {
            throw new LimitExceededException("shared types with more than " + DEPTH + " levels");
        }
    }

    /**
     * Guesses a kind from the content: documents do not contain the kinds of their roots, and Yjs 14 writes every type without a name as a
     * fragment. What no simpler kind can show is a fragment.
     */
    static int likelyKind(Branch branch) {
        if (branch.hasEntries()) {
            return branch.length == 0 ? Branch.MAP : Branch.FRAGMENT;
        }
        boolean isText = false;
        boolean hasTypes = false;
        for (Item item = branch.start; item != null; item = item.right) {
            if (item.deleted) {
                continue;
            }
            isText |= item.isOfText();
            if (item.kind == Item.TYPE) {
                hasTypes = true;
                if (!isText && (item.branch().hasName() || item.branch().kind == Branch.XML_TEXT)) {
                    return Branch.FRAGMENT;
                }
            }
        }
        if (isText) {
            return hasTypes ? Branch.FRAGMENT : Branch.TEXT;
        }
        if (branch.start == null && !branch.map.isEmpty()) {
            return Branch.MAP;
        }
        return branch.length == 0 && branch.item != null ? Branch.FRAGMENT : Branch.ARRAY;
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

    static List<@Nullable Object> list(Branch branch, int depth) {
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
            case Item.TEXT -> {
                item.parent().store.reportSize.add((long) ReportSize.OBJECT * item.length);
                yield item.text()
                        .chars()
                        .mapToObj(c -> String.valueOf((char) c))
                        .toList();
            }
            default -> Collections.singletonList(item.content);
        };
    }

    static Map<String, @Nullable Object> map(Branch branch, int depth) {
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
