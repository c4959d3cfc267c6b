// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import static org.crdt4j.checks.schedules.control.Scenario.pick;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.checks.schedules.control.Scenario.Plan;
import org.crdt4j.checks.schedules.control.Scenario.Planner;
import org.crdt4j.checks.schedules.control.Scheduler.Task;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.document.Document;
import org.crdt4j.log.CausalLog;
import org.crdt4j.log.Reservations;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.sequence.Editable;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.crdt4j.set.TwoPhaseSet;
import org.crdt4j.sketch.DistinctCount;

/**
 * Plain objects are not thread-safe, but their values, states and forks are independent of them. Two threads use these while the original
 * goes on changing. Each thread must get what it gets when the three run one after the other.
 */
record PlainObjects(Use use) implements Planner {

    enum Use {
        VALUES,
        FORKS
    }

    private interface Runner {
        void run(Task[] tasks) throws Exception;
    }

    private record Type<T extends Crdt<D, ?> & Mergeable<T>, D extends Delta<D>>(
            CrdtType<T, D, ?> type, ObjIntConsumer<T> write) {

        T create(long id) {
            return type.create(ReplicaContext.of(
                    ReplicaId.of(id), new HybridClock(Clock.fixed(Replicas.NOW, ZoneOffset.UTC)), () -> 0));
        }

        Object run(Use use, int filled, Runner runner) throws Exception {
            T original = create(1);
            for (int n = 0; n < filled; n++) {
                write.accept(original, n);
                if (n == filled - 2) {
                    original.state(); // later changes then share memory with it
                }
            }
            Object[] results = new Object[3];
            Object value = original.value();
            D state = original.state();
            D delta = original.inOneDelta(() -> write.accept(original, filled));
            Task[] tasks = new Task[3];
            tasks[2] = () -> results[2] = change(original, 2, 1000);
            for (int index = 0; index < 2; index++) {
                int own = index;
                if (use == Use.FORKS) {
                    T fork = original.fork(ReplicaId.of(2 + own));
                    tasks[own] = () -> results[own] = change(fork, own, 2000 + 50 * own);
                } else {
                    tasks[own] = () -> results[own] = List.of(walk(value), join(own, state, delta));
                }
            }
            runner.run(tasks);
            return List.of(results);
        }

        private Object change(T object, int thread, int first) {
            Object before = look(object, thread);
            for (int n = first; n < first + 4; n++) {
                write.accept(object, n);
            }
            Codec.standard().save(object);
            object.checkInvariants();
            return List.of(before, walk(object.value()));
        }

        private Object join(int thread, D state, D delta) {
            T other = create(2 + thread);
            if (thread == 1) {
                write.accept(other, 3000);
                other.join(delta); // before the state that it follows
            }
            other.join(state);
            other.join(delta);
            write.accept(other, 3002 + thread);
            other.checkInvariants();
            return List.of(
                    walk(other.value()),
                    Codec.standard().encode(type, state).length,
                    state.hashCode(),
                    Codec.standard().encode(type, delta).length,
                    delta.hashCode());
        }
    }

    /** Reads an object before its first change, while it still shares all its memory. */
    static Object look(Crdt<?, ?> object, int thread) {
        return List.of(walk(object.value()), object instanceof Editable text ? text.cursor(thread + 1) : "");
    }

    /** Reads all of a value, by iteration and by look-up, into collections of the JDK. */
    static Object walk(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new HashMap<>();
            map.keySet().forEach(key -> copy.put(key, walk(map.get(key))));
            assertEquals(copy.size(), map.size(), "size");
            return copy;
        } else if (value instanceof Set<?> set) {
            set.forEach(each -> assertTrue(set.contains(each), "not contained"));
            assertEquals(set.stream().toList().size(), set.size(), "size");
            return new HashSet<>(set);
        } else if (value instanceof List<?> list) {
            List<Object> copy = new ArrayList<>(list);
            for (int i = list.size() - 1; i >= 0; i -= 3) {
                assertEquals(copy.get(i), list.get(i), "item");
            }
            return copy;
        }
        return value instanceof Reservations.Book ? "book" : value;
    }

    private static <T extends Crdt<D, ?> & Mergeable<T>, D extends Delta<D>> Type<T, D> of(
            CrdtType<T, D, ?> type, ObjIntConsumer<T> write) {
        return new Type<>(type, write);
    }

    private static final List<Type<?, ?>> TYPES = List.of(
            of(AddWinsSet.<Integer>type(), (o, n) -> {
                o.add(n);
                o.remove(n % 50 * 3);
            }),
            of(RemoveWinsSet.<Integer>type(), (o, n) -> {
                o.add(n);
                o.remove(n % 50 * 3);
            }),
            of(LastWriterWinsSet.<Integer>type(), (o, n) -> {
                o.add(n);
                o.remove(n % 50 * 3);
            }),
            of(GrowOnlySet.<Integer>type(), (o, n) -> o.add(n)),
            of(TwoPhaseSet.<Integer>type(), (o, n) -> o.add(n)),
            of(PnCounter.type(), (o, n) -> o.increment(n)),
            of(ResettableCounter.type(), (o, n) -> o.increment(n)),
            of(BoundedCounter.type(), (o, n) -> o.increment(n)),
            of(CounterMap.<Integer>type(), (o, n) -> o.increment(n % 90, n)),
            of(LastWriterWinsMap.<Integer, Integer>type(), (o, n) -> {
                o.put(n, n);
                o.remove(n % 50 * 3);
            }),
            of(ExpiringMap.<Integer, Integer>type(), (o, n) -> o.put(n, n, Kinds.DAY)),
            of(MultiMap.<Integer, Integer>type(), (o, n) -> o.put(n % 2 == 0 ? 0 : n, n)),
            of(
                    ObservedRemoveMap.<Integer, AddWinsSet<Integer>, DotMap<Integer, DotSet>, SetChange<Integer>>of(
                            AddWinsSet.type()),
                    (o, n) -> o.update(n % 2 == 0 ? 0 : n, set -> set.add(n))),
            of(Document.type(), (o, n) -> o.updateOrCreate(Kinds.Order.class, old -> Kinds.next(old, n))),
            of(Text.type(), (o, n) -> {
                o.insert(n * 7919 % (o.length() + 1), "text " + n);
                o.delete(o.length() / 2, o.length() / 2 + 1);
            }),
            of(RichText.type(), (o, n) -> {
                o.insert(n * 7919 % (o.length() + 1), "text " + n);
                o.mark(o.length() / 2, o.length() / 2 + 2, "b", n);
            }),
            of(Sequence.<Integer>type(), (o, n) -> o.add(n * 7919 % (o.size() + 1), n)),
            of(MovableList.<Integer>type(), (o, n) -> {
                o.add(n * 7919 % (o.size() + 1), n);
                o.move(0, o.size() - 1);
            }),
            of(CausalLog.<Integer>type(), (o, n) -> o.append(n, Replicas.NOW.plusMillis(n))),
            of(Reservations.type(), (o, n) -> {
                o.restock(2);
                o.reserve(1);
                o.available();
            }),
            of(DistinctCount.type(), (o, n) -> o.add("v" + n)));

    @Override
    public Plan plan(Random random) throws Exception {
        Type<?, ?> type = pick(random, TYPES);
        int filled = pick(random, Replicas.ARE_SMALL ? List.of(3, 20) : List.of(3, 100, 200));
        Object expected = type.run(use, filled, tasks -> {
            for (Task task : tasks) {
                task.run();
            }
        });
        return new Plan(
                type.type().name() + " filled=" + filled,
                threads -> assertEquals(expected, type.run(use, filled, threads::together)));
    }
}
