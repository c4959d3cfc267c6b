// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.history.PastSpace;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.yjs.ProseMirrorJson;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.YMap;
import org.crdt4j.yjs.YText;
import org.junit.jupiter.api.Test;

/** The code of extensions/docs/yjs/hooks.md on editors and versions. */
final class YjsDocumentsTest {

    @Test
    void proseMirror() {
        try (Replica replica = Replica.builder("dublin").open()) {
            ReplicatedYDocument page = ReplicatedYDocument.of(replica, "minutes");
            // snippet: yjs-prosemirror
            page.update(document -> ProseMirrorJson.write(document.xml("default"), """
                    {"type": "doc", "content": [
                      {"type": "paragraph", "content": [{"type": "text", "text": "Hello"}]}]}
                    """));
            String json = page.read(document -> ProseMirrorJson.read(document.xml("default")));
            // end
            assertEquals(
                    "{\"type\":\"doc\",\"content\":[{\"type\":\"paragraph\",\"content\":[{\"type\":\"text\",\"text\":\"Hello\"}]}]}",
                    json);
        }
    }

    @Test
    void lexical() {
        YDocument document = new YDocument();
        YText root = document.text("root");
        YText heading = root.insertText(0);
        heading.setAttribute("__type", "heading");
        heading.setAttribute("__tag", "h1");
        YMap properties = heading.insertMap(0); // of the characters that follow
        properties.put("__type", "text");
        heading.insert(1, "Minutes");
        assertEquals("h1", ((YText) root.runs().get(0).content()).attribute("__tag"));
        assertEquals("Minutes", heading.runs().get(1).content());
    }

    @Test
    void versions() {
        try (Spaces spaces = Spaces.builder("ann")
                .store(new MemoryStore())
                .type(ReplicatedYDocument.type())
                .keepHistory()
                .open()) {
            Space space = spaces.space("doc/minutes");
            ReplicatedYDocument page = ReplicatedYDocument.of(space, "document");
            page.update(document -> document.text("notes").insert(0, "Open a shop"));
            space.history().label("approved");
            page.update(document -> document.text("notes").delete(0, 5));

            PastSpace approved = space.history().at("approved");
            Object then = ReplicatedYDocument.of(approved, "document").read(YDocument::value);
            space.history().restore(approved);
            assertEquals(Map.of("notes", "Open a shop"), then);
            assertEquals(then, page.read(YDocument::value));
        }
    }
}
