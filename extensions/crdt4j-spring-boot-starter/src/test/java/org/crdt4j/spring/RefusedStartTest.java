// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;

/** An application does not start without the data of its cluster, nor with a setting that cannot be meant. */
@Tag("slow")
final class RefusedStartTest {

    /* ten times as long as a node of Registry waits before it founds a cluster */
    private static final String SHORT_WAIT = "crdt4j.node.catch-up-timeout=200ms";

    @TempDir
    Path folder;

    static class Counted {
        static final AtomicInteger STARTS = new AtomicInteger();

        Counted(Replica replica) {
            replica.counter("starts").increment();
            STARTS.incrementAndGet();
        }
    }

    static class Registry {

        @Bean
        static GossipNodeCustomizer withoutInstances() {
            return node -> node.seedsFrom(List::of).reconnect(Duration.ofMillis(5), Duration.ofMillis(10));
        }
    }

    private static String refusalOf(Class<?> beans, String... properties) {
        RuntimeException failure = assertThrows(
                RuntimeException.class,
                () -> Application.start(beans, properties).close());
        return assertInstanceOf(SettingException.class, NestedExceptionUtils.getMostSpecificCause(failure))
                .getMessage();
    }

    private static boolean startsWithData(Class<?> beans, String... properties) {
        try (ConfigurableApplicationContext application = Application.start(beans, properties)) {
            return application.getBean(GossipNode.class).hasData();
        }
    }

    @Test
    void beans_doNotStartWithoutTheData_unlessTheApplicationOptsOut() {
        String directory = "crdt4j.storage.directory=" + folder;
        try (Replica replica = Replica.builder("peer").open();
                GossipNode peer = GossipNode.builder(replica).start()) {
            peer.links().cutAll();
            String seeds = "crdt4j.node.seeds=" + peer.address();
            String close = "crdt4j.node.close-timeout=100ms";
            for (String wait : List.of(SHORT_WAIT, "crdt4j.node.catch-up-timeout=0")) {
                String message = refusalOf(Counted.class, directory, seeds, wait);
                assertTrue(message.contains("Check crdt4j.node.seeds") && message.contains("In a test"), message);
            }
            assertEquals(0, Counted.STARTS.get());

            // The failed starts have released the directory.
            assertFalse(startsWithData(
                    Counted.class, directory, seeds, close, SHORT_WAIT, "crdt4j.node.start-without-data=true"));
            assertEquals(1, Counted.STARTS.get());
        }
    }

    @Test
    void instanceWithARegistry_foundsAClusterOnlyIfItMay() {
        String message = refusalOf(Registry.class, SHORT_WAIT);
        assertTrue(message.contains("crdt4j.node.join-only=false"), message);
        assertTrue(startsWithData(Registry.class, "crdt4j.node.join-only=false"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "forget-after=30",
                "node.retire-after=${HOURS:30}",
                "time-to-live[cart/]=30",
                "time-to-live.cart/=30",
                "time-to-live.my.cart=30",
                "cache.time-to-live-of.prices=30"
            })
    void timeWithoutAUnit_isRefused(String setting) {
        String message = refusalOf(StarterTest.Nothing.class, "crdt4j." + setting);
        assertTrue(message.contains("has no unit") && message.contains("crdt4j." + setting.substring(0, 4)), message);
    }

    private String fileWith(String yaml) throws IOException {
        return "spring.config.location="
                + Files.writeString(folder.resolve("shop.yaml"), yaml).toUri();
    }

    @Test
    void unknownPropertiesInAFile_areRefusedByName() throws IOException {
        String message = refusalOf(StarterTest.Nothing.class, fileWith("""
                crdt4j:
                  storage.dir: /data
                  node.secret: {hidden: rest}
                spring.crdt4j.name: shop
                """));
        assertTrue(message.contains("crdt4j.storage.dir, crdt4j.node.secret, spring.crdt4j.name"), message);
        assertFalse(message.contains("hidden"), message);
    }

    @Test
    void unknownArgument_isRefusedByName() {
        String message = refusalOf(StarterTest.Nothing.class, "crdt4j.storage.dir=data", "crdt4j.node.seed=a:1");
        assertTrue(message.contains("crdt4j.storage.dir") && message.contains("crdt4j.node.seed"), message);
    }

    @Test
    void propertyThatAnotherRefersTo_stopsNoStart() throws IOException {
        String file = fileWith("crdt4j: {stage: test, node.cluster: 'shop-${crdt4j.stage}', forgetAfter: 30d}");
        assertTrue(startsWithData(StarterTest.Nothing.class, file));
    }
}
