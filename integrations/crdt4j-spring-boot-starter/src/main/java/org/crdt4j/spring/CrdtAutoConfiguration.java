// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.crdt4j.codec.Codec;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.net.transport.KeyRing;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** The codec, the replica and its node. An application that declares one of these beans itself keeps its own. */
@AutoConfiguration
@EnableConfigurationProperties(CrdtProperties.class)
class CrdtAutoConfiguration {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.spring");

    @Bean
    @ConditionalOnMissingBean
    Codec crdt4jCodec(CrdtProperties properties, ObjectProvider<CodecCustomizer> customizers) {
        Codec.Builder builder = Codec.builder();
        properties.values().forEach((id, type) -> builder.register(type, id));
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return builder.build();
    }

    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    Replica crdt4jReplica(
            CrdtProperties properties,
            Environment environment,
            Codec codec,
            ObjectProvider<ReplicaCustomizer> customizers) {
        String name = properties.name() != null
                ? properties.name()
                : environment.getProperty("spring.application.name", "crdt4j");
        ReplicaBuilder builder = Replica.builder(name).codec(codec);
        properties.timeToLive().forEach(builder::timeToLive);
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        CrdtProperties.Storage storage = properties.storage();
        if (storage.directory() != null) {
            builder.storage(DurableStorage.open(storage.directory(), storage.durability()));
        }
        return builder.open();
    }

    @Bean
    static NodeShutdown crdt4jNodeShutdown() {
        return new NodeShutdown();
    }

    /* No method of its own ends it: NodeShutdown does. */
    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    @ConditionalOnProperty(prefix = "crdt4j.node", name = "enabled", havingValue = "true", matchIfMissing = true)
    GossipNode crdt4jNode(
            Replica replica,
            CrdtProperties properties,
            ObjectProvider<SslBundles> bundles,
            ObjectProvider<GossipNodeCustomizer> customizers,
            NodeShutdown shutdown) {
        GossipNode.Builder builder = builder(replica, properties.node(), bundles);
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        GossipNode node = builder.start();
        Boolean leave = properties.node().leave();
        shutdown.endWithReplica(
                node, leave != null ? leave : properties.storage().directory() == null);
        if (!properties.node().seeds().isEmpty()) {
            catchUp(node, properties.node().catchUpTimeout());
        }
        return node;
    }

    private static GossipNode.Builder builder(
            Replica replica, CrdtProperties.Node settings, ObjectProvider<SslBundles> bundles) {
        PeerAddress listen = PeerAddress.parse(settings.listen());
        GossipNode.Builder builder = GossipNode.builder(replica)
                .listen(listen.host(), listen.port())
                .seeds(settings.seeds())
                .cluster(settings.cluster());
        if (settings.advertise() != null) {
            PeerAddress advertised = PeerAddress.parse(settings.advertise());
            builder.advertise(advertised.host(), advertised.port());
        }
        if (!settings.secrets().isEmpty()) {
            builder.secrets(KeyRing.of(settings.secrets().stream()
                    .map(secret -> secret.strip().getBytes(StandardCharsets.UTF_8))
                    .toArray(byte[][]::new)));
        }
        if (settings.sslBundle() != null) {
            builder.tls(bundles.getObject().getBundle(settings.sslBundle()).createSslContext());
        }
        return settings.insecure() ? builder.insecure() : builder;
    }

    private static void catchUp(GossipNode node, Duration timeout) {
        try {
            if (!timeout.isZero() && !node.awaitCatchUp(timeout)) {
                LOGGER.log(
                        Level.INFO,
                        "{0} starts without the data of a peer: none has sent it within {1}",
                        node.replica().name(),
                        timeout);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
