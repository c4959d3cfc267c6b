// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

class CartTests {
    @Test
    void addingWinsOverAConcurrentRemoval() {
        try (Replica eu = Replica.builder("eu").open();
                Replica us = Replica.builder("us").open()) {
            eu.set("cart").add("milk");
            sync(eu, us);

            eu.set("cart").remove("milk"); // neither replica hears of the other's change ...
            us.set("cart").add("milk");
            sync(eu, us); // ... until here

            assertEquals(Set.of("milk"), eu.set("cart").snapshot());
            assertEquals(Set.of("milk"), us.set("cart").snapshot());
        }
    }

    /** Gives each of two replicas what it lacks. */
    static void sync(Replica one, Replica other) {
        one.deltasSince(other.version()).forEach(other::receive);
        other.deltasSince(one.version()).forEach(one::receive);
    }
}
