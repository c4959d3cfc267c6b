// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

// snippet: tutorial
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;

/** A shopping list that several processes share. */
public final class ShoppingList {

    private final Replica replica;
    private final ReplicatedSet<String> list;

    ShoppingList(Replica replica) {
        this.replica = replica;
        list = replica.set("shopping-list");
    }

    public static void main(String[] arguments) throws IOException {
        String name = arguments[0];
        int port = Integer.parseInt(arguments[1]);
        List<String> seeds = List.of(arguments).subList(2, arguments.length);
        try (Replica replica = Replica.builder(name)
                        .storage(DurableStorage.open(Path.of("data", name)))
                        .open();
                GossipNode node = GossipNode.builder(replica)
                        .listen("127.0.0.1", port)
                        .seeds(seeds)
                        .start()) {
            System.out.println(name + " listens on " + node.address());
            new ShoppingList(replica)
                    .run(new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())), System.out);
        }
    }

    /** Shows each change, and does what each line says until there are no more. */
    void run(BufferedReader in, PrintStream out) throws IOException {
        list.onChange(
                now -> out.println("the list: " + new TreeSet<>(now)),
                event -> out.println(event.change() + " -> " + sorted()));
        for (String line = in.readLine(); line != null && !line.equals("quit"); line = in.readLine()) {
            String[] words = line.strip().split(" ", 2);
            if (words.length == 2 && words[0].equals("add")) {
                list.add(words[1]);
                replica.counter("added").increment();
            } else if (words.length == 2 && words[0].equals("remove")) {
                list.remove(words[1]);
            } else if (words[0].equals("show")) {
                out.println(
                        sorted() + ", added so far: " + replica.counter("added").value());
            } else {
                out.println("add THING, remove THING, show, or quit");
            }
        }
    }

    private SortedSet<String> sorted() {
        return new TreeSet<>(list.elements());
    }
}
// end
