// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.Map;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.yjs.wire.Json;

/**
 * Reads and writes a page as the JSON of ProseMirror, Tiptap and BlockNote's inner editor: {@code {"type":"doc","content":[...]}}.
 *
 * <p>Java does not know the editor's schema. It adds no default attributes, and editors delete nodes that their schema does not allow.
 */
public final class ProseMirrorJson {

    /* each node is an object in a list */
    private static final int LEVELS = 1_000;

    private ProseMirrorJson() {}

    /**
     * Returns a page or an element as JSON. Marks are sorted by type; embedded values, which ProseMirror does not have, are left out.
     *
     * @return what {@code editor.commands.setContent} and {@code Node.fromJSON} accept
     */
    public static String read(YXmlFragment page) {
        return Json.write(readMap(page));
    }

    /**
     * Returns the same as {@link #read}, as maps and lists.
     *
     * @return an immutable copy
     */
    public static Map<String, Object> readMap(YXmlFragment page) {
        return ProseMirrorReader.node(page.branch, 0);
    }

    /**
     * Gives a page or an element this content, as one change. It touches only what differs, so cursors stay and concurrent edits merge with
     * it. As in y-prosemirror, null attributes of nodes, the attributes of the page and marks on other nodes than text are not stored.
     *
     * @param json a node of the type {@code doc}, or of the element's name
     * @throws IllegalArgumentException if it is no such JSON; nothing has changed
     */
    public static void write(YXmlFragment page, String json) {
        Object node;
        try {
            node = Json.read(json, LEVELS);
        } catch (CorruptDataException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
        if (!(node instanceof Map<?, ?> map)) {
            throw new IllegalArgumentException("the JSON of a page must be an object");
        }
        writeNode(page, map);
    }

    /** Does the same as {@link #write(YXmlFragment, String)}, for maps and lists. */
    public static void write(YXmlFragment page, Map<String, ?> node) {
        writeNode(page, node);
    }

    private static void writeNode(YXmlFragment page, Map<?, ?> node) {
        Branch wanted = ProseMirrorWriter.build(node, page.branch);
        page.edit(() -> {
            if (page.branch.hasName()) {
                Rewriting.toEdited().all(page.branch, wanted);
            } else {
                Rewriting.toEdited().sequence(page.branch, wanted, 0);
            }
        });
    }
}
