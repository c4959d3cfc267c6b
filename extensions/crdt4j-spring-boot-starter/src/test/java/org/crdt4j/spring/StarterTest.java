// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.LateChange;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Applications with a replica and a node, as the starter makes them. */
final class StarterTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    record Order(String id, int amount) {}

    static class Nothing {}

    /** Says goodbye by its replica, as a service does that takes itself off a list. */
    static class Service {

        @Bean
        DisposableBean goodbye(Replica replica) {
            return () -> replica.set("log").add("goodbye");
        }
    }

    static class OwnReplica {

        @Bean
        Replica mine() {
            return Replica.builder("mine").open();
        }

        @Bean
        DisposableBean goodbye(Replica replica) {
            return () -> replica.set("log").add("goodbye");
        }
    }

    private static String seed(ConfigurableApplicationContext application) {
        return "crdt4j.node.seeds=" + application.getBean(GossipNode.class).address();
    }

    @Test
    void closeTimeout_limitsTheWaitForAPeer() {
        try (ConfigurableApplicationContext first = Application.start(Nothing.class)) {
            ConfigurableApplicationContext second =
                    Application.start(Service.class, seed(first), "crdt4j.node.close-timeout=100ms");
            GossipNode node = second.getBean(GossipNode.class);
            node.catchUp(1, LONG).join();
            // The peer takes nothing during its transaction.
            first.getBean(Replica.class).update(tx -> second.close());
            assertEquals(1, node.unconfirmedAtClose());
        }
        assertThrows(RuntimeException.class, () -> Application.start(Nothing.class, "crdt4j.node.close-timeout=0s"));
    }

    @Test
    void applications_shareRecords() throws InterruptedException {
        String values = "crdt4j.values.100=" + Order.class.getName();
        try (ConfigurableApplicationContext first = Application.start(Nothing.class, values, "crdt4j.name=dublin")) {
            Replica dublin = first.getBean(Replica.class);
            dublin.set("orders").add(new Order("o-17", 2));
            try (ConfigurableApplicationContext second =
                    Application.start(Nothing.class, values, seed(first), "spring.application.name=shop")) {
                Replica shop = second.getBean(Replica.class);
                assertEquals("shop", shop.name());
                assertEquals(
                        Set.of(new Order("o-17", 2)),
                        shop.set("orders").snapshot(),
                        "the start waits for the data of a peer");
                shop.set("orders").add(new Order("o-18", 1));
                assertTrue(dublin.await(shop.version(), LONG));
                assertEquals(2, dublin.set("orders").size());
            }
        }
    }

    @Test
    void timeToLive_isSetByPrefix() throws InterruptedException {
        try (ConfigurableApplicationContext application =
                Application.start(Nothing.class, "crdt4j.time-to-live[cart/]=1ms")) {
            Replica replica = application.getBean(Replica.class);
            CountDownLatch addedAndDeleted = new CountDownLatch(2);
            replica.onChange("cart/", change -> addedAndDeleted.countDown());
            replica.set("carton").add("tea");
            replica.set("cart/ann").add("tea");
            assertTrue(addedAndDeleted.await(1, TimeUnit.MINUTES));
            assertEquals(Set.of("carton"), replica.names());
        }
    }

    @Test
    void forgetAfter_dropsTraces_andALateChangeIsAnApplicationEvent() throws InterruptedException {
        try (ConfigurableApplicationContext application = Application.start(Nothing.class, "crdt4j.forget-after=1ms")) {
            Replica replica = application.getBean(Replica.class);
            BlockingQueue<Object> events = new LinkedBlockingQueue<>();
            application.addApplicationListener(ApplicationListener.forPayload(events::add));
            replica.map("prices").put("milk", 1);
            replica.map("prices").remove("tea");
            long withTrace = replica.explain("prices").orElseThrow().bytes();
            long end = System.nanoTime() + LONG.toNanos();
            while (replica.explain("prices").orElseThrow().bytes() == withTrace) {
                assertTrue(System.nanoTime() < end, "the trace stays");
                replica.compact();
            }

            replica.map("prices").put("tea", 2, Instant.ofEpochSecond(1));

            assertEquals("prices", ((LateChange) events.poll(1, TimeUnit.MINUTES)).object());
        }
    }

    @Test
    void lastChangesOfBeans_reachThePeersBeforeTheNodeLeaves() throws InterruptedException {
        assertGoodbyeArrives(Service.class, "spring.application.name=shop");
        assertGoodbyeArrives(OwnReplica.class, "spring.application.name=shop");
    }

    private static void assertGoodbyeArrives(Class<?> beans, String property) throws InterruptedException {
        try (ConfigurableApplicationContext first = Application.start(Nothing.class)) {
            ConfigurableApplicationContext second = Application.start(beans, seed(first), property);
            GossipNode node = second.getBean(GossipNode.class);
            assertTrue(node.awaitPeers(1, LONG));
            second.close();
            assertTrue(node.isClosed());
            Replica replica = first.getBean(Replica.class);
            assertTrue(replica.await(node.replica().version(), LONG));
            assertEquals(Set.of("goodbye"), replica.set("log").snapshot());
            assertTrue(
                    first.getBean(GossipNode.class).members().stream()
                            .anyMatch(member -> member.state() == MemberState.LEFT),
                    "without a storage it leaves for good");
        }
    }

    @Test
    void replicaWithADirectory_isBackWithItsDataAndIdentity(@TempDir Path directory) {
        String storage = "crdt4j.storage.directory=" + directory.resolve("data");
        Replica before;
        try (ConfigurableApplicationContext application = Application.start(Nothing.class, storage)) {
            before = application.getBean(Replica.class);
            before.counter("visits").increment();
        }
        try (ConfigurableApplicationContext application =
                Application.start(Nothing.class, storage, "crdt4j.node.enabled=false")) {
            Replica after = application.getBean(Replica.class);
            assertEquals(before.id(), after.id());
            assertEquals(1, after.counter("visits").value());
            assertEquals(0, application.getBeansOfType(GossipNode.class).size());
        }
    }

    @Test
    void secret_admitsOnlyThoseThatKnowIt() {
        String secret = "crdt4j.node.secrets=0123456789abcdef0123456789abcdef";
        try (ConfigurableApplicationContext first = Application.start(Nothing.class, secret);
                ConfigurableApplicationContext second = Application.start(Nothing.class, secret, seed(first));
                ConfigurableApplicationContext stranger = Application.start(
                        Nothing.class,
                        seed(first),
                        "crdt4j.node.start-without-data=true",
                        "crdt4j.node.catch-up-timeout=0s",
                        "crdt4j.name=stranger")) {
            assertTrue(second.getBean(GossipNode.class).awaitPeers(1, LONG));
            assertFalse(stranger.getBean(GossipNode.class).awaitPeers(1, Duration.ofMillis(50)));
        }
    }

    @Test
    @Tag("slow")
    void wrongSettings_endTheStartAndAreNamed() {
        assertRefused("crdt4j.values.100=no.such.Order", "crdt4j.values.100");
        assertRefused("crdt4j.node.seeds=elsewhere", "write host:port");
        assertRefused("crdt4j.node.secrets=short", "can be guessed");
        assertRefused("crdt4j.node.listen=0.0.0.0:0", "secret");
    }

    private static void assertRefused(String property, String hint) {
        Throwable refusal = assertThrows(
                RuntimeException.class,
                () -> Application.start(Nothing.class, property).close());
        StringBuilder messages = new StringBuilder();
        for (Throwable cause = refusal; cause != null; cause = cause.getCause()) {
            messages.append(cause.getMessage()).append('\n');
        }
        assertTrue(messages.toString().contains(hint), () -> hint + " is not in: " + messages);
    }

    @Test
    void replicaOfTheApplication_isUsed() {
        try (ConfigurableApplicationContext application = Application.start(OwnReplica.class)) {
            assertSame(
                    application.getBean("mine"),
                    application.getBean(GossipNode.class).replica());
        }
    }
}
