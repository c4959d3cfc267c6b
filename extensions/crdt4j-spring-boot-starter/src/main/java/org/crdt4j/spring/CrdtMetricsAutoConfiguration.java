// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import org.crdt4j.net.metrics.MicrometerMetrics;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spring.cache.CacheMeters;
import org.crdt4j.spring.cache.ReplicatedCacheManager;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cache.CacheManager;
import org.springframework.context.annotation.Bean;

/** The meters of the node, the spaces and the caches in the registries of the application. */
@AutoConfiguration(after = CrdtAutoConfiguration.class)
@ConditionalOnClass(MeterBinder.class)
class CrdtMetricsAutoConfiguration {

    @Bean
    @ConditionalOnBean(GossipNode.class)
    MeterBinder crdt4jMetrics(GossipNode node) {
        return registry -> {
            if (!ReplicaConfiguration.isMock(node)) {
                MicrometerMetrics.bind(node, registry);
            }
        };
    }

    @Bean
    @ConditionalOnBean(Spaces.class)
    MeterBinder crdt4jSpacesMetrics(Spaces spaces, ObjectProvider<LateChangeEvents> lateChanges) {
        return new SpacesMeters(spaces, lateChanges.getIfAvailable());
    }

    @Bean
    @ConditionalOnBean(StorePool.class)
    MeterBinder crdt4jStorePoolMetrics(StorePool pool) {
        return registry -> {
            if (pool.isCopy()) {
                StorePoolMeters.bind(pool, registry);
            }
        };
    }

    @Bean
    @ConditionalOnBean(SpaceEndpoint.class)
    MeterBinder crdt4jClientsMetrics(List<SpaceEndpoint> endpoints) {
        return new EndpointMeters(endpoints);
    }

    @Bean
    @ConditionalOnBean(SpaceFollowers.class)
    MeterBinder crdt4jFollowerMetrics(SpaceFollowers followers) {
        return new FollowerMeters(followers);
    }

    @Bean
    @ConditionalOnBean(CacheConfiguration.class)
    MeterBinder crdt4jCacheMetrics(CacheManager cacheManager) {
        return registry -> {
            if (cacheManager instanceof ReplicatedCacheManager ours) {
                CacheMeters.bind(ours, registry);
            }
        };
    }

    @Bean
    @ConditionalOnBean(ThreadFailures.class)
    MeterBinder crdt4jThreadMetrics(ThreadFailures failures) {
        return new ThreadMeters(failures);
    }

    /* The classes of editors are optional, so no signature here may name them. */
    @Bean
    @ConditionalOnBean(type = "org.crdt4j.yjs.endpoint.YEditors")
    MeterBinder crdt4jEditorMetrics(BeanFactory beans) {
        return new EditorMeters(beans);
    }
}
