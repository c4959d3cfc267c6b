// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.past;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Restorable;
import org.crdt4j.document.Document;
import org.crdt4j.document.Field;
import org.crdt4j.flag.DisableWinsFlag;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.internal.Contents;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OperationObject;
import org.crdt4j.platform.Exact;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.sequence.EarlierVersions;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;

/** Takes an object back to an earlier value by its own mutators. Changes only what differs, so concurrent changes of the rest stay. */
public final class Restoring {

    private static final Map<Class<?>, BiConsumer<Object, Object>> BY_CLASS = new HashMap<>();

    static {
        Restoring.<AddWinsSet<Object>>put(
                AddWinsSet.class, (set, then) -> elements(set.value(), then.value(), set::add, set::remove));
        Restoring.<RemoveWinsSet<Object>>put(
                RemoveWinsSet.class, (set, then) -> elements(set.value(), then.value(), set::add, set::remove));
        Restoring.<LastWriterWinsSet<Object>>put(
                LastWriterWinsSet.class, (set, then) -> elements(set.value(), then.value(), set::add, set::remove));
        Restoring.<EnableWinsFlag>put(
                EnableWinsFlag.class, (flag, then) -> choose(then.isEnabled(), flag::enable, flag::disable));
        Restoring.<DisableWinsFlag>put(
                DisableWinsFlag.class, (flag, then) -> choose(then.isEnabled(), flag::enable, flag::disable));
        Restoring.<LastWriterWinsRegister<Object>>put(
                LastWriterWinsRegister.class,
                (register, then) -> then.value().ifPresentOrElse(register::assign, register::clear));
        Restoring.<MultiValueRegister<Object>>put(
                MultiValueRegister.class,
                (register, then) -> register.assignAll(new LinkedHashSet<>(sorted(then.value().stream()))));
        Restoring.<PnCounter>put(
                PnCounter.class, (counter, then) -> counter.increment(distance(counter.bigValue(), then.bigValue())));
        Restoring.<ResettableCounter>put(
                ResettableCounter.class,
                (counter, then) -> counter.increment(distance(counter.bigValue(), then.bigValue())));
        put(LastWriterWinsMap.class, Restoring::map);
        put(MultiMap.class, Restoring::multiMap);
        put(CounterMap.class, Restoring::counterMap);
        put(ObservedRemoveMap.class, Restoring::children);
        put(Document.class, Restoring::fields);
        Restoring.<Text>put(Text.class, EarlierVersions::restore);
        Restoring.<RichText>put(RichText.class, EarlierVersions::restore);
        Restoring.<Sequence<Object>>put(Sequence.class, EarlierVersions::restore);
        Restoring.<MovableList<Object>>put(MovableList.class, EarlierVersions::restore);
    }

