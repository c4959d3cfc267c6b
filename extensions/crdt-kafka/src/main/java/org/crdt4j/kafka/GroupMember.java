// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;

/**
 * A consumer in a group, and the thread that keeps it there. Without that thread the group drops the consumer, which may never learn of it.
 * Thread-safe.
 */
final class GroupMember {

    final Consumer<byte[], byte[]> consumer;

    private final String group;
    private final boolean isClassic;
    private final ClientThread thread;

    GroupMember(String group, String protocol, Supplier<Consumer<byte[], byte[]>> constructor) {
        this.group = group;
        isClassic = !protocol.trim().equalsIgnoreCase("consumer");
        thread = new ClientThread(isClassic ? ClientThread.OF_HEARTBEATS : ClientThread.OF_CONSUMER);
        consumer = constructor.get();
        if (!isClassic) {
            thread.find("");
        }
    }

    /** Must be called when the consumer gets its assignment. With the classic protocol, it has started its thread by then. */
    void joined() {
        if (isClassic) {
            thread.find(group);
        }
    }

    boolean hasLostItsThread() {
        return thread.hasEnded();
    }

    /** Returns whether the lost thread is that of the classic protocol, whose consumer can still tell why it has ended. */
    boolean hasLostItsHeartbeats() {
        return isClassic && thread.hasEnded();
    }
}
