// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

import java.time.Duration;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.net.node.NodeTimers;
import org.crdt4j.spring.CodecCustomizer;
import org.crdt4j.spring.GossipNodeCustomizer;
import org.crdt4j.spring.ReplicaCustomizer;
import org.springframework.context.annotation.Bean;

/** Beans for what the properties do not have. */
class Customizers {

    record Customer(String name, String city) {}

    @Bean
    CodecCustomizer customers() {
        ClassHistory history = ClassHistory.start("name").added("city", "");
        return codec -> codec.register(Customer.class, 101, history);
    }

    @Bean
    ReplicaCustomizer retention() {
        return replica -> replica.retention(Duration.ofMinutes(10));
    }

    @Bean
    GossipNodeCustomizer timers() {
        return node -> node.timers(NodeTimers.standard().withSilence(Duration.ofSeconds(1), Duration.ofSeconds(4)));
    }
}
