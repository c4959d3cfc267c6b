// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.yjs.endpoint.YEditors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;

/** One web application, seen from outside. It runs on Spring Boot 4, and in extensions/checks/spring-boot-3 on 3.5. */
@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class ShopTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    static Path directory;

    private static GossipNode peer;
    private static ConfigurableApplicationContext shop;
    private static String address;

    @BeforeAll
    static void start() {
        peer = GossipNode.builder(Replica.builder("peer").open()).start();
        peer.links().cutAll();
        shop = new SpringApplicationBuilder(Shop.class)
                .properties(
                        "spring.main.banner-mode=off",
                        "logging.level.root=error",
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "server.forward-headers-strategy=framework",
                        "management.endpoint.health.probes.enabled=true",
                        "management.endpoint.health.show-details=always",
                        "management.endpoint.health.group.readiness.include=readinessState,crdt4j",
                        "management.endpoint.health.group.liveness.include=livenessState,crdt4j",
                        "management.endpoints.web.exposure.include=health,metrics",
                        "crdt4j.node.seeds=" + peer.address(),
                        "crdt4j.node.start-without-data=true",
                        "crdt4j.node.catch-up-timeout=0s",
                        "crdt4j.spaces.enabled=true",
                        "crdt4j.spaces.endpoint.path=/spaces",
                        "crdt4j.editors.path=/documents",
                        "crdt4j.editors.origins=https://app.example.com",
                        "crdt4j.cache.enabled=true")
                .run("--file=" + directory.resolve("shop.db"));
        address = "127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port");
    }

    @AfterAll
    static void stop() {
        shop.close();
        peer.close();
        peer.replica().close();
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create("http://" + address + path)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void instance_isAliveButNotReadyUntilItHasTheData() throws Exception {
        assertEquals(200, get("/actuator/health/liveness").statusCode());
        assertEquals(503, get("/actuator/health/readiness").statusCode());
        peer.links().healAll();
        assertTrue(shop.getBean(GossipNode.class).awaitData(Duration.ofMinutes(2)));
        assertEquals(200, get("/actuator/health/readiness").statusCode());
    }

    @Test
    void healthAndMeters_areThere() throws Exception {
        String replica = get("/actuator/health/crdt4j").body();
        assertTrue(replica.contains("\"UP\"") && replica.contains("\"peers\""), replica);
        String spaces = get("/actuator/health/crdt4jSpaces").body();
        assertTrue(spaces.contains("\"UP\"") && spaces.contains("\"storing\":true"), spaces);
        assertEquals(200, get("/actuator/metrics/crdt4j.replica.objects").statusCode());
        assertEquals(200, get("/actuator/metrics/crdt4j.spaces.loaded").statusCode());
        assertFalse(replica.contains("threadFailure") || spaces.contains("threadFailure"), replica + spaces);
        for (String part : List.of("node", "spaces", "clients", "editors", "cache")) {
            String gauge =
                    get("/actuator/metrics/crdt4j." + part + ".thread.failed").body();
            assertTrue(gauge.contains("\"value\":0.0"), part + ": " + gauge);
        }
    }

    private static Spaces client(String token) {
        return Spaces.builder("laptop")
                .store(new MemoryStore())
                .server(URI.create("ws://" + address + "/spaces"), () -> token)
                .open();
    }

    @Test
    void clients_areTheUsersOfSpringSecurity() throws Exception {
        try (Spaces ann = client("of-ann")) {
            Space own = ann.space("user/ann");
            own.sync().confirm(() -> own.set("cart").add("milk")).get();
            assertEquals(
                    Set.of("milk"),
                    shop.getBean(Spaces.class).space("user/ann").set("cart").snapshot());
            assertThrows(ExecutionException.class, ann.space("user/bob").sync().synced()::get);
        }
        try (Spaces stranger = client("guessed")) {
            Space foreign = stranger.space("user/ann");
            CompletableFuture<String> reason = new CompletableFuture<>();
            foreign.sync().onStatus(status -> {
                if (status.reason().contains("token")) {
                    reason.complete(status.reason());
                }
            });
            reason.get();
            assertEquals(Set.of(), foreign.set("cart").snapshot());
        }
    }

    @Test
    void editors_areTheUsersOfSpringSecurity() throws Exception {
        shop.getBean(YEditors.class)
                .document("notes")
                .update(document -> document.text("notes").insert(0, "Hello"));
        String notes = "ws://" + address + "/documents/notes";
        Map<String, String> ann = Map.of("Authorization", "Bearer of-ann", "Origin", "https://app.example.com");
        try (Browser first = new Browser(notes, ann);
                Browser second = new Browser(notes, ann);
                Browser stranger = new Browser(notes, Map.of())) {
            first.ask();
            second.ask();
            stranger.ask();
            first.await("Hello");
            first.type(5, ", Dublin");
            second.await("Hello, Dublin");
            stranger.closeCode.get();
            assertFalse(stranger.hasReceived());
        }
        assertFalse(
                shop.getBean(Spaces.class).space("doc/notes").names("", "", 1).isEmpty());
        CompletionException foreignPage = assertThrows(
                CompletionException.class,
                () -> new Browser(
                        notes, Map.of("Authorization", "Bearer of-ann", "Origin", "https://other.example.com")));
        assertEquals(
                403,
                ((WebSocketHandshakeException) foreignPage.getCause())
                        .getResponse()
                        .statusCode());
    }

    @Test
    void ownPage_connectsBehindAProxy() throws Exception {
        shop.getBean(YEditors.class)
                .document("proxied")
                .update(document -> document.text("notes").insert(0, "Hello"));
        Map<String, String> headers = Map.of(
                "Authorization", "Bearer of-ann",
                "Origin", "https://shop.example.com:8443",
                "X-Forwarded-Proto", "https",
                "X-Forwarded-Host", "shop.example.com",
                "X-Forwarded-Port", "8443");
        try (Browser page = new Browser("ws://" + address + "/documents/proxied", headers)) {
            page.ask();
            page.await("Hello");
        }
    }

    @Test
    void filters_startAfterTheNode() {
        assertEquals(
                Optional.of(true),
                shop.getBean(Replica.class).register("node before filter").value());
    }

    @Test
    void cache_isOursAndReplicatesOnlyEvictions() {
        Shop.Tickets tickets = shop.getBean(Shop.Tickets.class);
        Replica replica = shop.getBean(Replica.class);
        Object first = tickets.ticket("ann");
        assertSame(first, tickets.ticket("ann"));
        assertFalse(replica.names().contains("crdt4j/cache/tickets"));
        shop.getBean(CacheManager.class).getCache("tickets").evict("ann");
        assertNotEquals(first, tickets.ticket("ann"));
        assertTrue(replica.names().contains("crdt4j/cache/tickets"));
    }
}
