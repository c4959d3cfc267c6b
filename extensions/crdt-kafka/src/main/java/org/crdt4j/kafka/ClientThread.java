// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The thread that a Kafka client has started for itself. An {@link Error} ends that thread, and the client may then leave all requests unanswered
 * without any sign. No client reveals its thread, so it is found by its name among the threads that are new. Thread-safe.
 */
final class ClientThread {

    static final String OF_PRODUCER = "kafka-producer-network-thread";
    static final String OF_ADMIN = "kafka-admin-client-thread";

    /* A member of a group has the first with the classic protocol, and the second with the newer one. */
    static final String OF_HEARTBEATS = "kafka-coordinator-heartbeat-thread";
    static final String OF_CONSUMER = "consumer_background_thread";

    private final String kind;
    private final List<Thread> earlier;

    /* Another client may have started a thread of the same name at the same time, so there can be several. */
    private volatile List<Thread> candidates = List.of();

    /** Notes the threads whose names begin with a kind. The client must not have started its own yet. */
    ClientThread(String kind) {
        this.kind = kind;
        earlier = running(kind);
    }

    /**
     * Looks for the thread after the client has started it, unless it is known already.
     *
     * @param owner the ID of the client or its group, with which the name of the thread ends
     */
    void find(String owner) {
        if (candidates.isEmpty()) {
            candidates = running(kind).stream()
                    .filter(thread ->
                            !earlier.contains(thread) && thread.getName().endsWith(owner))
                    .toList();
        }
    }

    boolean isKnown() {
        return !candidates.isEmpty();
    }

    /** Returns true only if it is certain that the thread has ended. */
    boolean hasEnded() {
        return isKnown() && candidates.stream().noneMatch(Thread::isAlive);
    }

    private static List<Thread> running(String kind) {
        ThreadGroup group = Objects.requireNonNull(Thread.currentThread().getThreadGroup());
        while (group.getParent() != null) {
            group = group.getParent();
        }
        Thread[] threads = new Thread[group.activeCount() + 1];
        int count = group.enumerate(threads);
        while (count == threads.length) { // a full array may have left some out
            threads = new Thread[2 * count];
            count = group.enumerate(threads);
        }
        return Arrays.stream(threads, 0, count)
                .filter(thread -> thread.getName().startsWith(kind))
                .toList();
    }
}
