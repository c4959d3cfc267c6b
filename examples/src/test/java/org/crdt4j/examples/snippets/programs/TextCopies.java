// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: texts-plain
import org.crdt4j.sequence.Text;

public class TextCopies {
    public static void main(String[] arguments) {
        var dublin = new Text();
        dublin.append("Hello world");
        var madrid = dublin.fork(); // an independent copy

        dublin.insert(5, ",");
        madrid.replace(6, 11, "Madrid");

        dublin.merge(madrid);
        System.out.println(dublin.value()); // prints Hello, Madrid
    }
}
// end
