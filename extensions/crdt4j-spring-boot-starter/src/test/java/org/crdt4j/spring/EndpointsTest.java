// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.MemoryNetwork;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.spaces.sync.Verdict;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

/** The endpoints are never open by default. */
final class EndpointsTest {

    static class Database {

        @Bean
        Store store() {
            return new MemoryStore();
        }
    }

    @ImportAutoConfiguration(CrdtMetricsAutoConfiguration.class)
    static class Guarded extends Database {

        @Bean
        SpaceAccess forUsers() {
            return (user, space) -> Access.WRITE;
        }
    }

    @Test
    void refusalsOfClients_areMeters() {
        try (ConfigurableApplicationContext application =
                Application.start(Guarded.class, "crdt4j.spaces.enabled=true", "crdt4j.spaces.endpoint.path=/spaces")) {
            MeterRegistry registry = new SimpleMeterRegistry();
            application.getBean("crdt4jClientsMetrics", MeterBinder.class).bindTo(registry);
            FunctionCounter logins = registry.get("crdt4j.clients.refusals")
                    .tag("reason", "login_needed")
                    .functionCounter();
            assertEquals(0, logins.count());
            try (Spaces stranger = Spaces.builder("stranger")
                    .store(new MemoryStore())
                    .server(
                            new MemoryNetwork(application.getBean(SpaceEndpoint.class), ForkJoinPool.commonPool()),
                            () -> "token")
                    .open()) {
                CompletableFuture<String> turnedAway = new CompletableFuture<>();
                var _ = stranger.space("any").sync().onStatus(status -> {
                    if (status.reason().contains("token")) {
                        turnedAway.complete(status.reason());
                    }
                });
                turnedAway.orTimeout(1, TimeUnit.MINUTES).join();
                assertTrue(logins.count() >= 1);
            }
        }
    }

    static class Checked extends Database {

        @Bean
        SpaceAccess byToken() {
            return new SpaceAccess() {
                @Override
                public Optional<Principal> authenticate(String token, Handshake handshake) {
                    return Optional.of(() -> token);
                }

                @Override
                public Access of(Principal user, String space) {
                    return Access.WRITE;
                }
            };
        }

        @Bean
        @Order(2)
        UploadRule<Object> nothing() {
            return (user, upload) -> Verdict.refuse("it is closed");
        }

        @Bean
        @Order(1)
        UploadRule<Principal> noPrices() {
            return (user, upload) ->
                    upload.names().contains("price") ? Verdict.refuse("not for " + user.getName()) : Verdict.accept();
        }
    }

    @Test
    void rulesForUploads_areBeans_andAreAskedInTheirOrder() {
        try (ConfigurableApplicationContext application = Application.start(
                        Checked.class, "crdt4j.spaces.enabled=true", "crdt4j.spaces.endpoint.path=/spaces");
                Spaces ann = Spaces.builder("ann")
                        .store(new MemoryStore())
                        .server(
                                new MemoryNetwork(application.getBean(SpaceEndpoint.class), ForkJoinPool.commonPool()),
                                () -> "ann")
                        .open()) {
            Space job = ann.space("job");
            Map.of("price", "not for ann", "title", "it is closed").forEach((name, reason) -> {
                CompletableFuture<Void> stored =
                        job.sync().confirm(() -> job.register(name).assign("1"));
                RuntimeException refusal =
                        assertThrows(RuntimeException.class, stored.orTimeout(1, TimeUnit.MINUTES)::join);
                assertTrue(refusal.toString().contains(reason), refusal::toString);
            });
        }
    }

    static class Editing {

        @Bean
        EditorAccess nobody() {
            return request -> YGrant.none();
        }

        @Bean
        ReplicaCustomizer alsoByTheApplication() {
            return replica -> replica.type(ReplicatedYDocument.type());
        }
    }

    @Test
    @Tag("slow")
    void pathWithoutAccess_endsTheStart() {
        Map.of(
                        "crdt4j.spaces.endpoint.path=/spaces",
                        "SpaceAccess bean",
                        "crdt4j.editors.path=/documents",
                        "EditorAccess bean")
                .forEach((property, hint) -> {
                    RuntimeException refusal = assertThrows(
                            RuntimeException.class,
                            () -> Application.start(Database.class, "crdt4j.spaces.enabled=true", property));
                    assertTrue(refusal.getMessage().contains(hint), refusal::getMessage);
                });
    }

    static class Assignments extends Database {

        @Bean
        SpaceAccess everyToken() {
            return new SpaceAccess() {
                @Override
                public Access of(Principal user, String space) {
                    return Access.READ;
                }

                @Override
                public Optional<Principal> authenticate(String token, Handshake handshake) {
                    return Optional.of(() -> token);
                }
            };
        }

        @Bean
        UserSpaces jobs() {
            return user -> List.of("jobs/" + user.getName());
        }
    }

    @Test
    void beanThatListsSpaces_reachesTheClients() {
        try (ConfigurableApplicationContext application = Application.start(
                        Assignments.class, "crdt4j.spaces.enabled=true", "crdt4j.spaces.endpoint.path=/spaces");
                Spaces ann = Spaces.builder("ann")
                        .store(new MemoryStore())
                        .server(
                                new MemoryNetwork(
                                        application.getBean(SpaceEndpoint.class), task -> new Thread(task).start()),
                                () -> "ann")
                        .open()) {
            assertEquals(Set.of("jobs/ann"), ann.mySpaces().refresh().join());
        }
    }

    @Test
    void deletedContent_isKeptOnRequest() {
        try (ConfigurableApplicationContext application = Application.start(
                Editing.class, "crdt4j.editors.path=/documents", "crdt4j.editors.keep-deleted=true")) {
            ReplicatedYDocument notes = application.getBean(YEditors.class).document("notes");
            notes.update(document -> document.text("notes").insert(0, "a draft"));
            notes.update(document -> document.text("notes").delete(0, 7));
            byte[] state = notes.read(YDocument::encode);
            assertTrue(new String(state, StandardCharsets.ISO_8859_1).contains("a draft"));
        }
    }

    @Test
    void withoutSpaces_documentsAreInTheReplica() {
        try (ConfigurableApplicationContext application =
                Application.start(Editing.class, "crdt4j.editors.path=/documents")) {
            application
                    .getBean(YEditors.class)
                    .document("notes")
                    .update(document -> document.text("notes").insert(0, "Hello"));
            assertEquals(Set.of("doc/notes"), application.getBean(Replica.class).names());
        }
    }
}
