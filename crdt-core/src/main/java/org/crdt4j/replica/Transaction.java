// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.replica.objects.Admission;
import org.crdt4j.replica.objects.DotlessEntry;
import org.crdt4j.replica.objects.ObjectEntry;
import org.crdt4j.replica.objects.ObjectNames;
import org.crdt4j.replica.objects.ReplicaState;
import org.jspecify.annotations.Nullable;

/**
 * The objects inside {@link Replica#update}: all changes made through its handles become one event, or nothing changes. The handles see the
 * earlier writes of the same update; other threads see them when the update is complete.
 *
 * <p>A transaction changes copies of the objects. Most types share their content with the copy. Operation-based objects, Yjs documents,
 * grow-only and two-phase sets, sketches and your own types without dots cannot: their first transaction costs their whole size. If such an
 * object is large, the replica keeps the copy for later transactions, which then cost what they change. Meanwhile the object takes twice
 * the memory, and each change outside a transaction is applied twice. The copy is dropped by a transaction that fails after it has changed
 * the object, by a compaction, after many changes without a transaction, and when memory is short.
 *
 * <p>A transaction belongs to the thread that makes the update, and ends with it: its handles throw afterwards. Another thread that uses
 * one waits for the end of the update, and then gets an exception.
 */
public final class Transaction implements ReplicaObjects {

    /* All changes are made to copies. The deltas are joined into the objects only on success, so no rollback is needed. The updating thread holds
     * the lock throughout. */

    private final ReplicaState state;
    private final Object lock;
    private final Admission admission;
    private final ObjectLookup entries;
    private final Consumer<String> names;
    private final Map<String, Change<?, ?, ?>> changes = new LinkedHashMap<>();
    private final Access access = new Access();
    private boolean mutating;
    private boolean over;
    private boolean hasNewTypes;

    Transaction(ReplicaState state, Object lock, ObjectLookup entries, Consumer<String> names) {
        this.state = state;
        this.lock = lock;
        this.admission = entries.admission("");
        this.entries = entries;
        this.names = names;
    }

    /** An object, its copy, and the deltas of the copy. */
    static final class Change<T extends Crdt<D, C>, D extends Delta<D>, C> {

        final ObjectEntry<T, D, C> entry;
        final ObjectEntry<T, D, C> copy;
        private final List<D> deltas = new ArrayList<>();
        /* whether the copy may have changes that the deltas lack */
        private boolean isDamaged;

        private Change(ObjectEntry<T, D, C> entry, ObjectEntry<T, D, C> copy) {
            this.entry = entry;
            this.copy = copy;
        }

        private void update(Consumer<? super T> mutators) {
            Throwable[] failure = new Throwable[1];
            D delta = copy.crdt().inOneDelta(() -> {
                try {
                    mutators.accept(copy.crdt());
                } catch (RuntimeException | Error thrown) {
                    failure[0] = thrown;
                }
            });
            deltas.add(delta);
            isDamaged |= failure[0] != null
                    && !(copy instanceof DotlessEntry<T, D, C> dotless && dotless.isIntactAfter(failure[0]));
            if (failure[0] instanceof Error error) {
                throw error;
            } else if (failure[0] instanceof RuntimeException exception) {
                throw exception;
            }
        }

        private void end(boolean isApplied) {
            if (entry instanceof DotlessEntry<T, D, C> dotless && !isDamaged && (isApplied || isUnchanged())) {
                dotless.returnCopy(copy);
            }
        }

        private boolean isUnchanged() {
            return deltas.stream().allMatch(Delta::isBottom)
                    && entry.clock().snapshot().covers(copy.clock().snapshot());
        }

        /** Returns the join of all deltas. They are joined in pairs, so that many small changes do not take quadratic time. */
        D delta() {
            List<D> left = new ArrayList<>(deltas);
            while (left.size() > 1) {
                List<D> joined = new ArrayList<>();
                for (int index = 0; index < left.size(); index += 2) {
                    joined.add(index + 1 < left.size() ? left.get(index).join(left.get(index + 1)) : left.get(index));
                }
                left = joined;
            }
            return left.isEmpty() ? entry.type().bottom() : left.get(0);
        }
    }

    @Override
    public <T extends Crdt<D, C>, D extends Delta<D>, C> ReplicatedObject<T, D, C> object(
            String object, CrdtType<T, D, C> type) {
        synchronized (lock) {
            checkGoingOn();
        }
        ObjectNames.check(object);
        names.accept(object);
        hasNewTypes |= entries.isNewTo(Objects.requireNonNull(type, "type"));
        return new ReplicatedObject<>(access, object, type);
    }

    Iterable<Change<?, ?, ?>> changes() {
        return changes.values();
    }

