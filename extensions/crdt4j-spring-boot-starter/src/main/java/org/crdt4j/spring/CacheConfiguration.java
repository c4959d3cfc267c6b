// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spring.cache.ReplicatedCacheManager;
import org.crdt4j.spring.cache.RequestStart;
import org.crdt4j.spring.cache.SpringTransactions;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** The cache manager, and the choice of the replica or the space through which its invalidations travel. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "crdt4j.cache.enabled", havingValue = "true")
@ConditionalOnMissingBean(CacheManager.class)
class CacheConfiguration {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.spring");
    private static final String REMEDY =
            "; if other instances exist, they serve old values until crdt4j.cache.time-to-live has passed."
                    + " Set crdt4j.node.seeds, or crdt4j.spaces.enabled=true to send evictions through the database";

    @Bean
    CacheManager cacheManager(
            CrdtProperties properties,
            ObjectProvider<Replica> replicas,
            ObjectProvider<Spaces> spaces,
            ConfigurableListableBeanFactory beans,
            Environment environment,
            ThreadFailures failures) {
        if (!ClassUtils.isPresent(
                "com.github.benmanes.caffeine.cache.Caffeine", getClass().getClassLoader())) {
            throw new IllegalStateException(
                    "crdt4j.cache.enabled needs the dependency com.github.ben-manes.caffeine:caffeine");
        }
        boolean hasSpaces = has(beans, Spaces.class);
        Replica replica = hasSpaces && !isNodeSetUp(beans, environment) ? null : replicas.getIfAvailable();
        List<ReplicaObjects> carriers = new ArrayList<>();
        if (replica != null) {
            carriers.add(replica);
            dependOn(beans, Replica.class);
        }
        /* A node without seeds may stay alone, or be the seed of others that use only their nodes. So it needs both carriers. */
        if (replica == null || (hasSpaces && properties.node().seeds().isEmpty())) {
            carriers.add(spaces.getObject().space("crdt4j/cache"));
            dependOn(beans, Spaces.class);
        }
        CrdtProperties.Cache settings = properties.cache();
        ReplicatedCacheManager manager = new ReplicatedCacheManager(
                carriers,
                settings.sizesIn(environment),
                settings.timesIn(environment),
                settings.nonTransactional(),
                carrier -> new NodesHaveData(carrier, beans));
        failures.watch(ThreadFailures.Part.CACHE, manager::threadFailure);
        Binder.get(environment)
                .bind("spring.cache.cache-names", Bindable.listOf(String.class))
                .ifBound(names -> names.forEach(manager::getCache));
        return manager;
    }

    /* A provider leaves no trace, and beans that evict at their end must be destroyed first. */
    private static void dependOn(ConfigurableListableBeanFactory beans, Class<?> carrier) {
        for (String name : beans.getBeanNamesForType(carrier, true, false)) {
            beans.registerDependentBean(name, "cacheManager");
        }
    }

    /* Our node listens on a random port of this machine, and has no seeds, unless the application says otherwise. */
    private static boolean isNodeSetUp(ConfigurableListableBeanFactory beans, Environment environment) {
        return has(beans, GossipNode.class)
                && (isNodeSetUpInCode(beans) || ReplicaConfiguration.hasSettings(environment, "crdt4j.node"));
    }

    private static boolean isNodeSetUpInCode(ConfigurableListableBeanFactory beans) {
        return !beans.containsBeanDefinition(NodeStartup.NODE) || has(beans, GossipNodeCustomizer.class);
    }

    private static boolean has(ConfigurableListableBeanFactory beans, Class<?> type) {
        return beans.getBeanNamesForType(type, true, false).length > 0;
    }

    @Bean
    SmartInitializingSingleton crdt4jCacheCalls(CacheManager cacheManager, ObjectProvider<CacheAspectSupport> aspects) {
        return () -> {
            if (cacheManager instanceof ReplicatedCacheManager ours) {
                aspects.forEach(ours::resolveFor);
            }
        };
    }

    /** Warns if evictions stay in this instance. A node that others can find is alone at first, so it is judged at its first eviction. */
    @Bean
    SmartInitializingSingleton crdt4jCacheReach(
            CacheManager cacheManager,
            CrdtProperties properties,
            ObjectProvider<GossipNode> allNodes,
            ConfigurableListableBeanFactory beans) {
        return () -> {
            List<GossipNode> nodes = allNodes.stream().toList();
            CrdtProperties.Node settings = properties.node();
            if (has(beans, Spaces.class)
                    || (!nodes.isEmpty() && !settings.seeds().isEmpty())) {
                return;
            }
            boolean hasFixedPort = PeerAddress.parse(settings.listen()).port() != 0;
            if (nodes.isEmpty() || !(hasFixedPort || isNodeSetUpInCode(beans))) {
                LOGGER.log(Level.WARNING, "the evictions of the cache reach no other instance" + REMEDY);
            } else if (cacheManager instanceof ReplicatedCacheManager ours) {
                ours.atFirstEviction(() -> {
                    if (nodes.stream().allMatch(node -> node.peers().isEmpty())) {
                        LOGGER.log(
                                Level.WARNING,
                                "the evictions of the cache reach no other instance until the node has a peer"
                                        + REMEDY);
                    }
                });
            }
        };
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.transaction.TransactionExecutionListener")
    static class WithTransactions {

        private WithTransactions() {}

        @Bean
        static SpringTransactions crdt4jCacheTransactions() {
            return new SpringTransactions();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class WithRequests {

        @Bean
        RequestStart crdt4jCacheRequests() {
            return new RequestStart();
        }
    }
}
