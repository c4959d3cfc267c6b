// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

import org.crdt4j.replica.Replica;
import org.crdt4j.spring.ReplicaCustomizer;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.endpoint.YAccess;
import org.crdt4j.yjs.endpoint.YEndpoint;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.server.standard.ServletServerContainerFactoryBean;

@Configuration
@EnableWebSocket
@EnableScheduling
public class EditorConfiguration {

    @Bean
    ReplicaCustomizer documents() {
        return replica -> replica.type(ReplicatedYDocument.type());
    }

    @Bean
    YEndpoint<String> endpoint(Replica replica) {
        return new YEndpoint<>(replica, (document, user) -> YAccess.WRITE);
    }

    @Bean
    WebSocketConfigurer editors(YEndpoint<String> endpoint) {
        return registry -> registry.addHandler(new EditorHandler(endpoint), "/documents/*");
    }

    @Bean
    ServletServerContainerFactoryBean webSockets() {
        ServletServerContainerFactoryBean container = new ServletServerContainerFactoryBean();
        container.setMaxBinaryMessageBufferSize(1 << 20); // otherwise 8 KiB: less than a pasted page
        return container;
    }

    @Bean
    SlowBrowsers slowBrowsers(YEndpoint<String> endpoint) {
        return new SlowBrowsers(endpoint);
    }

    record SlowBrowsers(YEndpoint<String> endpoint) {
        @Scheduled(fixedDelay = 100)
        void resume() {
            endpoint.resume();
        }
    }
}