    /** Whether other objects may have become readable through a type that was first used here. */
    boolean hasNewTypes() {
        return hasNewTypes;
    }

    /** Ends the transaction; the argument says whether the objects have joined its deltas. */
    void end(boolean isApplied) {
        over = true;
        changes.values().forEach(change -> change.end(isApplied));
        changes.clear();
    }

    private void checkGoingOn() {
        if (over) {
            throw new IllegalStateException(
                    "what belongs to an update(tx -> ...) is for its thread, and only until it ends:"
                            + " get a handle from the replica");
        }
    }

    /** Returns the state of the object inside this transaction, if it was used. */
    <T extends Crdt<D, C>, D extends Delta<D>, C> @Nullable ObjectEntry<T, D, C> find(
            String object, CrdtType<T, D, C> type) {
        Change<?, ?, ?> change = changes.get(object);
        if (change == null) {
            return null;
        }
        return change.copy.as(type);
    }

    @SuppressWarnings("unchecked")
    private <T extends Crdt<D, C>, D extends Delta<D>, C> Change<T, D, C> change(
            String object, CrdtType<T, D, C> type) {
        checkGoingOn();
        Change<?, ?, ?> present = changes.get(object);
        if (present != null) {
            present.entry.as(type);
            return (Change<T, D, C>) present;
        }
        ObjectEntry<T, D, C> entry = entries.entry(object, type);
        ObjectEntry<T, D, C> copy =
                entry instanceof DotlessEntry<T, D, C> dotless ? dotless.borrowCopy(state) : state.copy(entry);
        Change<T, D, C> change = new Change<>(entry, copy);
        changes.put(object, change);
        return change;
    }

    /* while application code changes or reads one object, it must not change any other */
    private void mutating(Runnable mutation) {
        checkGoingOn();
        if (mutating) {
            throw new IllegalStateException(
                    "other objects are read-only inside read(...) and update(...): make the calls one after the other");
        }
        mutating = true;
        state.identity().setUpdating(true);
        try {
            mutation.run();
        } finally {
            state.identity().setUpdating(false);
            mutating = false;
        }
    }

    /** Merges the content of an object at a diverged peer. Returns whether it differed. */
    <T extends Crdt<D, C>, D extends Delta<D>, C> boolean unite(ObjectEntry<T, D, C> theirs) {
        boolean[] differs = new boolean[1];
        mutating(() -> {
            Change<T, D, C> change = change(theirs.name(), theirs.type());
            D delta = change.copy.unite(theirs);
            change.deltas.add(delta);
            differs[0] = !delta.isBottom();
        });
        return differs[0];
    }

    /** Discards all changes. */
    void forget() {
        changes.clear();
    }

    private <R> R reading(Supplier<R> query) {
        checkGoingOn();
        boolean within = mutating;
        boolean updating = state.identity().isUpdating();
        mutating = true;
        state.identity().setUpdating(false);
        try {
            return query.get();
        } finally {
            state.identity().setUpdating(updating);
            mutating = within;
        }
    }

    private final class Access implements ObjectAccess {

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C, R> R read(
                String object, CrdtType<T, D, C> type, Function<? super T, ? extends R> query) {
            Objects.requireNonNull(query, "query");
            synchronized (lock) {
                ObjectEntry<T, D, C> copy = find(object, type);
                ObjectEntry<T, D, C> entry = copy != null ? copy : entries.entry(object, type);
                return reading(() -> entry.hold(query));
            }
        }

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C> void update(
                ReplicatedObject<T, D, C> object, Consumer<? super T> mutators) {
            Objects.requireNonNull(mutators, "mutators");
            synchronized (lock) {
                mutating(() -> change(object.name(), object.type()).update(mutators));
            }
        }

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C> void updateChecked(
                ReplicatedObject<T, D, C> object, Consumer<? super T> mutators) {
            Admission wanted = admission(object.name());
            update(object, crdt -> state.valueChecks.during(wanted, () -> mutators.accept(crdt)));
        }

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C> void delete(String object, CrdtType<T, D, C> type) {
            synchronized (lock) {
                mutating(() -> {
                    Change<T, D, C> change = change(object, type);
                    change.deltas.add(change.copy.delete());
                });
            }
        }

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C> Subscription subscribe(
                String object,
                CrdtType<T, D, C> type,
                @Nullable Consumer<Object> first,
                Consumer<ObjectChange<Object>> listener) {
            throw new IllegalStateException("within an update nothing can be listened to: do one after the other");
        }

        @Override
        public Admission admission(String object) {
            return admission.of(object);
        }

        @Override
        public void checkSingle() {
            throw new IllegalStateException(
                    "an event of a log counts once by itself: accept it outside of update(tx -> ...)");
        }
    }
}
