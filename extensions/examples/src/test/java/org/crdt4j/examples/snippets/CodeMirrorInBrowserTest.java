// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.crdt4j.browser.Chromium;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.replica.Replica;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.endpoint.YGrant;
import org.crdt4j.yjs.endpoint.YLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The server and the page of the manual: CodeMirror in two windows of headless Chromium, each connected to a node of its own. */
@Tag("browser")
@Timeout(600)
final class CodeMirrorInBrowserTest {

    private static final String TEXT = "view.state.doc.toString()";
    private static Path built;

    /* Chromium's helpers may still write into it while they end. */
    @TempDir(cleanup = CleanupMode.NEVER)
    Path profiles;

    private final Replica dublin =
            Replica.builder("dublin").type(ReplicatedYDocument.type()).open();
    private final Replica madrid =
            Replica.builder("madrid").type(ReplicatedYDocument.type()).open();
    private final ReplicatedYDocument notes = ReplicatedYDocument.of(dublin, "doc/notes");
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Deque<AutoCloseable> opened =
            new ArrayDeque<>(List.<AutoCloseable>of(timer::shutdownNow, dublin, madrid));
    private Chromium ann;
    private Chromium bob;

    @BeforeAll
    static void bundle() throws Exception {
        built = PageBundles.build("editor.js");
    }

    private void openAtTwoNodes() throws Exception {
        notes.update(document -> document.text("codemirror").insert(0, "|"));
        repeat(() -> {
            dublin.deltasSince(madrid.version()).forEach(madrid::receive);
            madrid.deltasSince(dublin.version()).forEach(dublin::receive);
        });
        ann = window("ann", dublin);
        bob = window("bob", madrid);
    }

    private void repeat(Runnable task) {
        var _ = timer.scheduleWithFixedDelay(task, 100, 100, TimeUnit.MILLISECONDS);
    }

    private Chromium window(String name, Replica node) throws Exception {
        YServer server = YServer.builder(node).origins("*").start(); // a page from a file has no origin
        opened.push(server);
        return window(name, server.port());
    }

    private Chromium window(String name, int port) throws Exception {
        Chromium window = new Chromium(profiles.resolve(name));
        opened.push(window);
        Path page = Files.writeString(
                built.resolve(name + ".html"),
                "<body data-server=\"ws://127.0.0.1:" + port + "\"><script src=\"bundle.js\"></script>");
        window.open(page.toUri().toString());
        window.await(TEXT + " === '|'");
        window.evaluate("provider.awareness.setLocalStateField('user', { name: '" + name + "' });"
                + " provider.on('connection-close', event => { window.closeCode = event?.code })");
        return window;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private String onServer() {
        return notes.read(document -> document.text("codemirror").value());
    }

    @Test
    void twoBrowsersAndJavaCode_typeAtOnce() throws Exception {
        openAtTwoNodes();
        bob.evaluate("view.dispatch({ selection: { anchor: 1 } })");
        for (int word = 0; word < 20; word++) {
            ann.press("a" + word + "\uD83D\uDE00 ");
            bob.press("b" + word + " ");
            String line = "j" + word + "\n";
            notes.update(document -> document.text("codemirror").insert(0, line));
        }
        for (Chromium window : List.of(ann, bob)) {
            window.await("['a19', 'b19', 'j19'].every(word => " + TEXT + ".includes(word))");
            assertEquals(onServer(), window.evaluate(TEXT));
        }
        for (int word = 0; word < 20; word++) {
            for (String typed : List.of("a" + word + "\uD83D\uDE00 ", "b" + word + " ", "j" + word + "\n")) {
                assertTrue(onServer().contains(typed), onServer());
            }
        }
        ann.await("document.querySelector('.cm-ySelectionInfo')?.textContent === 'bob'");
    }

    @Test
    void pageIsVisible_andShowsARefusal() throws Exception {
        notes.update(document -> document.text("codemirror").insert(0, "|"));
        YServer server = YServer.builder(dublin)
                .origins("*")
                .access(request -> YGrant.read("ann"))
                .start();
        opened.push(server);
        ann = window("ann", server.port());
        ann.await("view.contentDOM.offsetHeight > innerHeight / 2");

        ann.press("x");
        ann.await("document.body.innerText.includes('Not saved: this document is read-only')");
        ann.evaluate("view.dispatch({ changes: { from: 0, insert: '\\n'.repeat(200) } })");
        ann.await("document.querySelector('body > p').getBoundingClientRect().bottom <= innerHeight");
    }

    @Test
    void pageSaysThatAPasteIsTooLarge() throws Exception {
        notes.update(document -> document.text("codemirror").insert(0, "|"));
        YServer server = YServer.builder(dublin)
                .origins("*")
                .limits(YLimits.defaults().withDocumentBytes(1_000))
                .start();
        opened.push(server);
        ann = window("ann", server.port());
        ann.evaluate("view.dispatch({ changes: { from: 0, insert: 'x'.repeat(2_000) } })");
        ann.await("document.body.innerText.includes('Not saved: this edit is too large')");
    }

    /** A server in a process of its own. Its arguments are the file and the port; it prints the port. */
    static final class Server {

        public static void main(String[] arguments) {
            Spaces spaces = Spaces.builder("editors")
                    .store(JdbcStore.file(Path.of(arguments[0])))
                    .open();
            YServer server = YServer.builder(spaces)
                    .origins("*")
                    .port(Integer.parseInt(arguments[1]))
                    .start();
            if (spaces.list("", "", 1).isEmpty()) {
                server.document("notes")
                        .update(document -> document.text("codemirror").insert(0, "|"));
            }
            System.out.println(server.port());
        }
    }

    private Process startServer(int port) throws IOException {
        Process server = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName(),
                        profiles.resolve("documents.db").toString(),
                        String.valueOf(port))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        opened.push(server::destroyForcibly);
        return server;
    }

    @Test
    void serverThatIsKilledWhileTwoPagesType_losesNothing() throws Exception {
        Process server = startServer(0);
        int port = Integer.parseInt(server.inputReader(StandardCharsets.UTF_8).readLine());
        ann = window("ann", port);
        bob = window("bob", port);
        bob.evaluate("view.dispatch({ selection: { anchor: 1 } })");
        StringBuilder left = new StringBuilder();
        StringBuilder right = new StringBuilder();
        for (int word = 0; word < 20; word++) {
            ann.press("a" + word + " ");
            bob.press("b" + word + " ");
            left.append("a").append(word).append(" ");
            right.append("b").append(word).append(" ");
            if (word == 10) {
                server.destroyForcibly().waitFor();
                startServer(port);
            }
        }
        String all = TEXT + " === '" + left + "|" + right + "'";
        ann.await(all);
        bob.await(all);
    }

    @Test
    void deletedDocument_disconnectsItsBrowsers_andOnlyANewPageWritesAgain() throws Exception {
        openAtTwoNodes();
        bob.evaluate("provider.disconnect()");
        bob.press("offline");
        notes.delete();
        ann.await("closeCode === 4410 && !provider.shouldConnect");
        ann.await("document.body.innerText.includes('Not saved: the document was deleted')");

        ann.reload();
        ann.await("provider.synced");
        ann.evaluate("view.focus()");
        ann.press("new");
        bob.evaluate("provider.connect()");
        bob.await("closeCode === 4410 && !provider.shouldConnect");
        bob.reload();
        bob.await(TEXT + " === 'new'");
        assertEquals("new", onServer());
    }
}
