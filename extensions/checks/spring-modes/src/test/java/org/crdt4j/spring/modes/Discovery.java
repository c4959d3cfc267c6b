// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import org.crdt4j.spring.GossipNodeCustomizer;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;

/** Takes the seeds from a registry, as the manual does. */
final class Discovery {

    private Discovery() {}

    /** Creates the client on the thread of the start. */
    @Configuration(proxyBeanMethods = false)
    @Profile("discovery")
    static final class InAdvance {

        private InAdvance() {}

        // snippet: spring-discovery
        @Bean
        static GossipNodeCustomizer seedsFromRegistry(DiscoveryClient registry) {
            registry.getServices(); // creates the client before the node waits for its data
            return node -> node.seedsFrom(() -> registry.getInstances("shop").stream()
                    .filter(instance -> instance.getMetadata().containsKey("crdt4j-port"))
                    .map(instance ->
                            instance.getHost() + ":" + instance.getMetadata().get("crdt4j-port"))
                    .toList());
        }
        // end
    }

    /** Leaves it to a thread of the node to create the client, while the start waits for the data. */
    @Configuration(proxyBeanMethods = false)
    @Profile("discovery-on-first-use")
    static class OnFirstUse {

        @Bean
        GossipNodeCustomizer seedsOnFirstUse(DiscoveryClient registry) {
            return node -> node.seedsFrom(() -> registry.getInstances("shop").stream()
                    .map(instance ->
                            instance.getHost() + ":" + instance.getMetadata().get("crdt4j-port"))
                    .toList());
        }
    }
}
