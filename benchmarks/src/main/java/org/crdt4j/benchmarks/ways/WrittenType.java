// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.ways;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.document.Document;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpReplica;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.TreeOperation;

/**
 * A row of the tables: the same write in plain Java, on a plain object and through a handle. It calls only methods that the last release
 * has too.
 *
 * @param isCollection whether it is measured at several sizes
 */
record WrittenType(String name, boolean isCollection, Plain floor, Plain plain, Handled handled) {

    private static final String OBJECT = "object";
    private static final Duration LEASE = Duration.ofHours(1);

    /** Creates an object, and returns its write. */
    interface Plain {
        Runnable open(Input input);
    }

    /** Gets a handle, and returns its write. */
    interface Handled {
        Runnable open(ReplicaObjects objects, Input input);
    }

    /** The record of a document. */
    public record Article(String name, int price, boolean isOffered) {

        static final Article FIRST = new Article("tea", 5, true);

        Article dearer() {
            return new Article(name, price + 1, isOffered);
        }
    }

    static final List<WrittenType> ALL = List.of(
            counter(),
            register(),
            record(),
            operationCounter(),
            set(),
            map(),
            counterMap(),
            expiringMap(),
            operationMap(),
            list(),
            text(),
            tree());

    static WrittenType named(String name) {
        return ALL.stream().filter(type -> type.name.equals(name)).findAny().orElseThrow();
    }

    private static <T> Plain of(Supplier<T> constructor, BiConsumer<T, Input> write) {
        return input -> {
            T object = constructor.get();
            return () -> write.accept(object, input);
        };
    }

    private static <H> Handled at(Function<ReplicaObjects, H> lookup, BiConsumer<H, Input> write) {
        return (objects, input) -> {
            H handle = lookup.apply(objects);
            return () -> write.accept(handle, input);
        };
    }

    private static Plain concurrentMap() {
        return of(ConcurrentHashMap<String, String>::new, (map, input) -> map.put(input.key(), input.value()));
    }

    private static WrittenType counter() {
        return new WrittenType(
                "counter",
                false,
                of(AtomicLong::new, (counter, input) -> counter.incrementAndGet()),
                of(ResettableCounter::new, (counter, input) -> counter.increment(1)),
                at(objects -> objects.counter(OBJECT), (counter, input) -> counter.increment(1)));
    }

    private static WrittenType register() {
        return new WrittenType(
                "register",
                false,
                of(AtomicReference<String>::new, (register, input) -> register.set(input.value())),
                of(LastWriterWinsRegister<String>::new, (register, input) -> register.assign(input.value())),
                at(objects -> objects.<String>register(OBJECT), (register, input) -> register.assign(input.value())));
    }

    private static WrittenType record() {
        return new WrittenType(
                "record",
                false,
                of(() -> new AtomicReference<>(Article.FIRST), (record, input) -> record.updateAndGet(Article::dearer)),
                of(Document::new, (document, input) -> {
                    if (input.isFilling()) {
                        document.write(Article.FIRST);
                    } else {
                        document.updateIfPresent(Article.class, Article::dearer);
                    }
                }),
                at(objects -> objects.document(OBJECT), (document, input) -> {
                    if (input.isFilling()) {
                        document.write(Article.FIRST);
                    } else {
                        document.updateIfPresent(Article.class, Article::dearer);
                    }
                }));
    }

    private static WrittenType operationCounter() {
        return new WrittenType(
                "operation-based counter",
                false,
                counter().floor,
                of(() -> new OpReplica<>(OpPnCounter.type()), (copy, input) -> {
                    copy.update(counter -> counter.increment(1));
                    copy.takeUnsent();
                }),
                at(
                        objects -> objects.operations(OBJECT, OpPnCounter.type()),
                        (handle, input) -> handle.update(counter -> counter.increment(1))));
    }

    private static WrittenType set() {
        Supplier<Set<String>> floor = ConcurrentHashMap::newKeySet;
        return new WrittenType(
                "set",
                true,
                of(
                        floor,
                        either((set, input) -> set.add(input.element()), (set, input) -> set.remove(input.element()))),
                of(
                        AddWinsSet<String>::new,
                        either((set, input) -> set.add(input.element()), (set, input) -> set.remove(input.element()))),
                at(
                        objects -> objects.<String>set(OBJECT),
                        either((set, input) -> set.add(input.element()), (set, input) -> set.remove(input.element()))));
    }

