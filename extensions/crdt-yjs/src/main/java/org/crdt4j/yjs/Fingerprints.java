// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Hashes content, so that equal parts of two documents are found quickly. A collision only costs a larger change. */
final class Fingerprints {

    /* a peer can nest types to any depth, and that must not prevent their removal */
    private static final int DEPTH = 100;

    private final IdentityHashMap<Branch, Integer> known = new IdentityHashMap<>();

    /** Returns the hash of a stored value or a shared type. */
    int of(@Nullable Object content) {
        return of(content, 0);
    }

    private int of(@Nullable Object content, int depth) {
        if (!(content instanceof Branch branch)) {
            return ofValue(content);
        }
        Integer hash = known.get(branch);
        if (hash == null) {
            hash = depth > DEPTH ? 0 : ofType(branch, depth);
            known.put(branch, hash);
        }
        return hash;
    }

    /* Formatting is left out: it is changed in place. */
    private int ofType(Branch branch, int depth) {
        int hash = Objects.hash(branch.kind, branch.name);
        for (Map.Entry<String, @Nullable Object> entry : branch.entries().entrySet()) {
            hash = mix(mix(hash, entry.getKey().hashCode()), of(entry.getValue(), depth + 1));
        }
        for (Item item = branch.start; item != null; item = item.right) {
            for (int offset = 0; offset < item.visible(); offset++) {
                int element = item.kind == Item.TEXT
                        ? item.text().charAt(offset)
                        : of(Plain.contents(item).get(offset), depth + 1);
                hash = mix(hash, element);
            }
        }
        return hash;
    }

    private static int ofValue(@Nullable Object value) {
        int hash = 1;
        if (value instanceof List<?> list) {
            for (Object element : list) {
                hash = mix(hash, ofValue(element));
            }
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += mix(ofValue(entry.getKey()), ofValue(entry.getValue()));
            }
        } else {
            hash = value instanceof byte[] octets ? Arrays.hashCode(octets) : Objects.hashCode(value);
        }
        return hash;
    }

    private static int mix(int hash, int next) {
        return Integer.rotateLeft(hash * 0x9E37_79B1, 15) + next;
    }

    /** Returns the characters in a shared type and those within it. */
    static String words(Branch branch) {
        StringBuilder words = new StringBuilder();
        addWords(branch, words, 0);
        return words.toString();
    }

    private static void addWords(Branch branch, StringBuilder words, int depth) {
        for (Item item = branch.start; item != null; item = item.right) {
            if (!item.deleted && item.kind == Item.TEXT) {
                words.append(item.text());
            } else if (!item.deleted && item.kind == Item.TYPE && depth < DEPTH) {
                addWords(item.branch(), words, depth + 1);
            }
        }
    }
}
