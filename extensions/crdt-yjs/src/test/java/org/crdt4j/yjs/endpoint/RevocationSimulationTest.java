// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.house.Scale;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Revokes access while signals and pushes are lost, servers are cut off or restart, and requests expire. When the servers are connected again,
 * no revoked page reads or stores anything. The seed decides the steps and the faults, and the servers have their real threads.
 */
@Tag("simulation")
final class RevocationSimulationTest {

    private static final List<String> DOCUMENTS = List.of("notes", "plans", "budget");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void revokedPagesReadAndStoreNothing(boolean hasDatabase) {
        for (long seed : Scale.seeds(3, 40)) {
            try (Run run = new Run(seed, hasDatabase)) {
                for (int round = 0; round < 4; round++) {
                    run.play();
                    run.check("secret " + round);
                }
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed + ": " + failure, failure);
            }
        }
    }

    private record Visitor(Page page, String document, int server) {}

    private static final class Run implements AutoCloseable {

        private final Random random;
        private final Set<String> revoked = ConcurrentHashMap.newKeySet();
        private final Map<String, Integer> questions = new ConcurrentHashMap<>();
        private final List<Visitor> visitors = new ArrayList<>();
        private final EditorServers servers;
        private boolean mayAskForAll;

        Run(long seed, boolean hasDatabase) {
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            servers = hasDatabase
                    ? new EditorServers.OnAStore(random, this::grant)
                    : new EditorServers.OnReplicas(random, this::grant);
            for (int server = 0; server < EditorServers.COUNT; server++) {
                servers.start(server);
                new Page(servers.editors(server), "untouched", "bystander " + server).saved();
            }
        }

        private YGrant grant(YRequest request) {
            questions.merge(request.token(), 1, Integer::sum);
            return revoked.contains(request.token()) ? YGrant.none() : EditorServers.lastingGrant(request);
        }

        void play() {
            for (int count = 0; count < 4; count++) {
                int server = random.nextInt(EditorServers.COUNT);
                String document = DOCUMENTS.get(random.nextInt(DOCUMENTS.size()));
                Page page = new Page(servers.editors(server), document, "user " + visitors.size());
                visitors.add(new Visitor(page.saved(), document, server));
            }
            for (int step = 0; step < 10; step++) {
                int server = random.nextInt(EditorServers.COUNT);
                switch (random.nextInt(10)) {
                    case 0, 1 -> servers.cut(server);
                    case 2 -> restart(server);
                    case 3 -> letTimePass();
                    case 4, 5 -> servers.deliverSome();
                    default -> revoke(visitors.get(random.nextInt(visitors.size())), server);
                }
            }
        }

        private void letTimePass() {
            if (random.nextBoolean()) {
                mayAskForAll = true;
                servers.pass(Duration.ofHours(1));
            }
        }

        private void revoke(Visitor visitor, int server) {
            revoked.add(visitor.page.token);
            boolean isForAll = random.nextInt(20) == 0;
            mayAskForAll |= isForAll;
            YEditors editors = servers.editors(server);
            Runnable call = isForAll
                    ? editors::accessChangedEverywhere
                    : () -> editors.accessChangedEverywhere(visitor.document);
            if (!servers.canStore(server)) {
                assertThrows(StoreException.class, call::run);
                servers.mend(server);
            }
            call.run();
        }

        private void restart(int server) {
            servers.stop(server);
            servers.start(server);
            for (Visitor visitor : visitors) {
                if (visitor.server == server) {
                    visitor.page.connect(servers.editors(server));
                    if (!revoked.contains(visitor.page.token)) {
                        visitor.page.saved();
                    }
                }
            }
        }

        void check(String secret) {
            servers.mendAll();
            List<Visitor> out = visitors.stream()
                    .filter(visitor -> revoked.contains(visitor.page.token))
                    .toList();
            for (Visitor visitor : out) {
                Await.until(
                        "the server " + visitor.server + " has closed the page of " + visitor.page.token,
                        () -> servers.editors(visitor.server).connected(visitor.document).stream()
                                .noneMatch(editor -> visitor.page.token.equals(editor.user())));
                visitor.page.type("forbidden");
            }
            for (String document : DOCUMENTS) {
                servers.editors(random.nextInt(EditorServers.COUNT))
                        .document(document)
                        .update(content -> content.text("notes").insert(0, secret));
            }
            servers.mendAll();
            for (Visitor visitor : visitors) {
                if (!out.contains(visitor)) {
                    visitor.page.until(() -> visitor.page.text().contains(secret));
                }
            }
            out.forEach(visitor -> checkShutOut(visitor, secret));
            for (int server = 0; server < EditorServers.COUNT && !mayAskForAll; server++) {
                assertEquals(1, questions.get("bystander " + server), "questions for the page of another document");
            }
        }

        private void checkShutOut(Visitor visitor, String secret) {
            Page witness = new Page(servers.editors(visitor.server), visitor.document, "witness");
            witness.until(() -> witness.text().contains(secret)).leave();
            assertFalse(witness.text().contains("forbidden"), "a revoked page has written");
            assertFalse(visitor.page.read().text().contains(secret), visitor.page.token + " has read");
        }

        @Override
        public void close() {
            servers.close();
        }
    }
}
