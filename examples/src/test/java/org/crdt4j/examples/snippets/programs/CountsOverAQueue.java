// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: counters-queue
import java.util.ArrayDeque;
import java.util.Queue;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpReplica;

public class CountsOverAQueue {
    public static void main(String[] arguments) {
        var dublin = new OpReplica<>(OpPnCounter.type());
        var madrid = new OpReplica<>(OpPnCounter.type());
        Queue<byte[]> queue = new ArrayDeque<>(); // stands for your message queue

        byte[] first = dublin.encode(dublin.update(counter -> counter.increment(5)));
        byte[] second = dublin.encode(dublin.update(counter -> counter.decrement(2)));
        queue.add(second); // the queue may reorder messages ...
        queue.add(first);
        queue.add(first); // ... and repeat them

        while (!queue.isEmpty()) {
            madrid.receiveEncoded(queue.remove());
        }
        System.out.println(madrid.object().value()); // prints 3
    }
}
// end
