// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts a page to ProseMirror's JSON. It reads text in nested texts, as Yjs 13 has it, and directly in elements, as Yjs 14 has it. */
final class ProseMirrorReader {

    /* y-prosemirror appends a hash to the names of marks that can overlap, such as comments */
    private static final Pattern HASHED = Pattern.compile("(.*)--[a-zA-Z0-9+/=]{8}");

    private ProseMirrorReader() {}

    static Map<String, Object> node(Branch branch, int depth) {
        Map<String, Object> node = new LinkedHashMap<>();
        node.put("type", branch.hasName() ? branch.name() : "doc");
        if (branch.hasEntries()) {
            node.put("attrs", Structure.entries(branch, depth));
        }
        List<Map<String, Object>> content = new ArrayList<>();
        addContent(branch, content, depth);
        if (!content.isEmpty() || !branch.hasName()) {
            node.put("content", Collections.unmodifiableList(content));
        }
        return Collections.unmodifiableMap(node);
    }

    private static void addContent(Branch branch, List<Map<String, Object>> content, int depth) {
        Plain.checkDepth(depth);
        for (YText.Run run : YText.runs(branch)) {
            Map<String, Object> node = new LinkedHashMap<>();
            if (run.content() instanceof YType inside && inside.branch.hasName()) {
                node.putAll(node(inside.branch, depth + 1));
            } else if (run.content() instanceof YType inside) {
                addContent(inside.branch, content, depth + 1);
            } else if (run.content() instanceof String text && !text.isEmpty()) {
                node.put("type", "text");
                node.put("text", text);
            }
            if (!node.isEmpty()) {
                if (!run.attributes().isEmpty()) {
                    node.put("marks", marks(run.attributes()));
                }
                content.add(Collections.unmodifiableMap(node));
            }
        }
    }

    private static List<Map<String, Object>> marks(Map<String, Object> attributes) {
        List<Map<String, Object>> marks = new ArrayList<>();
        new TreeMap<>(attributes).forEach((name, value) -> {
            Map<String, Object> mark = new LinkedHashMap<>();
            mark.put("type", markType(name));
            if (value instanceof Map<?, ?> more && !more.isEmpty()) {
                mark.put("attrs", more);
            }
            marks.add(Collections.unmodifiableMap(mark));
        });
        return Collections.unmodifiableList(marks);
    }

    /** Returns the type of the mark that an attribute of a text stands for. */
    static String markType(String attribute) {
        Matcher hashed = HASHED.matcher(attribute);
        return hashed.matches() ? hashed.group(1) : attribute;
    }
}
