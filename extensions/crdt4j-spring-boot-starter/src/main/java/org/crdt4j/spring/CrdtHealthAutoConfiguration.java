// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Spaces;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** The health entries {@code crdt4j} of the replica, {@code crdt4jSpaces} and {@code crdt4jFollowers}, in Spring Boot 4. */
@AutoConfiguration(after = CrdtAutoConfiguration.class)
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnEnabledHealthIndicator("crdt4j")
class CrdtHealthAutoConfiguration {

    @Bean
    @ConditionalOnBean(Replica.class)
    HealthIndicator crdt4jHealthIndicator(
            Replica replica, ObjectProvider<GossipNode> node, ObjectProvider<ThreadFailures> failures) {
        return () ->
                health(HealthReport.of(replica, node.getIfAvailable(), failures.getIfAvailable(ThreadFailures::new)));
    }

    @Bean
    @ConditionalOnBean(Spaces.class)
    HealthIndicator crdt4jSpacesHealthIndicator(Spaces spaces, ObjectProvider<ThreadFailures> failures) {
        return () -> health(HealthReport.of(spaces, failures.getIfAvailable(ThreadFailures::new)));
    }

    @Bean
    @ConditionalOnBean(SpaceFollowers.class)
    HealthIndicator crdt4jFollowersHealthIndicator(SpaceFollowers followers) {
        return () -> health(HealthReport.of(followers));
    }

    private static Health health(HealthReport report) {
        return (report.isUp() ? Health.up() : Health.down())
                .withDetails(report.details())
                .build();
    }
}
