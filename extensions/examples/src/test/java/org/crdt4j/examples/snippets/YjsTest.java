// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.YText;
import org.crdt4j.yjs.YXmlElement;
import org.junit.jupiter.api.Test;

final class YjsTest {

    @Test
    void documents() throws Throwable {
        assertEquals(
                List.of(
                        "<heading level=\"1\"><strong>Minutes</strong> of today</heading>",
                        "[Splice[index=0, removed=0, inserted=In Dublin. ]]"),
                Printed.by(YjsTest::showDocuments));
    }

    private static void showDocuments() {
        try (Replica replica = Replica.builder("dublin").open()) {
            ReplicatedYDocument page = ReplicatedYDocument.of(replica, "minutes");
            page.update(document -> {
                YXmlElement heading = document.xml("prosemirror").insertElement(0, "heading");
                heading.setAttribute("level", 1);
                YText title = heading.insertText(0);
                title.insert(0, "Minutes of today");
                title.format(0, 7, Map.of("strong", Map.of()));
                document.map("meta").put("reviewed", true);
            });
            String xml = page.read(document -> document.xml("prosemirror").value());
            System.out.println(xml);
            // <heading level="1"><strong>Minutes</strong> of today</heading>

            page.onChange(change ->
                    System.out.println(change.change().text("notes").text().splices()));
            page.update(document -> document.text("notes").insert(0, "In Dublin. "));
            // [Splice[index=0, removed=0, inserted=In Dublin. ]]
        }
    }

    @Test
    void alone() throws Throwable {
        assertEquals(List.of("Hello, Dublin"), Printed.by(YjsTest::showAlone));
    }

    private static void showAlone() {
        YDocument ofAnotherServer = new YDocument();
        ofAnotherServer.text("notes").insert(0, "Hello Dublin");
        byte[] stored = ofAnotherServer.encode();
        YDocument document = new YDocument();
        document.apply(stored); // what Y.encodeStateAsUpdate gave in Node.js or a browser
        document.text("notes").insert(5, ",");
        System.out.println(document.text("notes")); // Hello, Dublin
        byte[] file = document.encode(); // for Y.applyUpdate
        ofAnotherServer.apply(file);
        assertEquals("Hello, Dublin", ofAnotherServer.text("notes").value());
    }

    @Test
    void undo() throws Throwable {
        assertEquals(List.of("Hello"), Printed.by(YjsTest::showUndo));
    }

    private static void showUndo() {
        try (Replica replica = Replica.builder("dublin").open()) {
            ReplicatedYDocument page =
                    ReplicatedYDocument.of(replica, "minutes").rememberingEdits(100);
            page.update(document -> document.text("notes").insert(0, "Hello"));
            page.update(document -> document.text("notes").delete(1, 4));
            page.update(YDocument::undo); // what others have typed meanwhile stays
            String notes = page.read(document -> document.text("notes").value());
            System.out.println(notes); // Hello
        }
    }
}
