// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: embedding-first
import org.crdt4j.codec.Codec;
import org.crdt4j.set.AddWinsSet;

public class ShoppingCopies {
    public static void main(String[] arguments) {
        var dublin = new AddWinsSet<String>();
        dublin.add("tea");
        var madrid = dublin.fork();

        dublin.add("milk");
        madrid.remove("tea");
        madrid.merge(dublin);

        Codec codec = Codec.standard();
        byte[] column = codec.save(madrid);
        AddWinsSet<String> loaded = codec.load(AddWinsSet.type(), column);
        System.out.println(loaded.value()); // prints [milk]
    }
}
// end
