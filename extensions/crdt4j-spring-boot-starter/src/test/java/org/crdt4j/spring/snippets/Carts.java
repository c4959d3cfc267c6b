// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

import java.security.Principal;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Carts {

    private final Spaces spaces;

    public Carts(Spaces spaces) {
        this.spaces = spaces;
    }

    // snippet: spring-spaces
    @PostMapping("/cart")
    public CompletableFuture<Void> add(Principal user, @RequestBody Order order) {
        Space space = spaces.space("user/" + user.getName());
        return space.confirm(() -> space.map("cart").put(order.id(), order)); // answers when it is stored
    }
    // end
}
