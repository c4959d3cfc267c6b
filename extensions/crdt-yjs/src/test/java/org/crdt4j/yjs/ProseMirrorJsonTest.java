// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.crdt4j.yjs.wire.Json;
import org.junit.jupiter.api.Test;

final class ProseMirrorJsonTest {

    private static final String TIPTAP = Json.write(Stored.at("tiptap", "json"));

    private static String page(String... paragraphs) {
        List<Object> content = new ArrayList<>();
        for (String text : paragraphs) {
            content.add(Map.of(
                    "type",
                    "paragraph",
                    "content",
                    text.isEmpty() ? List.of() : List.of(Map.of("type", "text", "text", text))));
        }
        return Json.write(Map.of("type", "doc", "content", content));
    }

    /* as y-prosemirror stores it: without the null attributes of nodes, and with marks in any order */
    private static Object normal(Object node) {
        Map<Object, Object> normal = new LinkedHashMap<>((Map<?, ?>) node);
        normal.computeIfPresent("marks", (key, marks) -> Set.copyOf((List<?>) marks));
        normal.computeIfPresent(
                "content",
                (key, all) -> ((List<?>) all)
                        .stream().map(ProseMirrorJsonTest::normal).toList());
        normal.computeIfPresent("attrs", (key, all) -> {
            Map<?, ?> attributes = new LinkedHashMap<>((Map<?, ?>) all);
            attributes.values().removeIf(Objects::isNull);
            return attributes.isEmpty() ? null : attributes;
        });
        return normal;
    }

    @Test
    void pageOfTiptap_isReadAsItsJson() {
        String json = ProseMirrorJson.read(Stored.document("tiptap", "update").xml("default"));
        assertEquals(normal(Json.read(TIPTAP)), normal(Json.read(json)));
    }

    @Test
    void jsonOfTiptap_isWrittenAsItsBindingWritesIt() {
        YDocument ours = new YDocument();
        ProseMirrorJson.write(ours.xml("default"), TIPTAP);
        assertEquals(Described.of(Stored.document("tiptap", "update")), Described.of(Stored.copy(ours)));
    }

    @Test
    void writingWhatWasRead_changesNothing() {
        for (YDocument document : List.of(Stored.document("tiptap", "update"), Stored.document("fourteen"))) {
            YXmlFragment page = document.xml(document.names().iterator().next());
            byte[] before = document.encode();
            ProseMirrorJson.write(page, ProseMirrorJson.readMap(page));
            YXmlFragment first = (YXmlFragment) page.get(0);
            ProseMirrorJson.write(first, ProseMirrorJson.read(first));
            assertArrayEquals(before, document.encode());
        }
    }

    @Test
    void concurrentTyping_staysInItsParagraph() {
        YDocument server = new YDocument();
        ProseMirrorJson.write(server.xml("p"), page("The plan is to open a shop", "Old", "End"));
        YDocument browser = Stored.copy(server);
        ((YXmlFragment) browser.xml("p").get(0)).get(0).asText().insert(22, "small ");
        ((YXmlFragment) browser.xml("p").get(1)).get(0).asText().insert(3, "new");
        ProseMirrorJson.write(server.xml("p"), page("Intro", "The plan is not to open a shop today", "", "End"));
        server.apply(browser.encode());
        assertEquals(
                "<paragraph>Intro</paragraph><paragraph>The plan is not to open a small shop today</paragraph>"
                        + "<paragraph>new</paragraph><paragraph>End</paragraph>",
                server.xml("p").value());
    }

    @Test
    void invalidJson_isRefusedAndChangesNothing() {
        YDocument document = Stored.document("tiptap", "update");
        byte[] before = document.encode();
        String start = "{\"type\":\"doc\",\"content\":";
        for (String json : List.of(
                "",
                "[]",
                "{}",
                "[".repeat(100_000),
                start + "[1]}",
                start + "{}}",
                start + "[{\"type\":\"text\"}]}",
                start + "[{\"type\":\"p\",\"attrs\":[]}]}",
                start + "[{\"type\":\"text\",\"text\":\"a\",\"marks\":[{}]}]}")) {
            assertThrows(IllegalArgumentException.class, () -> ProseMirrorJson.write(document.xml("default"), json));
        }
        assertArrayEquals(before, document.encode());
    }

    @Test
    void deepLists_areWrittenAndRead() {
        String json = "{\"type\":\"doc\",\"content\":[" + "{\"type\":\"li\",\"content\":[".repeat(400)
                + "{\"type\":\"p\"}" + "]}".repeat(401);
        YXmlFragment page = new YDocument().xml("p");
        ProseMirrorJson.write(page, json);
        assertEquals(json, ProseMirrorJson.read(page));
    }
}
