// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.shop;

import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spring.EditorAccess;
import org.crdt4j.spring.SpaceAccess;
import org.crdt4j.yjs.endpoint.YGrant;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Who may do what in the shop. */
@Configuration(proxyBeanMethods = false)
class Rights {

    // snippet: spring-access
    @Bean
    SpaceAccess ownSpace() {
        return (user, space) -> space.equals("user/" + user.getName()) ? Access.WRITE : Access.NONE;
    }

    @Bean
    EditorAccess allWhoAreLoggedIn() {
        return request -> request.handshake()
                .principal()
                .map(user -> YGrant.write(user.getName()))
                .orElse(YGrant.none());
    }
    // end
}
