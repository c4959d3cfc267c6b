// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.types;

import java.math.BigInteger;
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
import org.crdt4j.document.DocumentInternals;
import org.crdt4j.document.FieldName;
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
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;

/** Takes an object back to an earlier value by its own mutators. Changes only what differs, so concurrent changes of the rest stay. */
public final class Restoring {

    /** Stands in the row of a type whose mutators cannot take it back. */
    static final BiConsumer<Object, Object> IMPOSSIBLE = (live, earlier) -> {
        throw new Impossible();
    };

    /** Says that an object, or one inside it, differs and has no way back. */
    public static final class Impossible extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }

    private Restoring() {}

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
        if (live instanceof Restorable<?> own) {
            ((Restorable<Object>) own).restore(earlier);
        } else if (live instanceof OperationObject<?, ?, ?, ?> object
                && object.object() instanceof Restorable.ByOperations<?, ?> own) {
            ((Restorable.ByOperations<Object, Object>) own)
                    .restore(
                            ((OperationObject<?, ?, ?, ?>) earlier).object(),
                            operation -> ((OperationObject<?, Object, ?, ?>) object).update(same -> operation));
        } else {
            TypeRows.<Object>of(live).restoring().accept(live, earlier);
        }
    }

    /** Returns whether the type of an object has a way back. One inside it may still have none. */
    public static boolean supports(Crdt<?, ?> object) {
        return TypeRows.of(object).restoring() != IMPOSSIBLE
                || object instanceof Restorable<?>
                || (object instanceof OperationObject<?, ?, ?, ?> operations
                        && operations.object() instanceof Restorable.ByOperations<?, ?>);
    }

    /** Returns whether there may be something to restore. A type that restores by operations compares itself: its value may omit details. */
    public static boolean mayDiffer(Crdt<?, ?> live, Crdt<?, ?> earlier) {
        return (earlier instanceof OperationObject<?, ?, ?, ?> object
                        && object.object() instanceof Restorable.ByOperations<?, ?>)
                || !Contents.areSame(live.value(), earlier.value())
                || (live instanceof Document document
                        && !DocumentInternals.hasRemaindersOf(document, (Document) earlier));
    }

    static void counter(PnCounter counter, PnCounter earlier) {
        counter.increment(distance(counter.bigValue(), earlier.bigValue()));
    }

    static void counter(ResettableCounter counter, ResettableCounter earlier) {
        counter.increment(distance(counter.bigValue(), earlier.bigValue()));
    }

    static void flag(EnableWinsFlag flag, EnableWinsFlag earlier) {
        choose(earlier.isEnabled(), flag::enable, flag::disable);
    }

    static void flag(DisableWinsFlag flag, DisableWinsFlag earlier) {
        choose(earlier.isEnabled(), flag::enable, flag::disable);
    }

    static void set(AddWinsSet<Object> set, AddWinsSet<Object> earlier) {
        elements(set.value(), earlier.value(), set::add, set::remove);
    }

    static void set(RemoveWinsSet<Object> set, RemoveWinsSet<Object> earlier) {
        elements(set.value(), earlier.value(), set::add, set::remove);
    }

    static void set(LastWriterWinsSet<Object> set, LastWriterWinsSet<Object> earlier) {
        elements(set.value(), earlier.value(), set::add, set::remove);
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

    static void register(LastWriterWinsRegister<Object> register, LastWriterWinsRegister<Object> earlier) {
        earlier.value().ifPresentOrElse(register::assign, register::clear);
    }

    static void values(MultiValueRegister<Object> register, MultiValueRegister<Object> earlier) {
        register.assignAll(new LinkedHashSet<>(sorted(earlier.value().stream())));
    }

    static void map(LastWriterWinsMap<Object, Object> map, LastWriterWinsMap<Object, Object> earlier) {
        Map<Object, Object> now = map.value();
        lacking(earlier.value().keySet(), now.keySet()).forEach(map::remove);
        forEachDiffering(now, earlier.value(), map::put);
    }

    static void multiMap(MultiMap<Object, Object> map, MultiMap<Object, Object> earlier) {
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

    static void counterMap(CounterMap<Object> map, CounterMap<Object> earlier) {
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

    static void children(ObservedRemoveMap<Object, ?, ?, ?> map, ObservedRemoveMap<Object, ?, ?, ?> earlier) {
        lacking(earlier.keys(), map.keys()).forEach(map::remove);
        for (Object key : sorted(earlier.keys().stream())) {
            Crdt<?, ?> then = earlier.<Crdt<?, ?>>read(key, child -> child).orElseThrow();
            if (!Contents.areSame(map.read(key, Crdt::value), Optional.of(then.value()))
                    || (then instanceof Document
                            && map.read(key, child -> mayDiffer(child, then)).orElse(true))) {
                map.update(key, child -> restore(child, then));
            }
        }
    }

    static void fields(Document document, Document earlier) {
        DocumentInternals.keepOnlyFieldsOf(document, earlier);
        DocumentInternals.restoreMarkOf(document, earlier);
        for (FieldName field : sorted(earlier.keys().stream())) {
            Crdt<?, ?> then = earlier.field(field).orElseThrow();
            if (!Contents.areSame(document.field(field).map(Crdt::value), Optional.of(then.value()))
                    || !DocumentInternals.hasRemaindersOf(document, earlier, field)) {
                DocumentInternals.restoreField(document, field, earlier, child -> restore(child, then));
            }
        }
    }
}
