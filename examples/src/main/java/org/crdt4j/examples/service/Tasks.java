// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedSet;

/**
 * The work that events leave for the upkeep, so that a consumer never waits for the outbox. Any node may do a task, also
 * twice, and removes it afterwards. Thread-safe.
 */
final class Tasks {

    /** The kinds in the order of their work: a chargeback has to come before the refunds that it prevents. */
    enum Kind {
        CHARGEBACK,
        CHARGE,
        CANCELLATION,
        RETURN,
        /** Keeps an order from being shipped early while the rest of a backlog is consumed. */
        HOLD
    }

    /**
     * One piece of work.
     *
     * @param detail the ID of the charge or the return, or the reason of the cancellation
     * @param time when the stock is to change; for a charge or a hold, when the event has arrived
     */
    record Task(Kind kind, String order, String detail, Map<String, Integer> lines, Instant time) {}

    /* Lists need no registration with the codec. */
    private final ReplicatedSet<List<?>> stored;

    Tasks(ReplicaObjects objects) {
        stored = objects.set("tasks");
    }

    void add(Kind kind, String order, String detail, Instant time) {
        add(new Task(kind, order, detail, Map.of(), time));
    }

    void add(Task task) {
        stored.add(listOf(task));
    }

    void remove(Task task) {
        stored.remove(listOf(task));
    }

    List<Task> all() {
        return stored.snapshot().stream()
                .map(Tasks::taskOf)
                .sorted(Comparator.comparing(Task::kind)
                        .thenComparing(Task::time)
                        .thenComparing(Task::order)
                        .thenComparing(Task::detail))
                .toList();
    }

    private static List<?> listOf(Task task) {
        return List.of(task.kind().name(), task.order(), task.detail(), task.lines(), task.time());
    }

    @SuppressWarnings("unchecked") // listOf has written it
    private static Task taskOf(List<?> list) {
        Kind kind = Kind.valueOf((String) list.get(0));
        Map<String, Integer> lines = (Map<String, Integer>) list.get(3);
        return new Task(kind, (String) list.get(1), (String) list.get(2), lines, (Instant) list.get(4));
    }
}
