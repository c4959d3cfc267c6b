// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import org.crdt4j.codec.Codec;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeTimers;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.net.transport.KeyRing;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.Storage;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The replica and its node. */
@Configuration(proxyBeanMethods = false)
class ReplicaConfiguration {

    /** An application with spaces gets a replica only if it has a setting for one. */
    static final class IsWanted implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            return !environment.getProperty("crdt4j.spaces.enabled", "").equalsIgnoreCase("true")
                    || hasSettings(environment, "crdt4j.node")
                    || hasSettings(environment, "crdt4j.storage");
        }
    }

    static boolean hasSettings(Environment environment, String prefix) {
        return Binder.get(environment)
                .bind(prefix, Bindable.mapOf(String.class, Object.class))
                .isBound();
    }

    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    @Conditional(IsWanted.class)
    Replica crdt4jReplica(
            CrdtProperties properties,
            Environment environment,
            Codec codec,
            ObjectProvider<Storage> storages,
            ApplicationEventPublisher events,
            ObjectProvider<ReplicaCustomizer> customizers) {
        ReplicaBuilder builder = Replica.builder(properties.nameIn(environment)).codec(codec);
        properties.timeToLiveIn(environment).forEach(builder::timeToLive);
        if (properties.forgetAfter() != null) {
            builder.forgetAfter(properties.forgetAfter()).onLateChange(events::publishEvent);
        }
        Path directory = properties.storage().directory();
        storages.ifAvailable(storage -> {
            if (directory != null) {
                throw new IllegalStateException(
                        "the replica has two storages: remove crdt4j.storage.directory or the Storage bean");
            }
            builder.storage(storage);
        });
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        if (directory != null) {
            builder.storage(DurableStorage.open(
                    StorageDirectory.choose(directory, environment),
                    properties.storage().durability()));
        }
        Replica replica = builder.open();
        if (directory == null && replica.succession().isEphemeral()) {
            StorageDirectory.warnOfEmptyVariable(environment);
        }
        return replica;
    }

    @Bean
    static NodeStartup crdt4jNodeStartup() {
        return new NodeStartup();
    }

    @Bean
    static NodeShutdown crdt4jNodeShutdown() {
        return new NodeShutdown();
    }

    /* No method of its own ends it: NodeShutdown does. */
    @Bean(name = NodeStartup.NODE, destroyMethod = "")
    @ConditionalOnMissingBean
    @ConditionalOnBean(Replica.class)
    @ConditionalOnProperty(prefix = "crdt4j.node", name = "enabled", havingValue = "true", matchIfMissing = true)
    GossipNode crdt4jNode(
            Replica replica,
            CrdtProperties properties,
            ObjectProvider<Storage> storages,
            ObjectProvider<SslBundles> bundles,
            ObjectProvider<GossipNodeCustomizer> customizers,
            NodeShutdown shutdown,
            ConfigurableListableBeanFactory beans) {
        GossipNode.Builder builder = builder(replica, properties.node(), bundles);
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        boolean isStored = properties.storage().directory() != null
                || storages.stream().findAny().isPresent();
        GossipNode node = builder.start();
        shutdown.endWithReplica(
                node, Objects.requireNonNullElse(properties.node().leave(), !isStored));
        if (!node.hasData() || !properties.node().seeds().isEmpty()) {
            NodeStartup.warnOfEarlyBeans(beans);
            NodeStartup.awaitData(node, properties.node().catchUpTimeout());
        }
        return node;
    }

    @Bean
    @ConditionalOnBean(GossipNode.class)
    @ConditionalOnMissingBean(ApplicationAvailability.class)
    ApplicationAvailabilityBean applicationAvailability(ObjectProvider<GossipNode> nodes) {
        return new DataAvailability(() -> nodes.stream().allMatch(GossipNode::hasData));
    }

    private static GossipNode.Builder builder(
            Replica replica, CrdtProperties.Node settings, ObjectProvider<SslBundles> bundles) {
        PeerAddress listen = PeerAddress.parse(settings.listen());
        GossipNode.Builder builder = GossipNode.builder(replica)
                .listen(listen.host(), listen.port())
                .seeds(settings.seeds())
                .cluster(settings.cluster())
                .timers(NodeTimers.standard().withClose(settings.closeTimeout()))
                .retireAfter(settings.retireAfter());
        if (settings.retireManually()) {
            builder.retireManually();
        }
        if (settings.joinOnly()) {
            builder.joinOnly();
        }
        if (settings.sharedCertificate() != null) {
            builder.sharedCertificate(settings.sharedCertificate());
        }
        if (settings.advertise() != null) {
            PeerAddress advertised = PeerAddress.parse(settings.advertise());
            builder.advertise(advertised.host(), advertised.port());
        }
        if (!settings.secrets().isEmpty()) {
            settings.secrets().forEach(secret -> Placeholders.requireResolved("crdt4j.node.secrets", secret));
            builder.secrets(KeyRing.of(settings.secrets().stream()
                    .map(secret -> secret.strip().getBytes(StandardCharsets.UTF_8))
                    .toArray(byte[][]::new)));
        }
        if (settings.sslBundle() != null) {
            builder.tls(BundleContext.following(bundles.getObject(), settings.sslBundle()));
        }
        return settings.insecure() ? builder.insecure() : builder;
    }
}
