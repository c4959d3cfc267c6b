// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.crdt4j.browser.Chromium;
import org.crdt4j.examples.ExtensionsMain;
import org.crdt4j.examples.snippets.PageBundles;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tiptap, the provider of Hocuspocus and y-indexeddb in headless Chromium, against {@code crdt serve editors} in a process of its own. */
@Tag("browser")
@Timeout(600)
final class TiptapInBrowserTest {

    private static final String TEXT = "editor.getText({ blockSeparator: '|' })";
    private static final String END = "editor.state.doc.content.size - 1";
    private static final String SAVED = "provider.synced && provider.unsyncedChanges === 0";

    /* Chromium's helpers may still write into it while they end. */
    @TempDir(cleanup = CleanupMode.NEVER)
    Path folder;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final StringBuilder upper = new StringBuilder("A");
    private final StringBuilder lower = new StringBuilder("B");
    private String application;
    private String address = "ws://127.0.0.1:0";
    private Process server;
    private Chromium ann;
    private Chromium bob;
    private int words;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void serverThatIsKilledOrStoppedWhileTwoPagesType_losesNothing(boolean isKilled) throws Exception {
        startApplication(Files.readString(PageBundles.build("tiptap.js").resolve("bundle.js")));
        importPage();
        startServer();
        ann = window("ann");
        bob = window("bob");
        focus(ann, "2");
        focus(bob, END);

        type(5);
        ann.await(SAVED);
        bob.await(SAVED);
        String annsSaved = "<paragraph>" + upper;
        String bobsSaved = "<paragraph>" + lower;
        type(3);
        if (isKilled) {
            server.destroyForcibly();
        } else {
            server.destroy();
        }
        server.waitFor();
        String stored = stored(); // before the pages can send anything again
        assertEquals(List.of(true, true), List.of(stored.contains(annsSaved), stored.contains(bobsSaved)), stored);

        type(3);
        // A read waits for the earlier writes. After the reload, only IndexedDB has these words of Bob.
        bob.evaluate(
                "copy.db.transaction('updates').objectStore('updates').count().onsuccess = () => { window.kept = true }; 0");
        bob.await("window.kept");
        bob.reload();
        bob.await("copy.synced && " + TEXT + ".endsWith('" + lower + "')");
        focus(bob, END);
        type(2);
        startServer();
        type(5);

        for (Chromium window : List.of(ann, bob)) {
            window.await(SAVED + " && " + TEXT + " === '" + upper + "|" + lower + "'");
        }
        server.destroyForcibly().waitFor();
        assertEquals("<paragraph>" + upper + "</paragraph><paragraph>" + lower + "</paragraph>", stored());
    }

    @Test
    void pageWithAPasteThatIsTooLarge_losesNoStoredText_andRecoversAsTheManualSays() throws Exception {
        startApplication(Files.readString(PageBundles.build("tiptap.js").resolve("bundle.js")));
        importPage();
        startServer("--max-document=100000");
        ann = window("ann");
        bob = window("bob");
        ann.evaluate("editor.commands.insertContentAt(2, 'x'.repeat(200_000))");
        ann.await("notice.textContent === 'Not saved: this edit is too large'");
        ann.evaluate("editor.commands.deleteRange({ from: 1, to: 2 })");
        ann.evaluate("editor.commands.insertContentAt(" + END + ", 'A')");
        ann.evaluate("saveAgain(); provider.setAwarenessField('hasTried', true)");
        bob.await("[...provider.awareness.getStates().values()].some(state => state.hasTried)");
        assertEquals("A|B", bob.evaluate(TEXT));
        assertEquals("Not saved: this edit is too large", ann.evaluate("notice.textContent"));

        ann.evaluate("editor.commands.deleteRange({ from: 1, to: 200_001 }); saveAgain()");
        ann.await(SAVED + " && notice.textContent === ''");
        bob.await(TEXT + " === '|BA'");

        ann.reload();
        ann.await("copy.synced && " + SAVED);
        ann.evaluate("editor.commands.insertContentAt(1, 'C')");
        bob.await(TEXT + " === 'C|BA'");
    }

    private void type(int count) throws Exception {
        for (int end = words + count; words < end; words++) {
            ann.press("-a" + words);
            bob.press("-b" + words);
            upper.append("-a").append(words);
            lower.append("-b").append(words);
        }
    }

    private static void focus(Chromium window, String position) throws Exception {
        window.evaluate("editor.view.focus(); editor.commands.setTextSelection(" + position + ")");
    }

    /* It serves the page, and lets every token write. */
    private void startApplication(String bundle) throws IOException {
        HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", exchange -> answer(exchange, "text/html", "<body><script src='bundle.js'></script>"));
        http.createContext("/bundle.js", exchange -> answer(exchange, "text/javascript", bundle));
        http.createContext("/access", exchange -> {
            String user = exchange.getRequestHeaders().getFirst("Authorization").substring("Bearer ".length());
            answer(exchange, "application/json", "{\"user\": \"" + user + "\", \"access\": \"write\"}");
        });
        http.start();
        opened.push(() -> http.stop(0));
        application = "http://127.0.0.1:" + http.getAddress().getPort();
    }

    private static void answer(HttpExchange exchange, String type, String body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add("Content-Type", type + "; charset=utf-8");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private String database() {
        return "jdbc:sqlite:" + folder.resolve("editors.db");
    }

    private void importPage() throws IOException {
        YDocument page = new YDocument();
        page.xml("default").insertElement(0, "paragraph").insertText(0).insert(0, upper.toString());
        page.xml("default").insertElement(1, "paragraph").insertText(0).insert(0, lower.toString());
        Path old = Files.createDirectory(folder.resolve("old"));
        Files.write(old.resolve("notes"), page.encode());
        List<String> arguments = List.of("editors", "--from", old.toString(), "--jdbc", database());
        assertEquals(0, ImportCommand.run(arguments, System.out, System.err));
    }

    /* at first on a free port, then on the same */
    private void startServer(String... options) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                ExtensionsMain.class.getName(),
                "serve",
                "editors",
                "--jdbc=" + database(),
                "--port=" + address.substring(address.lastIndexOf(':') + 1),
                "--access=" + application + "/access");
        command.command().addAll(List.of(options));
        server = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        opened.push(server::destroyForcibly);
        String line = server.inputReader(UTF_8).readLine();
        assertNotNull(line, "the server has not started");
        address = line.substring(line.indexOf("ws://"));
    }

    private Chromium window(String user) throws Exception {
        Chromium window = new Chromium(folder.resolve(user));
        opened.push(window);
        window.open(application + "/?server=" + address + "&token=" + user);
        window.await(SAVED + " && " + TEXT + " === 'A|B'");
        return window;
    }

    private String stored() {
        try (Spaces spaces = Spaces.builder("test")
                .store(JdbcStore.file(folder.resolve("editors.db")))
                .type(ReplicatedYDocument.type())
                .open()) {
            return ReplicatedYDocument.of(spaces.space("doc/notes"), "document")
                    .read(page -> String.valueOf(page.xml("default").value()));
        }
    }
}
