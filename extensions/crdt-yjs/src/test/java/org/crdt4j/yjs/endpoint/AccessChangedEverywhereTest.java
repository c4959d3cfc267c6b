// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.house.Scale;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.testing.Await;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a revocation reaches other servers. A token is the name of its user. */
final class AccessChangedEverywhereTest {

    private final Workers threads = Workers.unlimited("application", new ThreadFailure("the test", "Repeat it"));
    private final Set<String> revoked = ConcurrentHashMap.newKeySet();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> gate = new CompletableFuture<>();
    private volatile Consumer<String> beforeAnswer = user -> {};
    private EditorServers servers;

    private YGrant grant(YRequest request) {
        YGrant grant = revoked.contains(request.token()) ? YGrant.none() : EditorServers.lastingGrant(request);
        asked.add(request.token());
        beforeAnswer.accept(request.token());
        return grant;
    }

    private void start(boolean hasDatabase) {
        Random random = new Random(1);
        servers = hasDatabase
                ? new EditorServers.OnAStore(random, this::grant)
                : new EditorServers.OnReplicas(random, this::grant);
        for (int server = 0; server < EditorServers.COUNT; server++) {
            servers.start(server);
        }
        servers.pass(Duration.ofHours(1));
    }

    @AfterEach
    void close() {
        gate.complete(null);
        threads.close();
        if (servers != null) {
            servers.close();
        }
    }

    private Page open(String document, String user) {
        return new Page(servers.editors(1), document, user).saved();
    }

    private void revoke(String document, String user) {
        revoked.add(user);
        servers.editors(0).accessChangedEverywhere(document);
    }

    private void awaitSessions(String document, int count) {
        Await.until(
                document + " has " + count + " editors",
                () -> servers.editors(1).sessions(document) == count);
    }

    static Stream<Boolean> databasesByScale() {
        return Scale.isFull() ? Stream.of(true, false) : Stream.of(true);
    }

    @ParameterizedTest
    @MethodSource("databasesByScale")
    void manyRequestsDuringAnOutage_askOnlyForTheirDocuments(boolean hasDatabase) {
        start(hasDatabase);
        open("notes", "ann");
        open("plans", "bob");
        servers.cut(1);
        for (int document = 0; document < 1_100; document++) {
            revoke("other " + document, "bob");
        }
        revoke("plans", "bob");
        servers.mendAll();

        awaitSessions("plans", 0);
        assertEquals(List.of("ann", "bob", "bob"), asked);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pageWhoseGrantIsOnItsWay_isRefused(boolean hasDatabase) {
        start(hasDatabase);
        beforeAnswer = user -> {
            if (asked.size() == 1) {
                gate.join();
            }
        };
        CompletableFuture<Page> ann =
                CompletableFuture.supplyAsync(() -> new Page(servers.editors(1), "notes", "ann"), threads);
        Await.until("the access function is asked", () -> asked.size() == 1);
        revoke("notes", "ann");
        servers.mendAll();
        Await.until("it is asked again", () -> asked.size() == 2);
        gate.complete(null);

        Page page = done(ann);
        page.until(() -> page.closeCode == YSession.RECONNECT);
        assertEquals(List.of(), page.events);
        page.leave();
        page.connect(servers.editors(1));
        page.until(() -> page.events.stream().anyMatch(event -> event.contains("no access")));
        awaitSessions("notes", 0);
    }

    @Test
    void answerThatHangs_holdsUpNoOtherEditor() {
        start(true);
        List.of("ann", "bob", "cy", "dan").forEach(user -> open("notes", user));
        beforeAnswer = user -> {
            if (!user.equals("cy")) {
                gate.join();
            }
        };
        revoke("notes", "cy");

        awaitSessions("notes", 3);
    }

    @Test
    void nodeThatWasCutOffUntilTheRequestExpired_asksForAll() {
        start(false);
        open("notes", "ann");
        servers.cut(1);
        revoke("notes", "ann");
        servers.pass(Duration.ofHours(1));
        var nodes = (EditorServers.OnReplicas) servers;
        assertEquals(1, nodes.replicas[0].expiringMap("yjs-access/1/doc/").size());
        servers.mendAll();

        awaitSessions("notes", 0);
    }

    @Test
    void requestThatOvertakesAnother_andTheHistoryThatANewNodeGets_doNotCountAsMissed() {
        start(false);
        revoke("long ago", "eve");
        servers.pass(Duration.ofHours(1));
        servers.stop(1);
        servers.start(1);
        open("notes", "ann");
        open("plans", "bob");
        open("budget", "cy");
        servers.mendAll();
        revoke("plans", "bob");
        servers.mendAll();
        awaitSessions("plans", 0);

        servers.pass(Duration.ofMinutes(5));
        var nodes = (EditorServers.OnReplicas) servers;
        revoke("other", "eve");
        List<byte[]> overtaken = nodes.takePushes();
        revoke("budget", "cy");
        nodes.takePushes().forEach(nodes.replicas[1]::receive);
        nodes.replicas[1].receive(overtaken.get(overtaken.size() - 1));
        awaitSessions("budget", 0);

        assertEquals(List.of("ann", "bob", "cy", "bob", "cy"), asked);
    }

    @Test
    void storeThatHangsAndFails_doesNotDelayThisServer_andTheCallThrows() {
        try (Processes processes = new Processes(new MemoryStore())) {
            Processes.Running process = processes.start();
            try (YEditors here = YEditors.builder(process.spaces())
                            .access(this::grant)
                            .build();
                    YEditors there = YEditors.builder(processes.start().spaces())
                            .access(this::grant)
                            .build()) {
                new Page(here, "notes", "ann").saved();
                new Page(there, "notes", "ann").saved();
                revoked.add("ann");
                Line.Held write = process.line().holdBefore("mark");
                var call = CompletableFuture.runAsync(() -> here.accessChangedEverywhere("notes"), threads);
                Await.until("the page of this server is closed", () -> here.sessions("notes") == 0);
                write.fail();

                assertInstanceOf(
                        StoreException.class,
                        assertThrows(CompletionException.class, () -> done(call))
                                .getCause());
                Await.until("the signal has closed the other page", () -> there.sessions("notes") == 0);
            }
        }
    }
}
