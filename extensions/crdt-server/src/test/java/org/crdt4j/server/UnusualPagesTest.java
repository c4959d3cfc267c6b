// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YLimits;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real providers with large pastes, short visits, heartbeats, and unusual addresses and origins. Each test has documents of its own. */
@Tag("slow")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class UnusualPagesTest {

    private static final int DOCUMENT_BYTES = 400_000;

    private final Logger logger = Logger.getLogger("org.crdt4j");
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final Handler log = new Handler() {
        @Override
        public void publish(LogRecord entry) {
            logged.add(entry.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    private RealClients js;
    private Spaces spaces;
    private YServer server;

    @BeforeAll
    void open() throws Exception {
        js = new RealClients();
        logger.addHandler(log);
        spaces = Spaces.builder("editors")
                .store(new MemoryStore())
                .memory(6 << 20)
                .open();
        server = YServer.builder(spaces)
                .origins("file://")
                .limits(YLimits.defaults().withDocumentBytes(DOCUMENT_BYTES))
                .start();
        js.run(
                "url = 'ws://127.0.0.1:" + server.port() + "', pages = [], "
                        + "open = (kind, name, options) => (pages.unshift(any(kind, url, name, { token: 'ann', ...options })), pages[0]), "
                        + "leave = ({ provider }) => (provider.destroy(), provider.configuration?.websocketProvider.destroy())");
    }

    @AfterEach
    void leave() throws IOException {
        assertEquals("", js.run("pages.splice(0).forEach(leave), thrown"));
    }

    @AfterAll
    void close() {
        logger.removeHandler(log);
        if (js != null) {
            js.close();
            server.close();
            spaces.close();
        }
    }

    private String stored(String name) {
        return server.document(name).read(document -> document.text("notes").value());
    }

    private long logged(String part) {
        return logged.stream().filter(line -> line.contains(part)).count();
    }

    /* The server handles the messages of a page in order, so Bob sees the name after all that Ann has sent. */
    private void awaitAnn(String name) throws IOException {
        js.run("ann.name('" + name + "')");
        js.until("bob.users() === '" + name + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3", "4", "y-websocket"})
    void moveAfterARefusedPaste_losesNothing_andArrivesWhenThePageHasDroppedThePaste(String kind) throws Exception {
        String name = "moved " + kind;
        js.run("ann = open('" + kind + "', '" + name + "'), bob = open('4', '" + name + "'), await ann.saved()");
        js.run("notes = ann.doc.getText('notes'), ann.type('One. Two. '), undoManager = new Y.UndoManager(notes)");
        js.until("bob.text() === 'One. Two. '");
        js.run("ann.type('x'.repeat(" + 2 * DOCUMENT_BYTES + ")), notes.delete(0, 5), notes.insert(5, 'One. ')");
        js.until("ann.events.length");
        awaitAnn("Ann");
        assertEquals("One. Two. ", stored(name));
        assertEquals(
                kind.equals("y-websocket")
                        ? "denied: this document is full, this edit is too large"
                        : "{\"crdt4j\":\"full\",\"reason\":\"this document is full\",\"detail\":\"this edit is too large\"}",
                js.run("ann.events[0]"));

        js.run("notes.delete(10, notes.length - 10), undoManager.clear(), "
                + "Y.tryGc(Y.createDeleteSetFromStructStore(ann.doc.store), ann.doc.store, ann.doc.gcFilter)");
        js.run(
                kind.equals("y-websocket")
                        ? "ann.provider.disconnect(), ann.provider.connect()"
                        : "ann.provider.forceSync()");
        js.until("bob.text() === 'Two. One. '");
        js.run("await ann.saved()");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3", "4", "y-websocket"})
    void jobThatLeavesWhenItIsSynced_hasUploadedItsEdits(String kind) throws Exception {
        String name = "job " + kind;
        js.run("bob = open('4', '" + name + "'), doc = new Y.Doc(), doc.getText('notes').insert(0, 'Report')");
        js.run("job = any('" + kind + "', url, '" + name + "', { token: 'job', doc }), "
                + "await new Promise(done => job.provider.on('synced', () => done(leave(job))))");
        js.until("bob.text() === 'Report'");
    }

    @Test
    void acceptedPaste_getsNoTypingInAnotherDocumentRefused() throws Exception {
        js.run("ann = open('4', 'poster'), bob = open('4', 'minutes'), await ann.saved(), await bob.saved()");
        Semaphore pasted = new Semaphore(0);
        Semaphore typed = new Semaphore(0);
        Subscription slowListener = server.document("poster").onChange(change -> {
            pasted.release();
            typed.acquireUninterruptibly();
        });
        try {
            js.run("ann.type('A'.repeat(350_000))");
            pasted.acquire();
            js.run("bob.type('x')");
            js.until("bob.events.length || !bob.provider.unsyncedChanges");
        } finally {
            slowListener.close();
            typed.release();
        }
        assertEquals("", js.run("await ann.saved(), [...ann.events, ...bob.events]"));
        assertEquals("x", stored("minutes"));
    }

    @Test
    void yjs14_readsTheAnswer_whileOneOfItsOwnEditsWaitsAtTheServer() throws Exception {
        server.document("fourteen").update(document -> document.text("notes").insert(0, "Hello"));
        String keystroke = js.run("doc = new Y14.Doc(), doc.get('own').insert(0, 'offline'), "
                + "before = Y14.encodeStateVector(doc), doc.get('own').insert(0, '!'), "
                + "Buffer.from(Y14.encodeStateAsUpdate(doc, before)).toString('base64')");
        server.document("fourteen").apply(Base64.getDecoder().decode(keystroke));
        assertEquals(true, server.document("fourteen").read(YDocument::isWaiting));

        js.run(
                "pages.push({ provider: websocket14(url, 'fourteen', doc) }), await until(() => pages[0].provider.synced)");
        assertEquals("Hello", js.run("doc.get('notes').toString()"));
        js.run("bob = open('4', 'fourteen')");
        js.until("bob.doc.getText('own').toString() === '!offline'");
    }

    @Test
    void roomWithCharactersThatBrowsersDoNotEscape_isTheSameForBothProviders() throws Exception {
        js.run("ann = open('y-websocket', 'pages/[id]|100% sure'), bob = open('4', 'pages/[id]|100% sure')");
        js.run("ann.type('x')");
        js.until("bob.text() === 'x'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"file://", "http://app.localhost:3000"})
    void pageOfADesktopOrBelowLocalhost_connects(String origin) throws Exception {
        js.run("await open('4', 'desktop', { headers: { Origin: '" + origin + "' } }).saved()");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4", "y-websocket"})
    void heartbeats_areIgnored(String kind) throws Exception {
        String name = "beating " + kind;
        js.run("ann = open('" + kind + "', '" + name + "'), bob = open('4', '" + name + "'), await ann.saved()");
        js.run(
                "ws = ann.provider.ws ?? ann.provider.configuration.websocketProvider.webSocket, "
                        + "ws.send('ping'), ws.send(new Uint8Array()), ws.send('pi', { fin: false }), ws.send('\\0ng'), ann.type('x')");
        js.until("bob.text() === 'x'");
        assertEquals("", js.run("ann.events"));
    }

    @Test
    void tooLargeMessagesAndStates_areLoggedOnce() throws Exception {
        js.run("ann = open('y-websocket', 'large'), bob = open('4', 'large'), await ann.saved()");
        js.run("ann.name('a'.repeat(70_000)), ann.name('b'.repeat(70_000))");
        awaitAnn("Ann");
        assertEquals(1, logged("awarenessBytes"));

        js.run("ann.type('x'.repeat(1_100_000))");
        js.until("ann.events.filter(event => event.startsWith('closed: a message may have')).length >= 2");
        assertEquals(1, logged("code 1009"));
    }
}
