// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's steps by which a script restores a deleted document, with the real providers. */
@Tag("long")
@Timeout(600)
final class RestoreByScriptTest {

    @ParameterizedTest
    @ValueSource(strings = {"y-websocket", "4"})
    void script_restoresSavedBytesTwice_whileAPageHasTheNameOpen(String provider) throws Exception {
        try (RealClients js = new RealClients();
                Spaces spaces =
                        Spaces.builder("editors").store(new MemoryStore()).open();
                YServer server = YServer.builder(spaces).start()) {
            js.run("open = async () => { const page = any('" + provider + "', 'ws://127.0.0.1:" + server.port()
                    + "', 'agenda', { token: 'ann' }); await page.saved(); return page }");
            js.run("bystander = await open()");

            typeDeleteAndRestore(js, server, spaces.space("doc/agenda"), "Budget");
            typeDeleteAndRestore(js, server, spaces.space("doc/agenda"), " and travel");

            assertEquals("Budget and travel", js.run("(await open()).text()"));
        }
    }

    private static void typeDeleteAndRestore(RealClients js, YServer server, Space space, String text)
            throws IOException {
        js.run("(author = bystander, witness = await open(), author.type('" + text + "'))");
        js.until("witness.text().endsWith('" + text + "')");
        js.run("saved = Y.encodeStateAsUpdate(witness.doc)");
        space.delete();
        js.until("[author, witness].every(page => page.events.some(event => event.includes('deleted')))");
        js.run("bystander = await open()");

        server.editors().forgetDeletions("agenda");
        js.run("(script = await open(), Y.applyUpdate(script.doc, saved))");

        js.until("bystander.text() === author.text()");
        assertEquals("", js.run("[script, bystander].flatMap(page => page.events)"));
    }
}
