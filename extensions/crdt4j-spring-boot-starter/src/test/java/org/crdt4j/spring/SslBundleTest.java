// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** A node follows its SSL bundle. */
@Tag("slow")
final class SslBundleTest {

    private static final String PASSWORD = "changeit";
    private static final DefaultSslBundleRegistry BUNDLES = new DefaultSslBundleRegistry();

    static class Secured {

        @Bean
        SslBundles bundles() {
            return BUNDLES;
        }
    }

    @Test
    @Tag("long")
    void renewedCertificate_isUsedWithoutARestart(@TempDir Path directory) throws Exception {
        KeyStore outdated = keys(directory.resolve("outdated"));
        KeyStore renewed = keys(directory.resolve("renewed"));
        KeyStore peers = keys(directory.resolve("peer"));
        BUNDLES.registerBundle("nodes", bundle(outdated, peers));
        try (Replica replica = Replica.builder("peer").open();
                GossipNode peer = GossipNode.builder(replica)
                        .tls(bundle(peers, renewed).createSslContext())
                        .start();
                ConfigurableApplicationContext application = Application.start(
                        Secured.class,
                        "crdt4j.name=shop",
                        "crdt4j.node.ssl-bundle=nodes",
                        "crdt4j.node.start-without-data=true",
                        "crdt4j.node.catch-up-timeout=200ms",
                        "crdt4j.node.seeds=" + peer.address())) {
            GossipNode node = application.getBean(GossipNode.class);
            assertFalse(node.hasData());
            BUNDLES.updateBundle("nodes", bundle(renewed, peers));
            assertTrue(node.awaitData(Duration.ofMinutes(1)));
        }
    }

    @Test
    void instancesWithOneName_shareACertificate_andOneThatOnlyJoinsWaits(@TempDir Path directory) throws Exception {
        KeyStore shared = keys(directory.resolve("shared"));
        BUNDLES.registerBundle("shared", bundle(shared, shared));
        try (ConfigurableApplicationContext application = Application.start(
                        Secured.class,
                        "crdt4j.name=pod",
                        "crdt4j.node.ssl-bundle=shared",
                        "crdt4j.node.shared-certificate=shop",
                        "crdt4j.node.join-only=true",
                        "crdt4j.node.start-without-data=true",
                        "crdt4j.node.catch-up-timeout=1ms");
                Replica replica = Replica.builder("pod").open()) {
            GossipNode node = application.getBean(GossipNode.class);
            assertFalse(node.hasData());
            try (GossipNode founder = GossipNode.builder(replica)
                    .tls(bundle(shared, shared).createSslContext())
                    .sharedCertificate("shop")
                    .seeds(node.address().toString())
                    .reconnect(Duration.ofMillis(10), Duration.ofMillis(20))
                    .start()) {
                assertTrue(node.awaitData(Duration.ofMinutes(1)));
                assertTrue(founder.hasData());
            }
        }
    }

    private static SslBundle bundle(KeyStore own, KeyStore trusted) {
        return SslBundle.of(SslStoreBundle.of(own, PASSWORD, trusted), SslBundleKey.of(PASSWORD));
    }

    private static KeyStore keys(Path file) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC",
                "-storetype",
                "JKS", // PKCS12 derives its keys from the password, which is slow on purpose
                "-keystore",
                file.toString(),
                "-keypass",
                PASSWORD,
                "-storepass",
                PASSWORD));
        command.addAll(List.of(
                "-genkeypair", "-keyalg", "EC", "-dname", "CN=" + file.getFileName(), "-ext", "san=dns:shop,dns:peer"));
        assertEquals(0, new ProcessBuilder(command).start().waitFor());
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }
}
