// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.yjs.wire.Json;
import org.jspecify.annotations.Nullable;

/** Formats a page as XML: elements with their attributes; text is wrapped in an element for each of its attributes. */
final class XmlWriter {

    private final StringBuilder out = new StringBuilder();
    private int depth;

    StringBuilder write(Branch branch) {
        Plain.checkDepth(++depth);
        if (branch.isText()) {
            writeText(branch);
        } else if (branch.hasName()) {
            Map<String, @Nullable Object> attributes = new TreeMap<>();
            branch.map.forEach((key, item) -> {
                if (!item.deleted) {
                    attributes.put(key, Plain.ofValue(item.lastValue()));
                }
            });
            open(branch.name(), attributes);
            writeChildren(branch);
            close(branch.name());
        } else {
            writeChildren(branch);
        }
        depth--;
        return out;
    }

    private void writeChildren(Branch branch) {
        for (Item item = branch.start; item != null; item = item.right) {
            if (item.visible() > 0 && item.kind == Item.TYPE) {
                write(item.branch());
            }
        }
    }

    private void writeText(Branch branch) {
        for (YText.Run run : YText.runs(branch)) {
            List<String> names = new ArrayList<>(run.attributes().keySet());
            Collections.sort(names);
            for (String name : names) {
                open(name, run.attributes().get(name) instanceof Map<?, ?> more ? more : Map.of());
            }
            if (run.content() instanceof String text) {
                escape(text);
            } else if (run.content() instanceof YType inside) {
                write(inside.branch);
            } else {
                escape(Json.write(run.content()));
            }
            Collections.reverse(names);
            names.forEach(this::close);
        }
    }

    private void open(String name, Map<?, ?> attributes) {
        out.append('<').append(name);
        attributes.forEach((key, value) -> {
            out.append(' ').append(key).append("=\"");
            escape(value instanceof String text ? text : Json.write(value));
            out.append('"');
        });
        out.append('>');
    }

    private void close(String name) {
        out.append("</").append(name).append('>');
    }

    private void escape(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '&' -> out.append("&amp;");
                case '"' -> out.append("&quot;");
                default -> out.append(c);
            }
        }
    }
}
