// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.crdt4j.yjs.wire.Json;

/**
 * Formats a page as XML: elements with their attributes; text is wrapped in an element for each of its attributes. A type that has attributes
 * but no name is a {@code node}.
 */
final class XmlWriter {

    private static final String NAMELESS = "node";

    private final StringBuilder out = new StringBuilder();
    private final ReportSize size;

    /* the length of the output that the size includes */
    private int counted;

    private XmlWriter(ReportSize size) {
        this.size = size;
    }

    static String of(Branch branch, int depth) {
        XmlWriter writer = new XmlWriter(branch.store.reportSize);
        writer.write(branch, depth);
        return writer.out.toString();
    }

    private void write(Branch branch, int depth) {
        Plain.checkDepth(depth);
        String name = branch.hasName() ? branch.name() : branch.hasEntries() ? NAMELESS : null;
        if (name != null) {
            open(name, Structure.entries(branch, depth));
        }
        for (YText.Run run : YText.runs(branch)) {
            write(run, depth);
        }
        if (name != null) {
            close(name);
        }
    }

    private void write(YText.Run run, int depth) {
        List<String> names = new ArrayList<>(run.attributes().keySet());
        Collections.sort(names);
        for (String name : names) {
            open(name, run.attributes().get(name) instanceof Map<?, ?> more ? more : Map.of());
        }
        if (run.content() instanceof YType inside) {
            write(inside.branch, depth + 1);
        } else {
            escape(run.content());
        }
        Collections.reverse(names);
        names.forEach(this::close);
    }

    private void open(String name, Map<?, ?> attributes) {
        out.append('<');
        name(name);
        attributes.forEach((key, value) -> {
            if (value != null) {
                out.append(' ');
                name(String.valueOf(key));
                out.append("=\"");
                escape(value);
                out.append('"');
            }
        });
        out.append('>');
    }

    private void close(String name) {
        out.append("</");
        name(name);
        out.append('>');
    }

    /* Names come from browsers. A character that no name may have is written as in SQL/XML, a space as _x0020_; so names stay distinct. */
    private void name(String name) {
        if (name.isEmpty()) {
            out.append("_x_");
        }
        for (int i = 0; i < name.length(); i++) {
            count();
            char c = name.charAt(i);
            boolean isAllowed = isLetter(c)
                    || (c == '_' && !name.startsWith("x", i + 1))
                    || (i > 0 && ((c >= '0' && c <= '9') || c == '-' || c == '.' || c == ':'));
            if (isAllowed) {
                out.append(c);
            } else {
                out.append("_x").append(String.format("%04X", (int) c)).append('_');
            }
        }
    }

    private static boolean isLetter(char c) {
        return Character.isLetter(c) && (c < 0x80 || (c >= 0xc0 && c < 0x2000) || (c > 0x3000 && c < 0xd800));
    }

    private void count() {
        size.add((long) ReportSize.CHARACTER * (out.length() - counted));
        counted = out.length();
    }

    private String json(Object value) {
        size.addValue(value);
        return Json.write(value);
    }

    private void escape(Object value) {
        String text = value instanceof String string ? string : json(value);
        for (int i = 0; i < text.length(); i++) {
            count();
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
