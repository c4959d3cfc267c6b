// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spring.cache.ReplicatedCacheManager;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** The cache manager. Its invalidations travel through the replica, or through a space if there are spaces and no node is set up. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "crdt4j.cache.enabled", havingValue = "true")
@ConditionalOnMissingBean(CacheManager.class)
class CacheConfiguration {

    @Bean
    CacheManager cacheManager(
            CrdtProperties properties,
            ObjectProvider<Replica> replicas,
            ObjectProvider<Spaces> spaces,
            ConfigurableListableBeanFactory beans,
            Environment environment) {
        if (!ClassUtils.isPresent(
                "com.github.benmanes.caffeine.cache.Caffeine", getClass().getClassLoader())) {
            throw new IllegalStateException(
                    "crdt4j.cache.enabled needs the dependency com.github.ben-manes.caffeine:caffeine");
        }
        boolean hasOnlySpaces = has(beans, Spaces.class) && !hasPeers(beans, environment);
        Replica replica = hasOnlySpaces ? null : replicas.getIfAvailable();
        /* a provider leaves no trace, and beans that evict at their end must be destroyed first */
        Class<?> carrier = replica != null ? Replica.class : Spaces.class;
        for (String name : beans.getBeanNamesForType(carrier, true, false)) {
            beans.registerDependentBean(name, "cacheManager");
        }
        CrdtProperties.Cache settings = properties.cache();
        return new ReplicatedCacheManager(
                replica != null ? replica : spaces.getObject().space("crdt4j/cache"),
                name -> settings.maximumSizeOf().getOrDefault(name, settings.maximumSize()),
                name -> settings.timeToLiveOf().getOrDefault(name, settings.timeToLive()));
    }

    /* Our node listens on a random port of this machine, and has no seeds, unless the application says otherwise. */
    private static boolean hasPeers(ConfigurableListableBeanFactory beans, Environment environment) {
        return has(beans, GossipNode.class)
                && (!beans.containsBeanDefinition(NodeStartup.NODE)
                        || has(beans, GossipNodeCustomizer.class)
                        || ReplicaConfiguration.hasSettings(environment, "crdt4j.node"));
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
}
