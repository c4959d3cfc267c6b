// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.platform.Logger;

/** Runs the due actions of an object while this replica holds its {@link ActionLease}. It first acts, and then marks. Thread-safe. */
final class ActionRunner<S extends Summary<S>, T> {

    /** An action with the end of its key, and the summary that says that it has run. */
    record Due<S, T>(String key, T subject, S done) {}

    private record Running(long replica, String object, String key) {}

    /* This is static since each thread may have a handle of its own. An equal key in another space waits for one upkeep. */
    private static final Set<Running> RUNNING = ConcurrentHashMap.newKeySet();

    private final EventTable table;
    private final Layout<S> layout;
    private final BiFunction<String, S, Optional<Due<S, T>>> dueOf;

    ActionRunner(EventTable table, Layout<S> layout, BiFunction<String, S, Optional<Due<S, T>>> dueOf) {
        this.table = table;
        this.layout = layout;
        this.dueOf = dueOf;
    }

    /** Runs the actions of an index, unless another thread or replica does. */
    void run(SortedTree<TimedKey, S> keys, Action<? super T> action) {
        /* The lease is taken before anything is due, so that the replicas agree on it by then. */
        if (table.find(ActionLease.KEY, ActionLease.LAYOUT).isEmpty()) {
            table.update(this::takeLease);
        }
        List<String> failed = new ArrayList<>();
        for (Map.Entry<TimedKey, S> entry : keys) {
            String key = entry.getKey().key();
            Running running = new Running(table.writer(), table.name(), key);
            if (RUNNING.add(running)) {
                try {
                    runOne(key, action, failed);
                } finally {
                    RUNNING.remove(running);
                }
            }
            if (Thread.currentThread().isInterrupted()
                    || table.read(this::leaseIn).holder() != table.writer()) {
                break;
            }
        }
        if (failed.size() > 1) {
            table.warn("has actions that failed, and will try them again", failed);
        }
    }

    private void runOne(String key, Action<? super T> action, List<String> failed) {
        Optional<Due<S, T>> due = table.update(rows -> claim(rows, key));
        if (due.isPresent() && succeeds(action, due.get(), failed)) {
            table.updateEach(List.of(key), layout, (rows, same, known) -> {
                rows.put(key, known.join(due.get().done()));
                ActionLease lease = leaseIn(rows);
                rows.put(ActionLease.KEY, lease.nextTerm(lease.holder()));
            });
        }
    }

    private Optional<Due<S, T>> claim(EventTable.Rows rows, String key) {
        S summary = rows.get(key, layout);
        Optional<Due<S, T>> due = summary == null ? Optional.empty() : dueOf.apply(key, summary);
        return due.isPresent() && takeLease(rows) ? due : Optional.empty();
    }

    private ActionLease leaseIn(EventTable.Rows rows) {
        ActionLease lease = rows.get(ActionLease.KEY, ActionLease.LAYOUT);
        return lease == null ? new ActionLease(0, table.writer(), null, Map.of()) : lease;
    }

    private boolean takeLease(EventTable.Rows rows) {
        long self = table.writer();
        ActionLease before = leaseIn(rows);
        ActionLease after = before.holder() == self ? before : before.wantedBy(self, table.now());
        if (!after.equals(rows.get(ActionLease.KEY, ActionLease.LAYOUT))) {
            rows.put(ActionLease.KEY, after);
        }
        return after.holder() == self;
    }

    private boolean succeeds(Action<? super T> action, Due<S, T> due, List<String> failed) {
        String key = table.name() + "/" + due.key();
        try {
            action.run(key, due.subject());
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (Throwable failure) {
            if (failed.isEmpty()) {
                EventTable.LOGGER.log(
                        Logger.Level.WARNING, "the action '" + key + "' failed, and will be tried again", failure);
            }
            failed.add(key);
        }
        return false;
    }
}
