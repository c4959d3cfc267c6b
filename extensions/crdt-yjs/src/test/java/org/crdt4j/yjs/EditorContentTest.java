// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.wire.Json;
import org.junit.jupiter.api.Test;

final class EditorContentTest {

    @Test
    void lexicalBlocks_areRead() {
        YDocument document = Stored.document("lexical");
        assertTrue(document.value().toString().contains("__type=\"heading\""));
        YText heading = (YText) document.text("root").runs().get(0).content();
        assertEquals("h1", heading.attribute("__tag"));
        assertTrue(heading.attributes().contains("__dir"));
        assertEquals("text", ((YMap) heading.runs().get(0).content()).get("__type"));
        assertEquals("Title", heading.runs().get(1).content());
    }

    @Test
    void lexicalBlocks_areWrittenAsLexicalWritesThem() {
        YDocument theirs = Stored.document("lexical");
        YDocument ours = new YDocument();
        YText root = ours.text("root");
        for (YText.Run run : theirs.text("root").runs()) {
            YText model = (YText) run.content();
            YText block = root.insertText(root.length());
            block.setAttribute("dropped", 1);
            block.removeAttribute("dropped");
            model.attributes().forEach(name -> block.setAttribute(name, model.attribute(name)));
            for (YText.Run part : model.runs()) {
                if (part.content() instanceof YMap properties) {
                    properties.value().forEach(block.insertMap(block.length())::put);
                } else {
                    block.insert(block.length(), (String) part.content());
                }
            }
        }
        assertEquals(Described.of(theirs), Described.of(ours));
        assertEquals(Structure.of(theirs.store), Structure.of(Stored.copy(ours).store));
    }

    @Test
    void nodesOfYjs14_areReadAndEdited() {
        YDocument document = Stored.document("fourteen");
        assertEquals(
                Map.of(
                        "page",
                        "<paragraph>Hello <bold>you</bold></paragraph>",
                        "tasks",
                        List.of(Map.of("title", "Buy milk", "tags", List.of("shop", 2), "note", "today"))),
                document.value());
        YMap task = ((YType) document.array("tasks").get(0)).asMap();
        ((YType) task.get("tags")).asArray().add(true);
        assertEquals(List.of("shop", 2, true), task.value().get("tags"));

        YXmlFragment paragraph = (YXmlFragment) document.xml("page").get(0);
        List<YChange> changes = new ArrayList<>();
        document.onChange(changes::add);
        paragraph.asText().insert(0, "Oh! ");
        assertEquals("Oh! Hello you", paragraph.asText().value());
        assertEquals(
                "Oh! ",
                changes.get(0).types().get(0).text().text().splices().get(0).inserted());
        assertEquals(paragraph.size(), paragraph.children().size());
        assertEquals("h", paragraph.get(1).value());
        assertThrows(
                IllegalStateException.class, () -> paragraph.get(1).asText().insert(0, "lost"));
    }

    @Test
    void documentsWithin_areWrittenAndListed() {
        YDocument document = new YDocument();
        document.map("pages").putDocument("first", "a");
        document.xml("page").asArray().insertDocument(0, "b");
        document.map("pages").putDocument("gone", "c");
        document.map("pages").remove("gone");
        YDocument peer = Stored.copy(document);
        assertEquals(Set.of("a", "b"), peer.subdocuments());
        assertEquals(Map.of("guid", "a"), peer.map("pages").get("first"));
        assertEquals(Map.of("guid", "b"), peer.xml("page").get(0).value());
        assertEquals(1, peer.xml("page").children().size());
    }

    @Test
    void names_areEscapedWhereverTheyOccur() {
        YXmlFragment page = new YDocument().xml("page");
        YXmlElement element = page.insertElement(0, "p a=b");
        element.setAttribute("x><b", "\"");
        element.setAttribute("", 1);
        element.asMap().put("none", null);
        element.asMap().putText("_x_").insert(0, "<");
        element.insertText(0).insert(0, "t", Map.of("!--", Map.of("on\"", 1)));
        assertEquals(
                "<p_x0020_a_x003D_b _x_=\"1\" _x005F_x_=\"&lt;\" x_x003E__x003C_b=\"&quot;\">"
                        + "<_x0021_-- on_x0022_=\"1\">t</_x0021_--></p_x0020_a_x003D_b>",
                page.value());
        assertFalse(Stored.document("tiptap", "update").xml("default").value().contains("null"));
    }

    @Test
    void valueOfTheObject_hasFormattingAndIsTheSameAtAllReplicas() {
        YDocument document = Stored.document("fourteen");
        document.text("plain").insert(0, "a");
        document.text("rich").insert(0, "b", Map.of("bold", true));
        document.map("asked");
        String expected = """
                {"page":{"type":"doc","content":[{"type":"paragraph","content":[{"type":"text","text":"Hello "},\
                {"type":"text","text":"you","marks":[{"type":"bold"}]}]}]},"plain":"a",\
                "rich":{"ops":[{"insert":"b","attributes":{"bold":true}}]},\
                "tasks":[{"note":"today","tags":["shop",2],"title":"Buy milk"}]}""";
        assertEquals(expected, Json.write(Structure.of(document.store)));
        try (Replica replica = Replica.builder("a").open()) {
            ReplicatedYDocument.of(replica, "d").apply(document.encode());
            assertEquals(Json.read(expected), replica.plainValue("d").orElseThrow());
        }
    }
}
