// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.codec.Codec;
import org.crdt4j.set.AddWinsSet;

public class ShoppingCopies {
    public static void main(String[] arguments) {
        // snippet: embedding-first
        var cart = new AddWinsSet<String>();
        cart.add("bread");

        var codec = Codec.standard();
        byte[] bytes = codec.save(cart);
        AddWinsSet<String> loaded = codec.load(AddWinsSet.type(), bytes);
        IO.println(loaded.value()); // prints [bread]
        // end
    }
}
