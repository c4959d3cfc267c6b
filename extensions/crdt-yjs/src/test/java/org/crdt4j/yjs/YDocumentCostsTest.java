// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.Map;
import java.util.function.ObjIntConsumer;
import org.crdt4j.testkit.CostLaws;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The law of costs for the shared types of a document in a replica. */
@Tag("slow")
class YDocumentCostsTest {

    private static final String LINE = "The quick brown fox jumps again\n";

    private static CostLaws<ReplicatedYDocument> growing(ObjIntConsumer<YDocument> add) {
        return CostLaws.ofHandle(ReplicatedYDocument.type(), ReplicatedYDocument::of, edit(add));
    }

    private static ObjIntConsumer<ReplicatedYDocument> edit(ObjIntConsumer<YDocument> edit) {
        return (handle, n) -> handle.update(document -> edit.accept(document, n));
    }

    @Test
    @Tag("long")
    void text() {
        growing((document, n) -> document.text("text").insert(n * LINE.length(), LINE))
                .change("keystroke", edit((document, n) -> document.text("text").insert(n * LINE.length(), "x")))
                .change("delete", edit((document, n) -> document.text("text").delete(n * LINE.length(), 1)))
                .change(
                        "format",
                        edit((document, n) -> document.text("text").format(n * LINE.length(), 5, Map.of("bold", true))))
                .change("keystroke and undo", (handle, n) -> {
                    ReplicatedYDocument remembering = handle.rememberingEdits(10);
                    remembering.update(document -> document.text("text").insert(n * LINE.length(), "x"));
                    remembering.update(YDocument::undo);
                })
                .query(
                        "length",
                        handle -> handle.read(document -> document.text("text").length()))
                .check();
    }

    @Test
    @Tag("long")
    void array() {
        growing((document, n) -> document.array("array").add(n))
                .change("insert", edit((document, n) -> document.array("array").insert(n, -n)))
                .change("delete", edit((document, n) -> document.array("array").delete(n, 1)))
                .query(
                        "size",
                        handle ->
                                handle.read(document -> document.array("array").size()))
                .check();
    }

    @Test
    @Tag("long")
    void map() {
        growing((document, n) -> document.map("map").put("key-" + n, n))
                .change("overwrite", edit((document, n) -> document.map("map").put("key-" + n, -n)))
                .change("remove", edit((document, n) -> document.map("map").remove("key-" + n)))
                .check();
    }
}
