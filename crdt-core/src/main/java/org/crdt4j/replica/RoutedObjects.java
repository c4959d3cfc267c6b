// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.replica.objects.Admission;
import org.crdt4j.replica.objects.ObjectNames;
import org.jspecify.annotations.Nullable;

/**
 * Objects that are spread over several replicas by their names. For code that opens a replica when one of its objects is used, and closes it later:
 * handles and listeners are of an object, not of a replica, and go on with the next one. Thread-safe.
 */
public abstract non-sealed class RoutedObjects implements ReplicaObjects {

    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final ObjectAccess access = new Access();
    private final Set<Kept<?, ?, ?>> listening = ConcurrentHashMap.newKeySet();

    /** For subclasses. */
    protected RoutedObjects() {}

    /**
     * Lends out the replica that has an object, and opens it if need be.
     *
     * @param <R> the result
     * @param object the name of the object
     * @param use uses the replica, which stays open meanwhile
     * @return what the use has returned
     */
    protected abstract <R> R with(String object, Function<? super Replica, ? extends R> use);

    /**
     * Keeps the replica of an object open, for a listener. Another one may take its place, see {@link #replaced}.
     *
     * @param object the name of the object
     * @return ends it
     */
    protected abstract Subscription keepOpen(String object);

    /**
     * Refuses two objects that cannot be changed by one update.
     *
     * @param object the name that was given to {@link #update}
     * @param other the name of another object that is used in the update
     * @throws IllegalArgumentException if they are at different replicas
     */
    protected abstract void checkTogether(String object, String other);

    /**
     * Has listeners go on at another replica. They are told first what is different there.
     *
     * @param before the replica before; it may be closed
     * @param after the one that has taken its place
     */
    protected final void replaced(Replica before, Replica after) {
        listening.forEach(each -> each.move(before, after));
    }

    @Override
    public final <T extends Crdt<D, C>, D extends Delta<D>, C> ReplicatedObject<T, D, C> object(
            String object, CrdtType<T, D, C> type) {
        ObjectNames.check(object);
        Objects.requireNonNull(type, "type");
        return new ReplicatedObject<>(access, object, type);
    }

    /**
     * Changes several objects of one replica as one event, as {@link Replica#update}.
     *
     * @param object the name of one of them
     * @param changes changes objects that it gets from the transaction
     * @throws IllegalArgumentException if an object in it is at another replica; nothing was done
     */
    public void update(String object, Consumer<? super Transaction> changes) {
        ObjectNames.check(object);
        Objects.requireNonNull(changes, "changes");
        with(object, replica -> {
            replica.objects.update(changes, other -> checkTogether(object, other));
            return true;
        });
    }

    /**
     * As {@link #update}, with a result.
     *
     * @param <R> the result
     * @param object the name of one of the objects
     * @param changes changes objects that it gets from the transaction, and returns the result, not an object of the transaction
     * @return the result
     */
    public <R> R updateAndGet(String object, Function<? super Transaction, ? extends R> changes) {
        List<R> result = new ArrayList<>(1);
        update(object, tx -> result.add(changes.apply(tx)));
        return result.get(0);
    }

    private static LiveObjects of(Replica replica, CrdtType<?, ?, ?> type) {
        replica.objects.know(type);
        return replica.objects;
    }

    /** A listener, wherever its object is. */
    private final class Kept<T extends Crdt<D, C>, D extends Delta<D>, C> implements Subscription {

        private final String object;
        private final CrdtType<T, D, C> type;
        private final @Nullable Consumer<Object> first;
        private final Consumer<ObjectChange<Object>> listener;
        private final Subscription open;
        private Replica replica;
        private Subscription present;
        private boolean over;

        Kept(
                String object,
                CrdtType<T, D, C> type,
                @Nullable Consumer<Object> first,
                Consumer<ObjectChange<Object>> listener,
                Subscription open,
                Replica replica) {
            this.object = object;
            this.type = type;
            this.first = first;
            this.listener = listener;
            this.open = open;
            this.replica = replica;
            this.present = of(replica, type).subscribe(object, type, first, listener);
        }

        synchronized void move(Replica before, Replica after) {
            if (over || !replica.equals(before) || before.equals(after)) {
                return;
            }
            before.listenerCalls().awaitListeners(PATIENCE); // they are told what it has still to tell
            present.close();
            replica = after;
            present = first != null
                    ? of(after, type).subscribe(object, type, first, listener)
                    : of(after, type).subscribe(object, type, before.objects, listener);
        }

        /* one that was replaced while this one began */
        void settle() {
            with(object, current -> {
                move(replica, current);
                return true;
            });
        }

        @Override
        public void close() {
            synchronized (this) {
                if (over) {
                    return;
                }
                over = true;
                present.close();
            }
            listening.remove(this);
            open.close();
        }
    }

    private final class Access implements ObjectAccess {

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C, R> R ask(
                String object, CrdtType<T, D, C> type, Function<? super T, ? extends R> query) {
            return with(object, replica -> of(replica, type).ask(object, type, query));
        }

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C, R> R read(
                String object, CrdtType<T, D, C> type, Function<? super T, ? extends R> query) {
            return with(object, replica -> of(replica, type).read(object, type, query));
        }

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C> void update(
                String object, CrdtType<T, D, C> type, Consumer<? super T> mutators) {
            change(object, type, objects -> objects.update(object, type, mutators));
        }

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C> void updateSmall(
                String object, CrdtType<T, D, C> type, Consumer<? super T> mutators) {
            change(object, type, objects -> objects.updateSmall(object, type, mutators));
        }

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C> void updateChecked(
                String object, CrdtType<T, D, C> type, Consumer<? super T> mutators) {
            change(object, type, objects -> objects.updateChecked(object, type, mutators));
        }

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C> void delete(String object, CrdtType<T, D, C> type) {
            change(object, type, objects -> objects.delete(object, type));
        }

        private void change(String object, CrdtType<?, ?, ?> type, Consumer<LiveObjects> change) {
            with(object, replica -> {
                change.accept(of(replica, type));
                return true;
            });
        }

        @Override
        public <T extends Crdt<D, C>, D extends Delta<D>, C> Subscription subscribe(
                String object,
                CrdtType<T, D, C> type,
                @Nullable Consumer<Object> first,
                Consumer<ObjectChange<Object>> listener) {
            Subscription open = keepOpen(object);
            Kept<T, D, C> kept;
            try {
                kept = with(object, replica -> new Kept<>(object, type, first, listener, open, replica));
            } catch (RuntimeException | Error failure) {
                open.close();
                throw failure;
            }
            listening.add(kept);
            kept.settle();
            return kept;
        }

        @Override
        public Admission admission(String object) {
            return with(object, replica -> replica.objects.admission(object));
        }

        @Override
        public void checkSingle() {}
    }
}
