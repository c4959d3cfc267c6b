// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.testing.CapturedLog;
import org.crdt4j.yjs.endpoint.YGrant;
import org.crdt4j.yjs.endpoint.YLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The server on SQLite, with the real providers of y-websocket and Hocuspocus. */
@Tag("slow")
@Timeout(600)
final class YServerTest {

    @TempDir
    Path folder;

    private final Map<String, YGrant> byToken =
            new ConcurrentHashMap<>(Map.of("of-ann", YGrant.write("ann"), "of-bob", YGrant.write("bob")));
    private final CompletableFuture<YGrant> slowAnswer = new CompletableFuture<>();
    private RealClients js;
    private Spaces spaces;
    private YServer server;

    @BeforeEach
    void open() throws Exception {
        js = new RealClients();
        start(0);
        js.run("url = 'ws://127.0.0.1:" + server.port() + "'");
    }

    private void start(int port) {
        spaces = Spaces.builder("editors")
                .store(JdbcStore.file(folder.resolve("documents.db")))
                .open();
        server = YServer.builder(spaces)
                .port(port)
                .access(request -> request.token().equals("slow") ? slowAnswer.join() : byToken.get(request.token()))
                .limits(YLimits.defaults().withDocumentsPerSocket(3))
                .onStateless(message -> message.reply(message.sender().user() + " said " + message.text()))
                .start();
    }

    @AfterEach
    void close() {
        slowAnswer.complete(YGrant.none());
        if (js != null) {
            js.close();
            server.close();
            spaces.close();
        }
    }

