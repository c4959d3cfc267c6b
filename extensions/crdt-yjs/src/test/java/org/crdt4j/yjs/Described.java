// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.yjs.wire.Json;
import org.crdt4j.yjs.wire.Values;

/** Describes the whole content of a document, in the same format as content.js. Also checks the blocks. */
final class Described {

    private final StringBuilder out = new StringBuilder();

    private Described() {}

    /** Returns a document with the roots that all test documents have. */
    static YDocument open(YDocument document) {
        document.array("a");
        document.map("m");
        document.text("p");
        document.text("t");
        document.xml("x");
        return document;
    }

    static String of(YDocument document) {
        Described described = new Described();
        document.store.roots.forEach((name, root) -> {
            described.out.append(name).append('=');
            described.add(root);
            described.out.append('\n');
        });
        return described.out.toString();
    }

    private void add(Branch branch) {
        if (branch.blocks != null) {
            branch.blocks.check(branch);
        }
        out.append(branch.kind == Branch.ELEMENT ? "<" + branch.name() + ">" : "")
                .append('{');
        new TreeMap<>(branch.map).forEach((key, item) -> {
            if (!item.deleted) {
                out.append(key).append(':');
                add(item.lastValue());
                out.append(',');
            }
        });
        out.append("}[");
        if (branch.isText()) {
            addText(branch);
        } else {
            for (Item item = branch.start; item != null; item = item.right) {
                if (item.visible() > 0) {
                    Plain.contents(item).forEach(value -> {
                        add(value);
                        out.append(',');
                    });
                }
            }
        }
        out.append(']');
    }

    private void addText(Branch branch) {
        String last = null;
        StringBuilder text = new StringBuilder();
        for (YText.Run run : YText.runs(branch)) {
            String attributes = run.attributes().isEmpty() ? "" : "@" + Json.write(new TreeMap<>(run.attributes()));
            boolean isText = run.content() instanceof String;
            if (last != null && !(isText && attributes.equals(last))) {
                out.append(Json.write(text.toString())).append(last).append(',');
                text.setLength(0);
                last = null;
            }
            if (isText) {
                text.append((String) run.content());
                last = attributes;
            } else {
                add(run.content() instanceof YType type ? type.branch : run.content());
                out.append(attributes).append(',');
            }
        }
        if (last != null) {
            out.append(Json.write(text.toString())).append(last).append(',');
        }
    }

    private void add(Object value) {
        if (value instanceof Branch branch) {
            add(branch);
        } else if (value instanceof byte[] octets) {
            out.append("bytes");
            for (byte octet : octets) {
                out.append('.').append(octet & 0xff);
            }
        } else if (value == Values.UNDEFINED) {
            out.append("undefined");
        } else if (value instanceof BigInteger) {
            out.append(value).append('n');
        } else {
            assert value == null
                    || value instanceof Boolean
                    || value instanceof Number
                    || value instanceof String
                    || value instanceof List
                    || value instanceof Map;
            out.append(Json.write(value));
        }
    }
}
