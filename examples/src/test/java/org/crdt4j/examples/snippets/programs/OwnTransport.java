// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.crdt4j.replica.Replica;

public class OwnTransport {
    // snippet: exchange
    /** The server calls this with the body of a request, and sends the replies back. */
    public static List<byte[]> answer(Replica replica, byte[] message) {
        List<byte[]> replies = new ArrayList<>();
        replica.receive(message).replies().forEachRemaining(replies::add);
        return replies;
    }

    /** The client calls this at intervals. Each side gets changes that it lacks. */
    public static void exchange(Replica replica, Function<byte[], List<byte[]>> send) {
        Deque<byte[]> messages = new ArrayDeque<>(List.of(replica.digest()));
        while (!messages.isEmpty()) {
            for (byte[] reply : send.apply(messages.remove())) {
                replica.receive(reply).replies().forEachRemaining(messages::add);
            }
        }
    }
    // end

    public static void main(String[] arguments) {
        try (Replica ship = Replica.builder("ship").open();
                Replica office = Replica.builder("office").open()) {
            ship.counter("crates").increment(3);
            office.counter("crates").increment(4);

            exchange(ship, message -> answer(office, message)); // your request goes here

            System.out.println(ship.counter("crates").value()); // prints 7
            System.out.println(office.counter("crates").value()); // prints 7
        }
    }
}
