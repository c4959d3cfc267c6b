// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.codec.Codec;
import org.crdt4j.codec.EnumHistory;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;

public class Pantry {
    enum Size {
        SMALL,
        LARGE,
        OTHER
    }

    // snippet: values-first
    record Item(String name, int amount, Size size) {}

    static final Codec CODEC = Codec.builder()
            .register(Item.class, 100)
            .register(Size.class, 101, EnumHistory.start().unknown(Size.OTHER))
            .build();
    // end

    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("eu").codec(CODEC).open()) {
            ReplicatedMap<String, Item> shelves = replica.map("shelves");
            shelves.put("top", new Item("tea", 2, Size.SMALL));
            IO.println(shelves.snapshot()); // prints {top=Item[name=tea, amount=2, size=SMALL]}
        }
    }
}
