// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;

/** A database or the file of a client. It records its writes, so it can go back to any earlier moment, with the tags of then. */
final class Disk {

    private static final Set<String> WRITES = Set.of("append", "delete", "snapshot", "mark");

    private record Write(long moment, Method method, List<Object> arguments, long tag) {}

    private final Agenda agenda;
    private final Model model;
    private final List<Write> writes = new ArrayList<>();
    private final NavigableMap<Long, Set<Long>> pools = new TreeMap<>();
    private final List<Line> users = new ArrayList<>();
    private final SplittableRandom tags;
    private MemoryStore store;
    private long tag;
    Consumer<String> onDelete = space -> {};
    Runnable onEndOfPool = () -> {};

    Disk(String name, Agenda agenda, Model model) {
        tags = agenda.random(name);
        this.agenda = agenda;
        this.model = model;
        store = new MemoryStore(agenda, () -> tag);
    }

    /** Goes back to a moment of the model. The leases of before are refused, as a database refuses them after a restore. */
    void restore(long moment) {
        restore(moment, Set.of());
    }

    /** Goes back to a moment as a disk image does, which the store cannot notice. The identities of then are free again. */
    void restoreUnnoticed(long moment) {
        Map.Entry<Long, Set<Long>> pool = pools.floorEntry(moment);
        restore(moment, pool == null ? Set.of() : pool.getValue());
    }

    private void restore(long moment, Set<Long> replicaIds) {
        writes.removeIf(write -> write.moment > moment);
        pools.tailMap(moment, false).clear();
        store = new MemoryStore(agenda, () -> tag);
        List<Store.Lease> kept = new ArrayList<>();
        for (long replicaId : new TreeSet<>(replicaIds)) {
            tag = replicaId;
            kept.add(store.lease(Duration.ofDays(1)));
        }
        tag = tags.nextLong();
        Store.Lease lease = store.lease(Duration.ofDays(1));
        for (Write write : writes) {
            tag = write.tag;
            try {
                write.method.invoke(write.method.getName().equals("append") ? lease : store, write.arguments.toArray());
            } catch (ReflectiveOperationException impossible) {
                throw new LinkageError("a write cannot be repeated", impossible);
            }
        }
        kept.forEach(Store.Lease::release);
        users.forEach(user -> user.listeners.forEach(store::listen));
        users.forEach(user -> user.hasLostALease = true);
    }

    /** Returns the store for spaces with threads of their own. A restore would lose what they write. */
    Store unrecorded() {
        return store;
    }

    Line open(String process) {
        Line line = new Line(process);
        users.add(line);
        return line;
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** The way of one process to the disk. */
    final class Line {

        private final List<Store.Listener> listeners = new ArrayList<>();
        private final List<Store.Lease> leases = new ArrayList<>();
        private final Set<Long> unreleased = new HashSet<>();
        private final String process;
        private final Agenda.Lane news;
        private boolean isKilled;
        /** Whether calls fail, and whether commits are made but seem to fail. */
        boolean isCut;

        boolean losesAnswers;

        /** Whether a lease of the process has expired, or a restore has ended it. */
        boolean hasLostALease;

        private MemoryStore giverOfLastLease;
        private boolean isCutBeforeChanges;
        private boolean isCutAfterChanges;

        Line(String process) {
            this.process = process;
            news = agenda.new Lane(process + " news");
        }

        Store store() {
            return proxy(Store.class, (proxy, method, arguments) -> switch (method.getName()) {
                case "close" -> null;
                case "listen" -> listen((Store.Listener) arguments[0]);
                default -> guarded(call(store, method, arguments));
            });
        }

        /* Notifications come late, and some never. */
        private Store.Subscription listen(Store.Listener listener) {
            Store.Listener late = proxy(Store.Listener.class, (proxy, method, arguments) -> {
                if (method.getName().equals("changed") && agenda.random(process).nextInt(10) > 0) {
                    tell(() -> listener.changed((String) arguments[0], (Long) arguments[1], (Long) arguments[2]));
                } else if (method.getName().equals("signalled")) {
                    tell(() -> listener.signalled((String) arguments[0], (byte[]) arguments[1]));
                }
                return null;
            });
            listeners.add(late);
            store.listen(late);
            return () -> {};
        }

        private void tell(Runnable notification) {
            if (isKilled) {
                return;
            }
            news.execute(() -> {
                if (!isKilled && !isCut) {
                    notification.run();
                }
            });
        }

        private Object guarded(Object result) {
            if (result instanceof Optional<?> idle) {
                return idle.map(this::guarded);
            }
            if (!(result instanceof Store.Lease lease)) {
                return result;
            }
            MemoryStore giver = store;
            giverOfLastLease = giver;
            leases.add(lease);
            // A long pause lets a lease expire by the clock, and a process that starts then takes its identity.
            users.forEach(user -> user.hasLostALease |= user != this && user.unreleased.remove(lease.identity()));
            unreleased.add(lease.identity());
            return proxy(Store.Lease.class, (proxy, method, arguments) -> {
                if (method.getName().equals("release")) {
                    unreleased.remove(lease.identity());
                }
                if (method.getName().equals("identity")) {
                    return lease.identity();
                } else if (method.getName().equals("append") && giver != store && !isKilled && !isCut) {
                    throw new FencedException(true);
                }
                return call(lease, method, arguments);
            });
        }

        private Object call(Object target, Method method, Object[] arguments) throws Throwable {
            boolean hasChanges = method.getName().equals("append")
                    && ((List<?>) arguments[0])
                            .stream()
                                    .anyMatch(each ->
                                            !((Store.Append) each).changes().isEmpty());
            isCut |= hasChanges && isCutBeforeChanges;
            if (isKilled || isCut) {
                throw new StoreException("the disk does not answer", null);
            }
            tag = tags.nextLong();
            Object result;
            try {
                result = method.invoke(target, arguments);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
            if (WRITES.contains(method.getName())) {
                writes.add(new Write(model.moment(), method, Arrays.asList(arguments), tag));
            }
            if (method.getName().equals("endPool")) {
                onEndOfPool.run();
                users.forEach(user -> user.hasLostALease = true);
            }
            if (method.getName().equals("lease") || method.getName().equals("endPool")) {
                pools.put(model.moment(), store.identities());
            }
            isCut |= hasChanges && isCutAfterChanges;
            if (method.getName().equals("delete") && !Boolean.FALSE.equals(result)) {
                onDelete.accept((String) arguments[0]);
            } else if (method.getName().equals("append") && (losesAnswers || isCut)) {
                throw new StoreException("the answer is lost", null);
            }
            return result;
        }

        /** Cuts the line at the next commit of changes, which the disk may still store. */
        void cutAtNextChanges(boolean isStored) {
            isCutBeforeChanges = !isStored;
            isCutAfterChanges = isStored;
        }

        /** Cuts the line without waiting for a commit. */
        void cutNow() {
            isCut = true;
            isCutBeforeChanges = false;
            isCutAfterChanges = false;
        }

        /** Frees the identities of the process, as the end of its lease does. */
        void expire() {
            hasLostALease = true;
            leases.forEach(Store.Lease::release);
        }

        boolean hasLeaseOfAFormerPrimary() {
            return giverOfLastLease != null && giverOfLastLease != store;
        }

        void kill() {
            isKilled = true;
            users.remove(this);
        }
    }
}
