// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YGrant;
import org.crdt4j.yjs.endpoint.YRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What works with the servers on Node.js works here: the Hocuspocus providers 2, 3 and 4, and y-websocket. */
@Tag("slow")
@Timeout(600)
final class ProvidersTest {

    private static final List<String> ALL = List.of("2", "3", "4", "y-websocket");
    private static final String PAGE = "https://app.example.com";

    @TempDir
    Path folder;

    private final CompletableFuture<Void> isAsked = new CompletableFuture<>();
    private final CompletableFuture<YGrant> slowAnswer = new CompletableFuture<>();
    private RealClients js;
    private Spaces spaces;
    private YServer server;

    @BeforeEach
    void open() throws Exception {
        js = new RealClients();
        spaces = Spaces.builder("editors")
                .store(JdbcStore.file(folder.resolve("documents.db")))
                .open();
        server = YServer.builder(spaces).origins(PAGE).access(this::grant).start();
        js.run("url = 'ws://127.0.0.1:" + server.port() + "'");
    }

    private YGrant grant(YRequest request) {
        if (request.token().equals("slow")) {
            isAsked.complete(null);
            return slowAnswer.join();
        }
        boolean isKnown = request.token().startsWith("of-ann")
                || request.handshake().cookie("user").isPresent();
        return isKnown ? YGrant.write("ann") : YGrant.none("your trial has ended");
    }

    @AfterEach
    void close() throws IOException {
        slowAnswer.complete(YGrant.none());
        if (js != null) {
            String thrown;
            try {
                thrown = js.run("thrown");
            } finally {
                js.close();
                server.close();
                spaces.close();
            }
            assertEquals("", thrown);
        }
    }

    private String stored(String name) {
        return server.document(name).read(document -> document.text("notes").value());
    }

    /** Each provider opens the document and types a letter. All see the letters and the users of the others. */
    private void allEdit(String name, String options) throws IOException {
        int length = stored(name).length() + ALL.size();
        js.run("pages = ['" + String.join("', '", ALL) + "'].map(kind => any(kind, url, '" + name + "', " + options
                + "))");
        js.run("pages.forEach((each, index) => (each.type('x'), each.name('user' + index)))");
        js.until("pages.every(each => each.text().length === " + length + ")");
        js.until("pages.every(each => each.users() === 'user0,user1,user2,user3')");
        js.until("pages.every(each => each.provider.synced)");
        assertEquals(length, stored(name).length());
        assertEquals("", js.run("pages.flatMap(each => each.events)"));
    }

    @Test
    void tokensAndCookiesOf16KiB_getThrough() throws Exception {
        allEdit("notes", "{ token: 'of-ann'.padEnd(16_384, 'x'), headers: { Cookie: 'a=' + 'y'.repeat(16_384) } }");
    }

    @Test
    void pagesWithoutAToken_logInByTheirCookies() throws Exception {
        allEdit("notes", "{ headers: { Cookie: 'user=ann' } }");
    }

    @Test
    void nameOf255Characters_isADocumentLikeAnyOther() throws Exception {
        String name = "ü".repeat(255);
        allEdit(name, "{ token: 'of-ann' }");
        assertEquals(List.of("doc/" + name), spaces.list("doc/", "", 10));
        assertEquals(List.of(), spaces.list("doc/", "doc/" + name, 10));
    }

    @Test
    void behindNginx_allEditTogether() throws Exception {
        try (Nginx proxy = Nginx.before(server.port(), Files.createDirectory(folder.resolve("nginx")))) {
            js.run("url = 'ws://127.0.0.1:" + proxy.port + "'");
            allEdit("Übersicht 1", "{ token: 'of-ann', headers: { Origin: '" + PAGE + "' } }");
            js.run("pages[0].type('y'.repeat(2_000_000))"); // more than nginx takes in the body of a request
            js.until("pages.every(each => each.text().length === 2_000_004)");
            assertEquals(List.of("doc/Übersicht 1"), spaces.list("", "", 10));
        }
    }

    @Test
    void roomsOfYWebsocket_haveTheirTextAfterAnImport() throws Exception {
        Path export = Files.createDirectory(folder.resolve("export"));
        YDocument old = new YDocument();
        old.text("notes").insert(0, "Hello");
        // The server of y-websocket names a room by the path of the request. The recipe for the file only escapes the
        // slashes.
        String room = js.run("new URL(url + '/team/Meeting notes für Jörg').pathname.slice(1)");
        Files.write(export.resolve(room.replace("/", "%2F")), old.encode());
        assertEquals(1, YImport.into(spaces).fromFolder(export).imported());

        js.run("ann = any('y-websocket', url, 'team/Meeting notes für Jörg', { token: 'of-ann' }), await ann.saved()");
        assertEquals("Hello", js.run("ann.text()"));
    }

    @Test
    void refusal_hasTheReasonOfTheApplication_andClosesNoHocuspocusProvider() throws Exception {
        js.run("pages = ['2', '3', '4', 'y-websocket'].map(kind => any(kind, url, 'notes', { token: 'wrong' }))");
        js.until("pages.every(each => each.events.length)");
        assertEquals("closed: your trial has ended", js.run("pages.pop().events[0]"));
        assertEquals("refused: your trial has ended", js.run("pages.shift().events[0]"));

        // The answer to a later token shows that nothing has followed the refusal.
        js.run("pages.forEach(each => (each.provider.configuration.token = 'of-ann', each.provider.sendToken()))");
        js.until("pages.every(each => each.provider.isAuthenticated)");
        assertEquals("true", js.run("pages.every(each => each.events.join() === 'refused: your trial has ended')"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3", "4", "y-websocket"})
    void deletion_reachesThePage(String kind) throws Exception {
        js.run("ann = any('" + kind + "', url, 'notes', { token: 'of-ann' }), await ann.saved()");
        server.document("notes").update(document -> document.text("notes").insert(0, "Hello"));
        js.until("ann.text() === 'Hello'");
        server.document("notes").delete();
        String event = kind.equals("2") ? "refused" : "closed";
        js.until("ann.events.includes('" + event + ": the document was deleted')");
        if (kind.equals("4")) {
            assertEquals("closed: the document was deleted", js.run("ann.events"));
        }
    }

    @Test
    void yWebsocket_getsItsSubprotocol_andMaySendOtherMessagesAtAnyTime() throws Exception {
        js.run("ann = any('y-websocket', url, 'notes', { token: 'of-ann', protocols: ['access_token', 'abc'] }), "
                + "own = () => ann.provider.ws.send(Uint8Array.of(100, 1, 2)), "
                + "ann.provider.on('status', ({ status }) => status === 'connected' && (own(), ann.name('Ann')))");
        js.run("await ann.saved(), own(), ann.type('later')");
        js.run("bob = any('4', url, 'notes', { token: 'of-ann' })");
        js.until("bob.text() === 'later' && bob.users() === 'Ann'");
        assertEquals("access_token", js.run("ann.provider.ws.protocol + ann.events"));
    }

    @Test
    void keystroke_doesNotWaitForTheAccessToAnotherDocumentOfItsSocket() throws Exception {
        js.run("line = socket(url), ann = hocuspocus(line, 'notes', { token: 'of-ann' }), await ann.saved()");
        js.run("comments = hocuspocus(line, 'comments', { token: 'slow' })");
        isAsked.join();
        js.run("ann.type('x'), await ann.saved()");
        assertEquals("x", stored("notes"));
        assertTrue(slowAnswer.complete(YGrant.read("ann")));
        js.until("comments.provider.synced");
    }
}
