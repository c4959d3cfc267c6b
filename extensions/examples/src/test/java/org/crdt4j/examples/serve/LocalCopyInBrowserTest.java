// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.browser.Chromium;
import org.crdt4j.examples.snippets.PageBundles;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.testing.Await;
import org.crdt4j.yjs.endpoint.YGrant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tiptap in headless Chromium. Each page creates y-indexeddb and its provider one after the other, and waits for neither. The test decides
 * whether IndexedDB or the socket answers first.
 */
@Tag("browser")
@Timeout(600)
@ParameterizedClass
@CsvSource({"tiptap.js, copy", "tiptap.js, socket", "tiptap-websocket.js, copy", "tiptap-websocket.js, socket"})
final class LocalCopyInBrowserTest {

    private static final String READ_ONLY = "This document is read-only, so edits are not saved.";

    /* This keeps the events of the socket or of IndexedDB from the page until release() is called. */
    private static final String GATE = """
            {
              let held = []
              window.release = () => { const events = held; held = null; events.forEach(deliver => deliver()) }
              const hold = (target, type) => target.addEventListener(type, event => {
                if (!held) return
                event.stopImmediatePropagation()
                held.push(() => target.dispatchEvent(new event.constructor(type, { data: event.data })))
              })
              const first = new URLSearchParams(location.search).get('first')
              if (first === 'copy') {
                window.WebSocket = class extends WebSocket {
                  constructor (...all) { super(...all); hold(this, 'open'); hold(this, 'message') }
                }
              } else {
                const open = indexedDB.open.bind(indexedDB)
                indexedDB.open = name => { const request = open(name); hold(request, 'success'); return request }
              }
            }""";

    private static final Map<String, String> BUNDLES = new HashMap<>();

    @Parameter(0)
    String script;

    @Parameter(1)
    String first;

    /* Chromium's helpers may still write into it while they end. */
    @TempDir(cleanup = CleanupMode.NEVER)
    Path folder;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private volatile String row = "";
    private volatile boolean mayWrite = true;
    private Spaces spaces;
    private YServer server;
    private Chromium window;
    private String address;

    @BeforeAll
    static void bundle() throws Exception {
        for (String each : List.of("tiptap.js", "tiptap-websocket.js")) {
            BUNDLES.put(each, Files.readString(PageBundles.build(each).resolve("bundle.js")));
        }
    }

    @BeforeEach
    void typeAndKeepALocalCopy() throws Exception {
        startServers();
        window = new Chromium(folder.resolve("profile"));
        opened.push(window);
        window.before(GATE);
        window.open(address);
        awaitFirstAnswer();
        releaseAndAwait("");
        window.evaluate("editor.commands.insertContentAt(1, 'secret')");
        awaitStored("<paragraph>secret</paragraph>");
        // A read waits for the earlier writes.
        window.evaluate(
                "copy.db.transaction('updates').objectStore('updates').count().onsuccess = () => { window.kept = true }; 0");
        window.await("window.kept");
        // Chromium may keep a page that was left in its cache, with the socket open.
        window.evaluate("provider.destroy(); copy.destroy(); 0");
        Await.until("the page has left", () -> server.editors().sessions("notes") == 0);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void deletedDocument_staysDeleted_andItsNameIsUsedAgain() throws Exception {
        server.document("notes").delete();
        returnAndDiscardTheCopy();
        assertEquals("", stored());

        window.evaluate("ydoc.getMap('settings').set('wide', true)");
        releaseAndAwait("");
        window.evaluate("editor.commands.insertContentAt(1, 'new')");

        awaitStored("<paragraph>new</paragraph>");
        assertEquals(
                Map.of("wide", true),
                server.document("notes").read(page -> page.map("settings").value()));
    }

    @Test
    void tab_goesOnSaving_whenAnotherTabDiscardsTheirCopy() throws Exception {
        server.document("notes").delete();
        returnAndDiscardTheCopy();
        releaseAndAwait("");

        // This is what clearData() of the other tab does.
        window.evaluate("indexedDB.deleteDatabase('notes').onsuccess = () => { window.isDiscarded = true }; 0");
        window.await("window.isDiscarded");
        window.evaluate("editor.commands.insertContentAt(1, 'new')");

        awaitStored("<paragraph>new</paragraph>");
    }

    @Test
    void documentThatStartsAgainFromItsRow_getsNoOldText() throws Exception {
        spaces.space("doc/notes").delete();
        row = "row";
        returnAndDiscardTheCopy();

        releaseAndAwait("row");

        assertEquals("<paragraph>row</paragraph>", stored());
    }

    @Test
    void readerWhoTypesNothing_isNotToldThatEditsAreLost() throws Exception {
        boolean isHocuspocus = script.equals("tiptap.js");
        mayWrite = false;
        window.open(address);
        awaitFirstAnswer();
        releaseAndAwait("secret");

        // The server handles the messages of a page in order, so it has judged the copy when it answers this.
        window.evaluate(
                isHocuspocus
                        ? "provider.synced = false; provider.forceSync()"
                        : "provider.synced = false; provider.ws.send(new Uint8Array([0, 0, 1, 0]))");
        window.await("provider.synced && !provider.unsyncedChanges");
        assertEquals(isHocuspocus ? READ_ONLY : "", window.evaluate("notice.textContent"));

        mayWrite = true;
        server.editors().accessChanged();
        window.await("editor.isEditable && notice.textContent === ''");
    }

    private void returnAndDiscardTheCopy() throws Exception {
        window.open(address);
        awaitFirstAnswer();
        window.evaluate("release()");
        window.await("discard.isConnected && editor.getText().includes('secret')");
        assertEquals("false", window.evaluate("String(Boolean(provider.bcconnected))"), "it talks to other tabs");
        window.evaluate("window.isOld = true; discard.click()");
        window.await("!window.isOld");
        awaitFirstAnswer();
    }

    private void awaitFirstAnswer() throws Exception {
        window.await(first.equals("copy") ? "copy.synced && !provider.synced" : "provider.synced && !copy.synced");
    }

    private void releaseAndAwait(String text) throws Exception {
        window.evaluate("release()");
        window.await("copy.synced && provider.synced && editor.getText() === '" + text + "'");
    }

    private void awaitStored(String xml) {
        Await.until("the server has " + xml, () -> stored().equals(xml));
    }

    private String stored() {
        return server.document("notes").read(page -> page.xml("default").value());
    }

    private void startServers() throws IOException {
        spaces = Spaces.builder("editors")
                .store(JdbcStore.file(folder.resolve("editors.db")))
                .open();
        opened.push(spaces);
        server = YServer.builder(spaces)
                .access(request -> mayWrite ? YGrant.write("ann") : YGrant.read("ann"))
                .firstContent((name, draft) -> {
                    if (!row.isEmpty()) {
                        draft.xml("default")
                                .insertElement(0, "paragraph")
                                .insertText(0)
                                .insert(0, row);
                    }
                })
                .start();
        opened.push(server);
        HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", exchange -> answer(exchange, "text/html", "<body><script src='bundle.js'></script>"));
        http.createContext("/bundle.js", exchange -> answer(exchange, "text/javascript", BUNDLES.get(script)));
        http.start();
        opened.push(() -> http.stop(0));
        address = "http://127.0.0.1:" + http.getAddress().getPort() + "/?token=ann&first=" + first
                + "&server=ws://127.0.0.1:" + server.port();
    }

    private static void answer(HttpExchange exchange, String type, String body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add("Content-Type", type + "; charset=utf-8");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }
}
