// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.CapturedLog;
import org.crdt4j.yjs.endpoint.YEditors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** What the log and the readiness probe say about the node. */
@Tag("slow")
final class NodeStateTest {

    private static final String INFO = "logging.level.org.crdt4j.spring=info";

    static class OwnNode {
        static volatile boolean hasStarted;

        @Bean
        GossipNode node(Replica replica) {
            hasStarted = true;
            return GossipNode.builder(replica).start();
        }
    }

    @Test
    void start_logsOneLineWithTheAddressTheSeedsTheClusterAndTheStorage(@TempDir Path folder) {
        String secret = "crdt4j.node.secrets=" + UUID.randomUUID();
        try (CapturedLog log = new CapturedLog("org.crdt4j.spring");
                ConfigurableApplicationContext first = Application.start(
                        StarterTest.Nothing.class,
                        INFO,
                        secret,
                        "crdt4j.name=a",
                        "crdt4j.node.cluster=shop",
                        "crdt4j.storage.directory=" + folder)) {
            PeerAddress seed = first.getBean(GossipNode.class).address();
            try (ConfigurableApplicationContext second = Application.start(
                    StarterTest.Nothing.class,
                    INFO,
                    secret + ",",
                    "crdt4j.name=b",
                    "crdt4j.node.cluster=shop",
                    "crdt4j.node.seeds=" + seed)) {
                assertEquals(
                        List.of(
                                "a listens on " + seed + "; seeds: none; cluster: shop; storage: " + folder,
                                "b listens on "
                                        + second.getBean(GossipNode.class).address() + "; seeds: " + seed
                                        + "; cluster: shop; storage: none"),
                        log.with("listens on"));
            }
        }
    }

    @Test
    void instanceWhoseNodeWasClosed_isNotReady() {
        try (ConfigurableApplicationContext application = Application.start(StarterTest.Nothing.class)) {
            ApplicationAvailability availability = application.getBean(ApplicationAvailability.class);
            assertEquals(ReadinessState.ACCEPTING_TRAFFIC, availability.getReadinessState());
            GossipNode node = application.getBean(GossipNode.class);
            node.close();
            assertTrue(node.hasData());
            assertEquals(ReadinessState.REFUSING_TRAFFIC, availability.getReadinessState());
        }
    }

    @Test
    void nodeOfTheApplication_startsUnderLazyInitialization() {
        Application.start(OwnNode.class, "spring.main.lazy-initialization=true").close();
        assertTrue(OwnNode.hasStarted);
    }

    @Test
    void emptyPathWithoutServlets_stillGivesTheBeanOfTheEndpoint() {
        try (var application = Application.start(EndpointsTest.Editing.class, "crdt4j.editors.path=")) {
            assertEquals(1, application.getBeanNamesForType(YEditors.class).length);
        }
    }

    @Test
    void settingsThatLeaveOutTlsOrASocket_getAWarning() {
        try (Warnings log = new Warnings()) {
            Application.start(
                            EndpointsTest.Editing.class,
                            Warnings.ON,
                            "crdt4j.node.ssl-bundle=",
                            "crdt4j.node.insecure=true",
                            "crdt4j.editors.path=/documents")
                    .close();
            log.assertCount(1, "sends plain text");
            log.assertCount(1, "crdt4j.editors.path opens no WebSocket");
        }
    }
}
