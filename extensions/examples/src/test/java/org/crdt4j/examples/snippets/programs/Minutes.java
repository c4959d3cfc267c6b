// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.Map;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YText;
import org.crdt4j.yjs.YXmlElement;

public class Minutes {
    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("office").open()) {
            // snippet: yjs-document
            ReplicatedYDocument page = ReplicatedYDocument.of(replica, "minutes");
            page.update(document -> {
                YXmlElement heading = document.xml("prosemirror").insertElement(0, "h1");
                YText title = heading.insertText(0);
                title.insert(0, "Minutes of today");
                title.format(0, 7, Map.of("strong", Map.of()));
            });
            String xml = page.read(document -> document.xml("prosemirror").value());
            IO.println(xml); // prints <h1><strong>Minutes</strong> of today</h1>
            // end
        }
    }
}