    /** Says that an object, or one inside it, differs and has no way back. */
    public static final class Impossible extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }

    private Restoring() {}

    @SuppressWarnings("unchecked") // it is only called with objects of that class
    private static <T> void put(Class<? super T> kind, BiConsumer<T, T> restoring) {
        BY_CLASS.put(kind, (BiConsumer<Object, Object>) restoring);
    }

    /**
     * Gives an object the value of another one of its type.
     *
     * @throws Impossible if that is not possible; the object may be changed in part
     */
    @SuppressWarnings("unchecked") // both are of one type
    public static void restore(Crdt<?, ?> live, Crdt<?, ?> earlier) {
        if (!mayDiffer(live, earlier)) {
            return;
        }
        BiConsumer<Object, Object> builtin = BY_CLASS.get(live.getClass());
        if (builtin != null) {
            builtin.accept(live, earlier);
        } else if (live instanceof Restorable<?> own) {
            ((Restorable<Object>) own).restore(earlier);
        } else if (live instanceof OperationObject<?, ?, ?, ?> object
                && object.object() instanceof Restorable.ByOperations<?, ?> own) {
            ((Restorable.ByOperations<Object, Object>) own)
                    .restore(
                            ((OperationObject<?, ?, ?, ?>) earlier).object(),
                            operation -> ((OperationObject<?, Object, ?, ?>) object).update(same -> operation));
        } else {
            throw new Impossible();
        }
    }

    /** Returns whether the type of an object has a way back. One inside it may still have none. */
    public static boolean supports(Crdt<?, ?> object) {
        return BY_CLASS.containsKey(object.getClass())
                || object instanceof Restorable<?>
                || (object instanceof OperationObject<?, ?, ?, ?> operations
                        && operations.object() instanceof Restorable.ByOperations<?, ?>);
    }

    /** Returns whether there may be something to restore. A type that restores by operations compares itself: its value may omit details. */
    public static boolean mayDiffer(Crdt<?, ?> live, Crdt<?, ?> earlier) {
        return (earlier instanceof OperationObject<?, ?, ?, ?> object
                        && object.object() instanceof Restorable.ByOperations<?, ?>)
                || !Contents.areSame(live.value(), earlier.value())
                || (live instanceof Document document && !document.hasRemaindersOf((Document) earlier));
    }

    private static long distance(BigInteger from, BigInteger to) {
        return Exact.toLong(to.subtract(from));
    }

    private static void choose(boolean isFirst, Runnable first, Runnable second) {
        (isFirst ? first : second).run();
    }

    private static <E> void elements(Set<E> now, Set<E> then, Consumer<E> add, Consumer<E> remove) {
        lacking(then, now).forEach(remove);
        lacking(now, then).forEach(add);
    }

    /* Initial content needs the same dots in every process, so the order must not depend on a hash table. */
    private static <E> List<E> sorted(Stream<E> elements) {
        return elements.map(element -> Map.entry(element.toString(), element))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    /* returns a copy, so that the sets can be changed meanwhile */
    private static <E> List<E> lacking(Set<E> set, Set<E> wanted) {
        return sorted(wanted.stream().filter(element -> !set.contains(element)));
    }

    private static void map(LastWriterWinsMap<Object, Object> map, LastWriterWinsMap<Object, Object> earlier) {
        Map<Object, Object> now = map.value();
        lacking(earlier.value().keySet(), now.keySet()).forEach(map::remove);
        forEachDiffering(now, earlier.value(), map::put);
    }

    private static void multiMap(MultiMap<Object, Object> map, MultiMap<Object, Object> earlier) {
        Map<Object, Set<Object>> now = map.value();
        lacking(earlier.keys(), now.keySet()).forEach(map::removeAll);
        forEachDiffering(
                now,
                earlier.value(),
                (key, values) -> elements(
                        now.getOrDefault(key, Set.of()),
                        values,
                        value -> map.put(key, value),
                        value -> map.remove(key, value)));
    }

    private static void counterMap(CounterMap<Object> map, CounterMap<Object> earlier) {
        Map<Object, BigInteger> now = map.value();
        lacking(earlier.keys(), now.keySet()).forEach(map::remove);
        forEachDiffering(now, earlier.value(), (key, count) -> map.increment(key, distance(map.bigValue(key), count)));
    }

    private static <V> void forEachDiffering(Map<Object, V> now, Map<Object, V> then, BiConsumer<Object, V> action) {
        for (Object key :
                sorted(then.keySet().stream().filter(each -> !Contents.areSame(then.get(each), now.get(each))))) {
            action.accept(key, Objects.requireNonNull(then.get(key)));
        }
    }

    private static void children(ObservedRemoveMap<Object, ?, ?, ?> map, ObservedRemoveMap<Object, ?, ?, ?> earlier) {
        lacking(earlier.keys(), map.keys()).forEach(map::remove);
        for (Object key : sorted(earlier.keys().stream())) {
            Crdt<?, ?> then = earlier.<Crdt<?, ?>>read(key, child -> child).orElseThrow();
            if (!Contents.areSame(map.read(key, Crdt::value), Optional.of(then.value()))) {
                map.update(key, child -> restore(child, then));
            }
        }
    }

    private static void fields(Document document, Document earlier) {
        lacking(earlier.keys(), document.keys())
                .forEach(field -> document.at(field.name()).removeOnly(field.kind()));
        for (Field field : sorted(earlier.keys().stream())) {
            Crdt<?, ?> then = earlier.field(field).orElseThrow();
            if (!Contents.areSame(document.field(field).map(Crdt::value), Optional.of(then.value()))
                    || !document.hasRemaindersOf(earlier, field)) {
                document.restoreField(field, earlier, child -> restore(child, then));
            }
        }
    }
}