    private static <T> BiConsumer<T, Input> either(BiConsumer<T, Input> insertion, BiConsumer<T, Input> removal) {
        return (object, input) -> (input.inserts() ? insertion : removal).accept(object, input);
    }

    private static WrittenType map() {
        return new WrittenType(
                "map",
                true,
                concurrentMap(),
                of(LastWriterWinsMap<String, String>::new, (map, input) -> map.put(input.key(), input.value())),
                at(
                        objects -> objects.<String, String>map(OBJECT),
                        (map, input) -> map.put(input.key(), input.value())));
    }

    private static WrittenType counterMap() {
        return new WrittenType(
                "counter map",
                true,
                of(ConcurrentHashMap<String, Long>::new, (map, input) -> map.merge(input.key(), 1L, Long::sum)),
                of(CounterMap<String>::new, (map, input) -> map.increment(input.key())),
                at(objects -> objects.<String>counterMap(OBJECT), (map, input) -> map.increment(input.key())));
    }

    private static WrittenType expiringMap() {
        return new WrittenType(
                "expiring map",
                true,
                concurrentMap(),
                of(ExpiringMap<String, String>::new, (map, input) -> map.put(input.key(), input.value(), LEASE)),
                at(
                        objects -> objects.<String, String>expiringMap(OBJECT),
                        (map, input) -> map.put(input.key(), input.value(), LEASE)));
    }

    private static WrittenType operationMap() {
        return new WrittenType(
                "operation-based map",
                true,
                concurrentMap(),
                of(() -> new OpReplica<>(OpLastWriterWinsMap.<String, String>type()), (copy, input) -> {
                    copy.update(map -> map.put(input.key(), input.value()));
                    copy.takeUnsent();
                }),
                at(
                        objects -> objects.operations(OBJECT, OpLastWriterWinsMap.<String, String>type()),
                        (handle, input) -> handle.update(map -> map.put(input.key(), input.value()))));
    }

    private static WrittenType list() {
        return new WrittenType(
                "list",
                true,
                of(
                        ArrayList<String>::new,
                        either(
                                (list, input) -> list.add(input.cursor(), input.value()),
                                (list, input) -> list.remove(input.cursor()))),
                of(
                        Sequence<String>::new,
                        either(
                                (list, input) -> list.add(input.cursor(), input.value()),
                                (list, input) -> list.remove(input.cursor()))),
                at(
                        objects -> objects.<String>list(OBJECT),
                        either(
                                (list, input) -> list.add(input.cursor(), input.value()),
                                (list, input) -> list.remove(input.cursor()))));
    }

    private static WrittenType text() {
        return new WrittenType(
                "text",
                true,
                of(
                        StringBuilder::new,
                        either(
                                (text, input) -> text.insert(input.cursor(), "e"),
                                (text, input) -> text.deleteCharAt(input.cursor()))),
                of(
                        Text::new,
                        either(
                                (text, input) -> text.insert(input.cursor(), "e"),
                                (text, input) -> text.delete(input.cursor(), input.cursor() + 1))),
                at(
                        objects -> objects.text(OBJECT),
                        either(
                                (text, input) -> text.insert(input.cursor(), "e"),
                                (text, input) -> text.delete(input.cursor(), input.cursor() + 1))));
    }

    private static WrittenType tree() {
        return new WrittenType(
                "tree",
                true,
                of(
                        ConcurrentHashMap<Integer, Integer>::new,
                        (parents, input) -> parents.put(input.chosen(), input.folder())),
                of(() -> new OpReplica<>(MovableTree.<Integer, String>type()), (copy, input) -> {
                    copy.update(tree -> addOrMove(tree, input));
                    copy.takeUnsent();
                }),
                at(
                        objects -> objects.operations(OBJECT, MovableTree.<Integer, String>type()),
                        (handle, input) -> handle.update(tree -> addOrMove(tree, input))));
    }

    private static TreeOperation<Integer, String> addOrMove(MovableTree<Integer, String> tree, Input input) {
        if (!input.isFilling()) {
            return tree.move(input.file(), input.folder());
        }
        return input.chosen() < input.folders()
                ? tree.addTop(input.chosen())
                : tree.add(input.chosen(), input.folder());
    }
}
