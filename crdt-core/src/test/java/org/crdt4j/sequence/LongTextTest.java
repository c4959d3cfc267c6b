// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A text may be longer than a value: it is no single one. */
@Tag("slow")
class LongTextTest {

    private static final String PASTED = "Grüße \uD83D\uDE00 ".repeat(300_000);

    private final InMemoryStorage storage = new InMemoryStorage();

    @Test
    void longPaste_reachesPeersNewcomersAndTheStorage() {
        try (Replica here = Replica.builder("here").storage(storage).open();
                Replica peer = Replica.builder("peer").open();
                Replica newcomer = Replica.builder("newcomer").open()) {
            here.onPush(peer::receive);
            here.text("notes").append(PASTED);
            here.text("notes").insert(0, "> ");
            assertEquals("> " + PASTED, peer.text("notes").toString());
            here.deltasSince(newcomer.version()).forEach(newcomer::receive);
            assertEquals("> " + PASTED, newcomer.text("notes").toString());
            assertTrue(here.explain("notes").isPresent());
            here.checkpoint();
        }
        try (Replica again = Replica.builder("again").storage(storage).open()) {
            assertEquals("> " + PASTED, again.text("notes").toString());
        }
    }
}