    private String stored(String name) {
        return server.document(name).read(document -> document.text("notes").value());
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.0", "3.1"})
    void bothProtocols_editOneDocument_throughARestart(String version) throws Exception {
        js.run("ann = websocket('" + version + "', url, 'Übersicht 1', { token: 'of-ann' })");
        js.run("bob = hocuspocus(socket(url + '/collaboration'), 'Übersicht 1', { token: 'of-bob' })");
        js.run("ann.name('Ann'), bob.name('Bob'), ann.type('Hello')");
        js.until("bob.text() === 'Hello' && ann.users() === 'Ann,Bob' && bob.users() === 'Ann,Bob'");
        js.run("bob.type('!'), await bob.saved()");
        assertEquals(List.of("doc/Übersicht 1"), spaces.list("", "", 10));

        int port = server.port();
        server.close();
        spaces.close();
        js.run("ann.type('x'.repeat(2_500_000))");
        start(port);
        server.document("Übersicht 1").update(document -> document.text("notes").insert(0, "> "));
        js.until("bob.text().length === 2_500_008 && bob.text() === ann.text()");
        assertEquals("> Hello", stored("Übersicht 1").substring(0, 7));
    }

    @Test
    void userWhoReconnects_seesIdleUsers_andIsSeenAgainWithANewClock() throws Exception {
        js.run("ann = websocket('3.1', url, 'notes', { token: 'of-ann' }), ann.name('Ann')");
        js.run("bob = hocuspocus(socket(url), 'notes', { token: 'of-bob' }), bob.name('Bob')");
        js.run("carol = websocket('3.1', url, 'notes', { token: 'of-bob' }), carol.name('Carol')");
        js.run("allMeet = () => [ann, bob, carol].every(each => each.users() === 'Ann,Bob,Carol'), 0");
        js.until("allMeet()");
        js.run("[ann, bob, carol].forEach(each => clearInterval(each.provider.awareness._checkInterval))");
        js.run("clocks = () => [ann, bob].map(each => carol.provider.awareness.meta.get(each.doc.clientID).clock)");
        js.run("before = clocks(), ann.provider.shouldConnect = false, ann.provider.ws.terminate()");
        js.run("line = bob.provider.configuration.websocketProvider, line.disconnect()");
        js.until("carol.users() === 'Carol' && line.status === 'disconnected'"); // before that, connect() does nothing
        js.run("ann.provider.connect(), line.connect(), 0");
        js.until("allMeet() && clocks().every((clock, index) => clock > before[index])");
    }

    @Test
    void documentsOnOneSocket_areOpenedRefusedAndClosedOneByOne() throws Exception {
        js.run("line = socket(url), one = hocuspocus(line, 'one', { token: 'of-ann', sessionAwareness: true })");
        js.run("one.provider.sendStateless('early'), two = hocuspocus(line, 'two', { token: async () => 'of-ann' })");
        js.run("denied = hocuspocus(line, 'three', { token: 'wrong' })");
        js.run("one.type('1'), two.type('2'), denied.type('3'), await one.saved(), await two.saved()");
        js.until("denied.events.includes('no access to this document') && one.events.includes('ann said early')");
        server.editors().broadcast("two", "reload");
        js.until("two.events.includes('reload')");
        js.run("one.provider.destroy(), two.type('2'), await two.saved()");
        assertEquals(0, server.editors().sessions("one"));
        assertEquals(List.of("1", "22", ""), List.of(stored("one"), stored("two"), stored("three")));
        try (CapturedLog log = new CapturedLog("org.crdt4j.yjs")) {
            js.run("more = ['a', 'b', 'c', 'd'].map(name => hocuspocus(line, name, { token: 'of-ann' }))");
            js.until("more.slice(2).every(each => each.events.includes('more than 3 documents on one socket'))");
            assertEquals(
                    1, log.with("more than 3 documents", "--max-per-socket").size(), log::toString);
        }
    }

    @Test
    void plainValue_mayHave64Levels_andThePageIsToldThatLimit() throws Exception {
        js.run("nested = levels => levels ? { child: nested(levels - 1) } : 'leaf'");
        js.run("ann = any('4', url, 'notes', { token: 'of-ann' }), await ann.saved()");
        js.run("ann.doc.getMap('trees').set('a', nested(64)), await ann.saved()");
        js.run("ann.doc.getMap('trees').set('b', nested(65))");
        js.until("ann.events.some(event => event.includes('more than 64 levels'))");
        js.run("bob = websocket('3.1', url, 'notes', { token: 'of-bob' }), await bob.saved()");
        assertEquals("a", js.run("[...bob.doc.getMap('trees').keys()]"));
        js.run("bob.doc.getMap('trees').set('b', nested(65))");
        js.until("bob.events.includes(4400)");
    }

    @Test
    void lineOfTheManual_stopsRefusedProviders_untilTheyConnectAgain() throws Exception {
        String line = Files.readAllLines(Path.of("../docs/yjs/README.md")).stream()
                .filter(each -> each.startsWith("provider.on(") && each.contains("shouldConnect"))
                .findFirst()
                .orElseThrow();
        js.run(
                "closes = 0, tabs = [websocket('3.0', url, 'notes').provider, websocket14(url, 'notes', new Y14.Doc())], "
                        + "tabs.forEach(provider => { provider.on('connection-close', () => closes++); " + line
                        + " })");
        js.until("closes >= 2");
        js.run("unstopped = websocket('3.0', url, 'notes')");
        js.until("unstopped.events.length > 3");
        assertEquals("2", js.run("closes"));
        js.run("tabs.forEach(provider => { provider.params = { token: 'of-ann' }; provider.connect() })");
        js.until("tabs.every(provider => provider.synced)");
    }

    @Test
    void editsWithoutWriteAccess_arriveWhenItReturns() throws Exception {
        byToken.replaceAll((token, grant) -> YGrant.read(grant.user()));
        js.run("ann = websocket('3.1', url, 'notes', { token: 'of-ann' }), await ann.saved()");
        js.run("bob = hocuspocus(socket(url), 'notes', { token: 'of-bob' }), await bob.saved()");
        js.run("ann.type('a'), bob.type('b'), ann.name('Ann'), bob.name('Bob')");
        js.until("ann.users() === 'Ann,Bob'  && bob.users() === 'Ann,Bob'");
        assertEquals("readonly 1", js.run("bob.events + ' ' + bob.provider.unsyncedChanges"));
        assertEquals("", stored("notes"));

        byToken.replaceAll((token, grant) -> YGrant.write(grant.user()));
        server.editors().accessChanged("notes");
        js.until("ann.text().length === 2 && bob.text() === ann.text() && !bob.provider.unsyncedChanges");

        byToken.clear();
        server.editors().accessChanged();
        js.until("ann.events.includes(4403) && bob.events.includes('no access to this document')");
        assertEquals(0, server.editors().sessions("notes"));
    }

    @Test
    @Tag("long")
    void accessFunctionThatHangs_holdsUpNobodyWhoIsEditing() throws Exception {
        js.run("ann = hocuspocus(socket(url), 'notes', { token: 'of-ann' }), await ann.saved()");
        // Jetty has 200 threads.
        js.run(
                "crowd = Array.from({ length: 220 }, () => hocuspocus(socket(url), 'notes', { token: 'slow', awareness: null }))");
        js.until("crowd.every(each => each.provider.unsyncedChanges)"); // each has sent its token
        js.run("ann.type('Hello'), await ann.saved()");
        slowAnswer.complete(YGrant.read("bob"));
        js.until("crowd.every(each => each.text() === 'Hello')");
    }

    @Test
    void provider_isAskedForANewToken() throws Exception {
        byToken.put("first", YGrant.read("ann").validFor(Duration.ofSeconds(1)));
        js.run("tokens = ['first'], ann = hocuspocus(socket(url), 'notes', { token: () => tokens.pop() ?? 'of-ann' })");
        js.run("ann.type('Hello'), await ann.saved()");
        assertEquals("Hello", stored("notes"));
    }

    @Test
    void editsInIndexedDb_arriveAfterAReload() throws Exception {
        js.run("ann = websocket('3.1', url, 'notes', { token: 'of-ann' }), copy = localCopy('notes', ann.doc)");
        js.run("await copy.whenSynced, await ann.saved(), ann.provider.disconnect()");
        js.run("[1, 2, 3, 4].forEach(() => ann.type('x'.repeat(300_000))), await copy.destroy()");
        js.run("ann = websocket('3.1', url, 'notes', { token: 'of-ann' }), await ann.saved()");
        js.run("await localCopy('notes', ann.doc).whenSynced, ann.type('!')");
        js.run("bob = hocuspocus(socket(url), 'notes', { token: 'of-bob' })");
        js.until("bob.text().length === 1_200_001");
        assertEquals("", js.run("ann.events"));
    }

    @Test
    @Tag("long")
    void twoServersOnPostgres_shareEditsAndCursors() throws Exception {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setURL(PostgresCluster.shared().newSchema());
        try (Spaces one = Spaces.builder("one")
                        .store(JdbcStore.of(database).createSchema())
                        .open();
                Spaces two = Spaces.builder("two").store(JdbcStore.of(database)).open();
                YServer dublin = YServer.builder(one).start();
                YServer madrid = YServer.builder(two).start()) {
            js.run("ann = websocket('3.1', 'ws://127.0.0.1:" + dublin.port() + "', 'notes')");
            js.run("bob = hocuspocus(socket('ws://127.0.0.1:" + madrid.port() + "'), 'notes')");
            js.run("ann.name('Ann'), bob.name('Bob'), ann.type('a'), bob.type('b')");
            js.until("ann.text().length === 2 && bob.text() === ann.text()");
            js.until("ann.users() === 'Ann,Bob' && bob.users() === 'Ann,Bob'");
            dublin.editors().broadcast("notes", "reload");
            js.until("bob.events.includes('reload')");
        }
    }

    @Test
    void start_failsLoudly() {
        assertThrows(
                UncheckedIOException.class,
                () -> YServer.builder(spaces).port(server.port()).start());
        assertThrows(
                IllegalStateException.class,
                () -> YServer.builder(spaces).host("0.0.0.0").start());
    }
}
