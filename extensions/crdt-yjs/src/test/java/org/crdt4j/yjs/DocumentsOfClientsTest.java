// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.function.Consumer;
import org.crdt4j.faults.ClientStory;
import org.crdt4j.spaces.Space;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Yjs document in a space with offline clients. */
final class DocumentsOfClientsTest {

    private static Consumer<Space> edit(Consumer<YDocument> edits) {
        return space -> ReplicatedYDocument.of(space, "notes").update(edits);
    }

    @Test
    @Tag("long")
    void offlineEdits_mergeAndComeBackAfterARestore() {
        String text = new ClientStory(
                        builder -> builder.type(ReplicatedYDocument.type()),
                        edit(document -> document.text("text").insert(0, "hello world")),
                        edit(document -> document.text("text").delete(0, 6)),
                        edit(document -> document.text("text").insert(11, "!")))
                .tell(space -> ReplicatedYDocument.of(space, "notes")
                        .read(document -> document.text("text").value()));
        assertEquals("world!", text);
    }
}
