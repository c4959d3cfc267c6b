// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** The health of the replica, under the name {@code crdt4j}. */
@AutoConfiguration(after = CrdtAutoConfiguration.class)
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnBean(Replica.class)
@ConditionalOnEnabledHealthIndicator("crdt4j")
class CrdtHealthAutoConfiguration {

    @Bean
    HealthIndicator crdt4jHealthIndicator(Replica replica, ObjectProvider<GossipNode> node) {
        return () -> {
            ReplicaHealth health = ReplicaHealth.of(replica, node.getIfAvailable());
            return (health.isUp() ? Health.up() : Health.down())
                    .withDetails(health.details())
                    .build();
        };
    }
}
