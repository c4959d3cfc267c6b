// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.Objects;
import java.util.stream.Stream;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The actuator's endpoint {@code crdt4j}, in Spring Boot 3 and 4. */
@AutoConfiguration(after = CrdtAutoConfiguration.class)
@ConditionalOnClass({WebEndpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnSingleCandidate(Replica.class)
@EnableConfigurationProperties(CrdtEndpointAutoConfiguration.Settings.class)
class CrdtEndpointAutoConfiguration {

    /**
     * The settings of the endpoint, beside those that Spring has for each endpoint.
     *
     * @param showNames Whether the endpoint shows names of objects. Names can contain session IDs and other secrets.
     */
    @ConfigurationProperties("management.endpoint.crdt4j")
    record Settings(@DefaultValue("false") boolean showNames) {}

    /** An application may have an endpoint of its own with our ID, and Spring does not start with both. */
    static final class IdIsFree implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            ConfigurableListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
            return Stream.of(beans.getBeanNamesForType(Object.class, true, false))
                    .map(name -> beans.findAnnotationOnBean(name, Endpoint.class, false))
                    .noneMatch(endpoint -> endpoint != null && endpoint.id().equalsIgnoreCase(ClusterEndpoint.ID));
        }
    }

    @Bean
    @ConditionalOnAvailableEndpoint
    @Conditional(IdIsFree.class)
    ClusterEndpoint crdt4jStarterEndpoint(
            Replica replica,
            ObjectProvider<GossipNode> nodes,
            ObjectProvider<LastLink> lastLink,
            Settings settings,
            ObjectProvider<ThreadFailures> failures) {
        ClusterEndpoint endpoint = new ClusterEndpoint(
                replica,
                () -> nodes.stream().filter(node -> node.replica() == replica).findFirst(),
                lastLink.getIfAvailable(LastLink::new),
                settings.showNames());
        failures.ifAvailable(all -> all.watch(ThreadFailures.Part.ACTUATOR, endpoint::threadFailure));
        return endpoint;
    }
}
