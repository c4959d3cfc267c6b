// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.yjs.wire.ByteOutput;
import org.crdt4j.yjs.wire.Values;
import org.jspecify.annotations.Nullable;

/** Builds the page that y-prosemirror would build of ProseMirror's JSON, in a document of its own. */
final class ProseMirrorWriter {

    private static final int HASH_BYTES = 6;

    /* Without a schema, only the present page shows which marks can overlap, and whether its editors use Yjs 14. */
    private final Set<String> overlapping = new HashSet<>();
    private boolean isFlat;

    private ProseMirrorWriter() {}

    /**
     * Returns the content of a node in the style of the present page.
     *
     * @throws IllegalArgumentException if it is no node
     */
    static Branch build(Map<?, ?> node, Branch present) {
        ProseMirrorWriter writer = new ProseMirrorWriter();
        writer.study(present);
        String type = type(node);
        if (type.equals("text") || (present.hasName() && !type.equals(present.name()))) {
            throw new IllegalArgumentException(
                    "expected a node of the type " + (present.hasName() ? present.name() : "doc") + ", not " + type);
        }
        YDocument document = new YDocument();
        YXmlFragment page = document.xml("page");
        document.update(() -> writer.fill(page, node, 0));
        return page.branch;
    }

    private void study(Branch top) {
        Deque<Branch> branches = new ArrayDeque<>(List.of(top));
        while (!branches.isEmpty()) {
            Branch branch = branches.remove();
            for (Item item = branch.start; item != null; item = item.right) {
                if (item.isActiveMark()) {
                    String type = ProseMirrorReader.markType(item.mark().name());
                    if (!type.equals(item.mark().name())) {
                        overlapping.add(type);
                    }
                } else if (!item.deleted && item.kind == Item.TYPE) {
                    branches.add(item.branch());
                }
                isFlat |= !item.deleted && item.kind == Item.TEXT && branch.kind == Branch.ELEMENT;
            }
        }
    }

    private void fill(YXmlFragment parent, Map<?, ?> node, int depth) {
        Plain.checkDepth(depth + 1);
        attributes(node).forEach((name, value) -> {
            if (value != null) {
                parent.asMap().put(name, value);
            }
        });
        YText text = null;
        for (Map<?, ?> child : objects(node, "content")) {
            String type = type(child);
            if (!type.equals("text")) {
                text = null;
                fill(insertElement(parent, type, child), child, depth + 1);
            } else if (child.get("text") instanceof String characters) {
                if (text == null) {
                    text = isFlat ? parent.asText() : parent.insertText(parent.size());
                }
                text.insert(text.length(), characters, marks(child));
            } else {
                throw new IllegalArgumentException("a node of the type text needs a string as its 'text'");
            }
        }
    }

    /* Yjs 13 has no place for the marks of a node that is no text. */
    private YXmlFragment insertElement(YXmlFragment parent, String type, Map<?, ?> node) {
        if (!isFlat) {
            return parent.insertElement(parent.size(), type);
        }
        YXmlElement element = parent.asText().insertElement(parent.size(), type);
        parent.asText().format(parent.size() - 1, 1, marks(node));
        return element;
    }

    private Map<String, Object> marks(Map<?, ?> node) {
        List<Map<?, ?>> marks = objects(node, "marks");
        Set<String> seen = new HashSet<>();
        Set<String> repeated = new HashSet<>();
        marks.forEach(mark -> {
            if (!seen.add(type(mark))) {
                repeated.add(type(mark));
            }
        });
        Map<String, Object> attributes = new LinkedHashMap<>();
        for (Map<?, ?> mark : marks) {
            String type = type(mark);
            Map<String, @Nullable Object> more = attributes(mark);
            boolean canOverlap = overlapping.contains(type) || repeated.contains(type);
            attributes.put(canOverlap ? type + "--" + hash(type, more) : type, more);
        }
        return attributes;
    }

    /* SHA-256 of the mark, folded to six bytes */
    private static String hash(String type, Map<String, @Nullable Object> attributes) {
        Map<String, Object> mark = new LinkedHashMap<>();
        mark.put("type", type);
        if (!attributes.isEmpty()) {
            mark.put("attrs", attributes);
        }
        ByteOutput encoded = new ByteOutput();
        encoded.value(mark);
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(encoded.toBytes());
            for (int i = HASH_BYTES; i < digest.length; i++) {
                digest[i % HASH_BYTES] ^= digest[i];
            }
            return Base64.getEncoder().encodeToString(Arrays.copyOf(digest, HASH_BYTES));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }

    private static String type(Map<?, ?> node) {
        if (node.get("type") instanceof String type && !type.isEmpty()) {
            return type;
        }
        throw new IllegalArgumentException("each node and mark needs a string as its 'type'");
    }

    @SuppressWarnings("unchecked") // Values has checked the keys
    private static Map<String, @Nullable Object> attributes(Map<?, ?> node) {
        Object attributes = Values.ofJson(node.get("attrs"));
        if (attributes != null && !(attributes instanceof Map)) {
            throw new IllegalArgumentException("'attrs' of " + type(node) + " must be an object");
        }
        return (Map<String, @Nullable Object>) (attributes == null ? Map.of() : attributes);
    }

    @SuppressWarnings("unchecked") // each element is checked
    private static List<Map<?, ?>> objects(Map<?, ?> node, String key) {
        Object value = node.get(key);
        if (value == null) {
            return List.of();
        }
        if (value instanceof List<?> list && list.stream().allMatch(Map.class::isInstance)) {
            return (List<Map<?, ?>>) list;
        }
        throw new IllegalArgumentException("'" + key + "' of " + type(node) + " must be a list of objects");
    }
}
