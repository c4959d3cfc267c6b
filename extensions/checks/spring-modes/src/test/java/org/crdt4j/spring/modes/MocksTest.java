// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import static org.crdt4j.spring.modes.Http.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.Mockito.when;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** The shop in the tests of an application. Spring's extension needs another version of JUnit, so these tests call what it calls. */
@Tag("long")
final class MocksTest {

    @TempDir
    static Path folder;

    @SpringBootTest(
            classes = Shop.class,
            webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
            properties = {
                "logging.level.root=off",
                "crdt4j.cache.enabled=true",
                "management.endpoint.health.show-details=always",
                "management.endpoints.web.exposure.include=*"
            })
    static class WithMockedNode {
        @MockitoBean
        GossipNode node;

        @Autowired
        ConfigurableApplicationContext application;

        @DynamicPropertySource
        static void storage(DynamicPropertyRegistry properties) {
            properties.add("crdt4j.storage.directory", () -> folder.toString());
        }
    }

    @EnableAutoConfiguration
    static class Empty {}

    @SpringBootTest(
            classes = Empty.class,
            properties = {"logging.level.root=off", "crdt4j.node.enabled=false", "crdt4j.cache.enabled=false"})
    static class WithMockedReplica {
        @MockitoBean
        Replica replica;

        @Autowired
        ConfigurableApplicationContext application;
    }

    @SpringBootTest(classes = Empty.class, properties = "logging.level.root=off")
    static class WithRealReplica {
        @Autowired
        Replica replica;
    }

    /** Injects the beans into a test, and returns what {@code @DirtiesContext} does after it. */
    private static Runnable prepare(Object test) throws Exception {
        TestContextManager manager = new TestContextManager(test.getClass());
        manager.prepareTestInstance(test);
        return () -> manager.getTestContext().markApplicationContextDirty(null);
    }

    @Test
    void mockedNode_confirmsWritesThatTheNextContextFinds() throws Exception {
        for (String expected : List.of("[]", "[first]")) {
            WithMockedNode test = new WithMockedNode();
            Runnable close = prepare(test);
            try {
                when(test.node.confirm(anyInt(), any(), any())).thenAnswer(call -> {
                    call.<Runnable>getArgument(2).run();
                    return CompletableFuture.completedFuture(null);
                });
                Http http = Http.of(test.application);
                assertEquals(expected, ok(http.get("/orders")));
                ok(http.post("/orders/first", ""));
                ok(http.get("/actuator/health"));
                when(test.node.threadFailure()).thenReturn(Optional.of("its timer failed"));
                assertTrue(ok(http.get("/actuator/health/crdt4j")).contains("\"threadFailure\":\"its timer failed\""));
                ok(http.get("/actuator/metrics"));
                ok(http.as("operator").get("/actuator/crdt4j"));
            } finally {
                close.run();
            }
        }
    }

    @Test
    void mockedReplica_needsNoNodeAndNoCache() throws Exception {
        WithMockedReplica test = new WithMockedReplica();
        Runnable close = prepare(test);
        try {
            assertSame(test.replica, test.application.getBean(Replica.class));
        } finally {
            close.run();
        }
    }

    @Test
    void cachedContext_keepsItsDataUntilItIsDirty() throws Exception {
        WithRealReplica test = new WithRealReplica();
        prepare(test);
        test.replica.counter("visits").increment();
        Runnable close = prepare(test);
        assertEquals(Set.of("visits"), test.replica.names());
        close.run();
        close = prepare(test);
        assertEquals(Set.of(), test.replica.names());
        close.run();
    }
}
