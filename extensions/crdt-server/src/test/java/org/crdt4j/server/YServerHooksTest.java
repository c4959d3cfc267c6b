// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.endpoint.YChangedDocument;
import org.crdt4j.yjs.endpoint.YGrant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.ds.PGSimpleDataSource;

/** The hooks at two servers on one PostgreSQL, with the real providers. The token is the name of the user. */
@Tag("slow")
@Timeout(600)
final class YServerHooksTest {

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final PGSimpleDataSource database = new PGSimpleDataSource();
    private final CompletableFuture<Void> gate = new CompletableFuture<>();
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private RealClients js;
    private Spaces spaces;

    @BeforeEach
    void open() throws Exception {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        database.setUrl(PostgresCluster.shared().newSchema());
        js = new RealClients();
    }

    @AfterEach
    void close() throws Exception {
        gate.complete(null);
        if (js != null) {
            js.close();
        }
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    /* The address becomes a variable of the clients. */
    private YServer start(String name, UnaryOperator<YServer.Builder> hooks) throws Exception {
        spaces = Spaces.builder(name)
                .store(JdbcStore.of(database).createSchema())
                .open();
        opened.push(spaces);
        YServer server = hooks.apply(YServer.builder(spaces)
                        .access(request -> YGrant.write(request.token()))
                        .quietPeriod(Duration.ofMillis(400), Duration.ofMinutes(1)))
                .start();
        opened.push(server);
        js.run(name + " = 'ws://127.0.0.1:" + server.port() + "'");
        return server;
    }

    private static void await(BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(2)) {
                throw new AssertionError("the condition has never held");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    private static void awaitCalls(YServer server) {
        await(() -> server.editors().unreportedChanges().orElseThrow().waiting() == 0);
    }

    @Test
    void firstContent_isStoredOnce_withWhatThePagesHaveTypedMeanwhile() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        UnaryOperator<YServer.Builder> hooks = builder -> builder.firstContent((name, draft) -> {
            if (name.equals("notes")) {
                asked.incrementAndGet();
                gate.join();
            }
            draft.text("notes").insert(0, "Agenda");
        });
        start("dublin", hooks);
        start("madrid", hooks);
        js.run("ann = websocket('3.1', dublin, 'notes', { token: 'ann' }), ann.type('a')");
        js.run("shared = socket(madrid), bob = hocuspocus(shared, 'notes', { token: 'bob' }), bob.type('b')");
        await(() -> asked.get() == 2);
        js.run("ann.type('a'), bob.type('b')");

        js.run("other = hocuspocus(shared, 'other', { token: 'bob' }), await other.saved()");
        assertEquals(
                "Agenda false false", js.run("[other.text(), ann.provider.synced, bob.provider.synced].join(' ')"));

        gate.complete(null);
        js.until("['Agenda', 'aa', 'bb'].every(part => ann.text().includes(part)) && ann.text() === bob.text()");
        js.run("await bob.saved(), bob.type('!'), await bob.saved()");
        js.until("ann.text().includes('!')");
        assertEquals("Agendaaabb!".length(), js.run("ann.text()").length());
    }

    @Test
    @Tag("long")
    void change_isReportedAtOneServerAtATime_withItsAuthors_untilACallReturns() throws Exception {
        Set<String> running = ConcurrentHashMap.newKeySet();
        Map<String, YChangedDocument> last = new ConcurrentHashMap<>();
        UnaryOperator<YServer.Builder> hooks = builder -> builder.onChanged(changed -> {
            if (!running.add(changed.name())) {
                heard.add("two calls at once");
            }
            try {
                if (!gate.isDone() && changed.name().equals("notes")) {
                    throw new IllegalStateException("the table is away");
                }
                changed.authors().forEach(author -> heard.add(changed.name() + " by " + author));
                last.put(changed.name(), changed);
            } finally {
                running.remove(changed.name());
            }
        });
        YServer dublin = start("dublin", hooks);
        start("madrid", hooks);
        js.run("ann = websocket('3.1', dublin, 'notes', { token: 'ann' }), ann.type('Hello!')");
        js.run("bob = hocuspocus(socket(madrid), 'notes', { token: 'bob' })");
        js.run("carol = hocuspocus(socket(madrid), 'notes', { token: 'carol' }), await carol.saved()");
        js.until("bob.text() === 'Hello!'");
        js.run("bob.doc.getText('notes').delete(5, 1), await bob.saved()");
        await(() -> dublin.editors().unreportedChanges().orElseThrow().failing() == 1);
        js.run("dan = hocuspocus(socket(dublin), 'other', { token: 'dan' }), dan.type('Hi'), await dan.saved()");
        await(() -> last.containsKey("other"));
        await(() -> dublin.editors().unreportedChanges().orElseThrow().waiting() == 1);

        gate.complete(null);
        awaitCalls(dublin);
        assertEquals("Hello", last.get("notes").content().text("notes").value());
        assertEquals(Set.of("other by dan", "notes by ann", "notes by bob"), Set.copyOf(heard));

        heard.clear();
        long first = last.get("notes").version();
        js.run("carol.type('?'), await carol.saved()");
        await(() -> !heard.isEmpty());
        awaitCalls(dublin);
        assertEquals(Set.of("notes by carol"), Set.copyOf(heard));

        long second = last.get("notes").version();
        spaces.space("doc/notes").delete();
        await(() -> last.get("notes").isDeleted());
        long third = last.get("notes").version();
        assertTrue(first < second && second < third, first + ", " + second + ", " + third);
    }

    @Test
    void connectsAndCustomMessages_ofBothProtocols() throws Exception {
        YServer server = start(
                "dublin",
                builder -> builder.onConnect(editor -> editor.sendStateless("welcome"))
                        .onDisconnect(editor -> heard.add(editor.user() + " left"))
                        .onCustomMessage(message ->
                                message.sender().send(message.kind(), new byte[] {(byte) (message.content()[0] + 1)})));
        js.run("ann = websocket('3.1', dublin, 'notes', { token: 'ann' }), await ann.saved()");
        js.run("bob = hocuspocus(socket(dublin), 'notes', { token: 'bob' })");
        js.until("bob.events.includes('welcome')");

        js.run("ann.provider.messageHandlers[100] = (encoder, decoder) => ann.events.push(decoder.arr[decoder.pos])");
        js.run("ann.provider.ws.send(new Uint8Array([100, 41]))");
        js.until("ann.events.includes(42)");

        js.run("ann.provider.destroy(), bob.provider.destroy()");
        await(() -> heard.size() == 2);
        assertEquals(Set.of("ann left", "bob left"), Set.copyOf(heard));
        assertEquals(List.of(), server.editors().connected("notes"));
    }
}
