// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.testing.Await;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bytes that another server has stored are the answer to {@code --first-content}. */
@Tag("slow")
@Timeout(300)
final class BinaryFirstContentTest {

    @ParameterizedTest
    @ValueSource(strings = {"Contract", ""})
    void rowWithAnEditThatWaits_opens_andShowsTheEditWhenTheMissingOneArrives(String visible) throws Exception {
        YDocument author = new YDocument();
        YDocument row = new YDocument();
        row.apply(append(author, visible));
        byte[] missing = append(author, " missing");
        row.apply(append(author, " waiting"));

        try (Spaces spaces = Spaces.builder("editors").store(new MemoryStore()).open();
                YServer server = YServer.builder(spaces)
                        .firstContent((name, draft) -> Webhook.applyWhole(name, row.encode(), draft))
                        .start();
                Page page = new Page(server.port(), "/notes")) {
            assertEquals(visible, page.document.text("notes").value());

            page.edit(document -> document.apply(missing));
            Await.until(
                    "the server shows all edits",
                    () -> server.document("notes")
                            .read(document -> document.text("notes").value())
                            .equals(visible + " missing waiting"));
        }
    }

    @Test
    void version2OfTheFormat_isRefused() {
        YDocument row = new YDocument();
        row.text("notes").insert(0, "Contract");

        assertThrows(IllegalStateException.class, () -> Webhook.applyWhole("notes", row.encodeV2(), new YDocument()));
    }

    private static byte[] append(YDocument author, String text) {
        byte[] before = author.stateVector();
        author.text("notes").insert(author.text("notes").length(), text);
        return author.updateSince(before);
    }
}
