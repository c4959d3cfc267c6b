// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedRegister;
import org.crdt4j.replica.Storage;
import org.crdt4j.spring.snippets.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.TypeHint;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** What beans find when they start. */
final class StartupTest {

    /** Reads in its constructor, and sets a default. */
    static class Defaults {

        Defaults(Replica replica) {
            ReplicatedRegister<String> price = replica.register("price");
            if (price.value().isEmpty()) {
                price.assign("default");
            }
        }
    }

    /** The node cannot start before this bean has the replica. */
    static class Customized {

        Customized(Replica replica) {
            replica.flag("customized").enable();
        }

        @Bean
        GossipNodeCustomizer cluster() {
            return node -> node.cluster("shop");
        }
    }

    static class Stored {
        static final Storage STORAGE = new InMemoryStorage();

        @Bean(destroyMethod = "")
        Storage storage() {
            return STORAGE;
        }
    }

    @Test
    void beans_seeTheDataOfThePeers() {
        try (Replica replica = Replica.builder("peer").open();
                GossipNode peer = GossipNode.builder(replica).start()) {
            replica.register("price").assign("42");
            try (ConfigurableApplicationContext application = Application.start(
                    Defaults.class, "crdt4j.node.seeds=" + peer.address(), "crdt4j.node.catch-up-timeout=1m")) {
                assertEquals(
                        Optional.of("42"),
                        application.getBean(Replica.class).register("price").value());
            }
        }
    }

    @Test
    void start_waitsBeyondTheTimeoutWhileAPeerIsSending() {
        try (Replica full = Replica.builder("full").open();
                Replica empty = Replica.builder("empty").open()) {
            IntStream.range(0, 10_000)
                    .forEach(index -> full.counter("c" + index).increment());
            try (GossipNode peer = GossipNode.builder(full).start();
                    GossipNode node = GossipNode.builder(empty)
                            .seeds(peer.address().toString())
                            .start()) {
                Application.await(() -> node.hasData() || empty.stats().behind().containsKey(full.id()));
                NodeStartup.awaitData(node, Duration.ofNanos(1));
                assertEquals(10_000, empty.stats().objects());
            }
        }
    }

    @Test
    void transfer_isNotHiddenByAnotherEmptyPeer() {
        try (Replica full = Replica.builder("full").open();
                Replica fresh = Replica.builder("fresh").open();
                Replica other = Replica.builder("other").open()) {
            IntStream.range(0, 2_000).forEach(index -> full.counter("c" + index).increment());
            Deque<byte[]> toFull = new ArrayDeque<>(List.of(fresh.digest()));
            Deque<byte[]> toFresh = new ArrayDeque<>();
            while (fresh.catchUp().isEmpty()) {
                while (!toFull.isEmpty()) {
                    full.receive(toFull.remove()).replies().forEachRemaining(toFresh::add);
                }
                fresh.receive(toFresh.remove()).replies().forEachRemaining(toFull::add);
            }
            fresh.receive(other.digest());
            assertEquals(Map.of(), fresh.stats().behind());
            assertNotEquals(List.of(), NodeStartup.transfer(fresh));
            toFresh.forEach(fresh::receive);
            assertEquals(List.of(), NodeStartup.transfer(fresh));
        }
    }

    @Test
    void node_startsUnderLazyInitializationAndWithACustomizerThatNeedsTheReplica() {
        try (Replica replica = Replica.builder("peer").open();
                GossipNode peer = GossipNode.builder(replica).cluster("shop").start()) {
            ConfigurableApplicationContext application = Application.start(
                    Customized.class, "crdt4j.node.seeds=" + peer.address(), "spring.main.lazy-initialization=true");
            Application.await(() -> replica.names().contains("customized"));
            application.close();
        }
    }

    @Test
    void storageBean_keepsTheData(@TempDir Path directory) {
        try (ConfigurableApplicationContext application = Application.start(Stored.class)) {
            application.getBean(Replica.class).set("cart").add("milk");
        }
        try (Replica again = Replica.builder("crdt4j").storage(Stored.STORAGE).open()) {
            assertEquals(Set.of("milk"), again.set("cart").snapshot());
        }
        RuntimeException refusal = assertThrows(
                RuntimeException.class, () -> Application.start(Stored.class, "crdt4j.storage.directory=" + directory));
        assertTrue(refusal.getMessage().contains("two storages"), refusal::getMessage);
    }

    @Test
    void values_getHintsForReflection() {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("test", Map.of("crdt4j.values.100", Order.class.getName())));
            context.refresh();
            // Spring 6 and 7 have no constructor of a context in common.
            RuntimeHints collected = new RuntimeHints();
            GenerationContext generation = (GenerationContext) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {GenerationContext.class},
                    (proxy, method, arguments) -> collected);
            AotServices.factories().load(BeanFactoryInitializationAotProcessor.class).stream()
                    .filter(ValueHints.class::isInstance)
                    .forEach(hints ->
                            hints.processAheadOfTime(context.getBeanFactory()).applyTo(generation, null));
            assertTrue(collected
                    .reflection()
                    .typeHints()
                    .filter(type -> type.getType().getName().equals(Order.class.getName()))
                    .flatMap(TypeHint::methods)
                    .anyMatch(method -> method.getName().equals("item") && method.getMode() == ExecutableMode.INVOKE));
        }
    }
}
