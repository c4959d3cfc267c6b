// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.ArrayDeque;
import java.util.Queue;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Replica;

public class OperationOverAQueue {
    public static void main(String[] arguments) {
        // snippet: operations-queue
        var dublin = new OpReplica<>(OpPnCounter.type());
        var madrid = new OpReplica<>(OpPnCounter.type());
        Queue<byte[]> queue = new ArrayDeque<>(); // stands for your message queue

        byte[] message = dublin.encode(dublin.update(counter -> counter.increment(5)));
        queue.add(message);
        queue.add(message); // a queue may deliver a message twice

        queue.forEach(madrid::receiveEncoded);
        IO.println(madrid.object().value()); // prints 5
        // end

        try (Replica replica = Replica.builder("dublin").open()) {
            // snippet: operations-object
            var likes = replica.operations("likes", OpPnCounter.type());
            likes.update(counter -> counter.increment(2));
            long value = likes.read(OpPnCounter::value);
            IO.println(value); // prints 2
            // end
        }
    }
}
