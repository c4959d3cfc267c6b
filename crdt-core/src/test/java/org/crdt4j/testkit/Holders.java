// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import org.crdt4j.causality.DotStore;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.Place;
import org.crdt4j.log.CausalLog;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.op.OpGrowOnlySet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpMultiValueRegister;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpSequence;
import org.crdt4j.op.OpText;
import org.crdt4j.op.OpTwoPhaseSet;
import org.crdt4j.op.OperationObject;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.ConfirmationSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.crdt4j.set.TwoPhaseSet;
import org.crdt4j.tree.MovableTree;

/** How each built-in type holds distinct numbers in each placement: as elements, keys, characters, or the bits of a count. */
final class Holders {

    /**
     * One type in one placement.
     *
     * @param remove null if the type cannot remove a number
     * @param overwrites whether a write replaces all that its author sees
     */
    record Holder<T>(
            String type,
            Placement<T> placement,
            ObjIntConsumer<T> write,
            ObjIntConsumer<T> remove,
            Function<T, Collection<Integer>> read,
            boolean overwrites) {

        @Override
        public String toString() {
            return type + ", " + placement.name();
        }
    }

    private static final int FIRST_CHARACTER = 0x4E00;

    /* In these types, a write replaces the values that its author sees. */
    private static final String OVERWRITING = ".*multi-value.*";

    private final List<Holder<?>> all = new ArrayList<>();

    private Holders() {}

    static List<Holder<?>> all() {
        Holders holders = new Holders();
        holders.countersAndRegisters();
        holders.setsAndMaps();
        holders.sequences();
        holders.operations();
        holders.records();
        return holders.all;
    }

    private <T> void add(
            String type,
            Placement<T> placement,
            ObjIntConsumer<T> write,
            ObjIntConsumer<T> remove,
            Function<T, Collection<Integer>> read) {
        all.add(new Holder<>(type, placement, write, remove, read, type.matches(OVERWRITING)));
    }

    private <T extends Crdt<D, C>, D extends Delta<D>, C> void alone(
            CrdtType<T, D, C> type,
            ObjIntConsumer<T> write,
            ObjIntConsumer<T> remove,
            Function<T, Collection<Integer>> read) {
        add(type.name(), Placement.alone(type), write, remove, read);
    }

    private <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> void causal(
            CausalType<T, S, C> type,
            ObjIntConsumer<T> write,
            ObjIntConsumer<T> remove,
            Function<T, Collection<Integer>> read) {
        alone(type, write, remove, read);
        add(type.name(), Placement.inMapOf(type), write, remove, read);
    }

    private <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> void editable(
            CausalType<T, S, C> type,
            BiConsumer<Place, Consumer<T>> field,
            Function<Place, Collection<Integer>> readField,
            ObjIntConsumer<T> write,
            ObjIntConsumer<T> remove,
            Function<T, Collection<Integer>> read) {
        causal(type, write, remove, read);
        add(
                type.name(),
                Placement.inDocument(),
                (place, n) -> field.accept(place, live -> write.accept(live, n)),
                (place, n) -> field.accept(place, live -> remove.accept(live, n)),
                readField);
    }

    private static Collection<Integer> bits(long count) {
        return BitSet.valueOf(new long[] {count}).stream().boxed().toList();
    }

    private static String character(int n) {
        return Character.toString(FIRST_CHARACTER + n);
    }

    private static List<Integer> numbers(String text) {
        return text.chars()
                .map(character -> character - FIRST_CHARACTER)
                .boxed()
                .toList();
    }

    private static int place(int n, int size) {
        return n * 7 % (size + 1);
    }

    private void countersAndRegisters() {
        alone(GrowOnlyCounter.type(), (it, n) -> it.increment(1L << n), null, it -> bits(it.value()));
        alone(PnCounter.type(), (it, n) -> it.increment(1L << n), null, it -> bits(it.value()));
        alone(BoundedCounter.type(), (it, n) -> it.increment(1L << n), null, it -> bits(it.value()));
        causal(ResettableCounter.type(), (it, n) -> it.increment(1L << n), null, it -> bits(it.value()));
        add(
                ResettableCounter.type().name(),
                Placement.inDocument(),
                (it, n) -> it.increment(1L << n),
                null,
                it -> bits(it.count()));
        causal(MultiValueRegister.<Integer>type(), MultiValueRegister::assign, null, MultiValueRegister::value);
        add(MultiValueRegister.type().name(), Placement.inDocument(), Place::assignMultiValue, null, Place::values);
    }

    private void setsAndMaps() {
        alone(GrowOnlySet.<Integer>type(), GrowOnlySet::add, null, GrowOnlySet::value);
        alone(TwoPhaseSet.<Integer>type(), TwoPhaseSet::add, TwoPhaseSet::remove, TwoPhaseSet::value);
        alone(
                ConfirmationSet.<Integer>type(),
                ConfirmationSet::confirm,
                null,
                it -> it.value().confirmed());
        causal(AddWinsSet.<Integer>type(), AddWinsSet::add, AddWinsSet::remove, AddWinsSet::value);
        add(AddWinsSet.type().name(), Placement.inDocument(), Place::add, Place::remove, Place::elements);
        causal(RemoveWinsSet.<Integer>type(), RemoveWinsSet::add, RemoveWinsSet::remove, RemoveWinsSet::value);
        causal(
                LastWriterWinsSet.<Integer>type(),
                LastWriterWinsSet::add,
                LastWriterWinsSet::remove,
                LastWriterWinsSet::value);
        causal(
                LastWriterWinsMap.<Integer, Integer>type(),
                (it, n) -> it.put(n, n),
                LastWriterWinsMap::remove,
                it -> it.value().values());
        causal(
                ExpiringMap.<Integer, Integer>type(),
                (it, n) -> it.put(n, n, Duration.ofMinutes(1)),
                ExpiringMap::remove,
                it -> it.value().values());
        causal(CounterMap.<Integer>type(), CounterMap::increment, CounterMap::remove, CounterMap::keys);
        causal(
                MultiMap.<Integer, Integer>type(),
                (it, n) -> it.put(n % 3, n),
                (it, n) -> it.remove(n % 3, n),
                it -> it.value().values().stream().flatMap(Set::stream).toList());
        causal(
                Document.type(),
                (it, n) -> it.at("" + n).assign(n),
                (it, n) -> it.at("" + n).remove(),
                it -> it.keys().stream()
                        .map(field -> Integer.valueOf(field.name()))
                        .toList());
    }

    private void sequences() {
        causal(CausalLog.<Integer>type(), CausalLog::append, null, CausalLog::value);
        editable(
                Text.type(),
                Place::updateText,
                at -> numbers(at.text()),
                (it, n) -> it.insert(place(n, it.length()), character(n)),
                (it, n) -> it.edit(it.value(), it.value().replace(character(n), "")),
                it -> numbers(it.value()));
        editable(
                RichText.type(),
                Place::updateRichText,
                at -> at.passages().stream()
                        .flatMap(passage -> numbers(passage.text()).stream())
                        .toList(),
                (it, n) -> {
                    it.insert(place(n, it.length()), character(n));
                    it.mark(0, 1 + n % it.length(), "size", n);
                },
                (it, n) -> it.edit(it.text(), it.text().replace(character(n), "")),
                it -> numbers(it.text()));
        editable(
                Sequence.<Integer>type(),
                Place::updateList,
                Place::list,
                (it, n) -> it.add(place(n, it.size()), n),
                (it, n) -> it.remove(it.value().indexOf(n)),
                Sequence::value);
        editable(
                MovableList.<Integer>type(),
                Place::updateMovableList,
                Place::movableList,
                (it, n) -> it.add(place(n, it.size()), n),
                (it, n) -> it.remove(it.value().indexOf(n)),
                MovableList::value);
    }

    private <T extends OpCrdt<O, S, C>, O, S extends Delta<S>, C> void operations(
            OpType<T, O, S> type,
            BiFunction<T, Integer, O> write,
            BiFunction<T, Integer, O> remove,
            Function<T, Collection<Integer>> read) {
        this.<ReplicatedOperations<T, O, C>>add(
                type.name(),
                Placement.handle(
                        "through its handle",
                        OperationObject.of(type),
                        (objects, name) -> objects.operations(name, type)),
                (it, n) -> it.update(live -> write.apply(live, n)),
                remove == null ? null : (it, n) -> it.update(live -> remove.apply(live, n)),
                it -> it.read(read));
    }

    private void operations() {
        operations(OpGrowOnlyCounter.type(), (it, n) -> it.increment(1L << n), null, it -> bits(it.value()));
        operations(OpPnCounter.type(), (it, n) -> it.increment(1L << n), null, it -> bits(it.value()));
        operations(
                OpMultiValueRegister.<Integer>type(), OpMultiValueRegister::assign, null, OpMultiValueRegister::value);
        operations(OpGrowOnlySet.<Integer>type(), OpGrowOnlySet::add, null, it -> it.value());
        operations(OpTwoPhaseSet.<Integer>type(), OpTwoPhaseSet::add, OpTwoPhaseSet::remove, it -> it.value());
        operations(OpAddWinsSet.<Integer>type(), OpAddWinsSet::add, OpAddWinsSet::remove, it -> it.value());
        operations(OpRemoveWinsSet.<Integer>type(), OpRemoveWinsSet::add, OpRemoveWinsSet::remove, it -> it.value());
        operations(
                OpLastWriterWinsMap.<Integer, Integer>type(),
                (it, n) -> it.put(n, n),
                OpLastWriterWinsMap::remove,
                it -> it.value().values());
        operations(
                OpCounterMap.<Integer>type(),
                OpCounterMap::increment,
                null,
                it -> it.value().keySet());
        operations(OpCausalLog.<Integer>type(), OpCausalLog::append, null, OpCausalLog::value);
        operations(
                OpText.type(),
                (it, n) -> it.insert(place(n, it.length()), character(n)),
                (it, n) ->
                        it.delete(it.value().indexOf(character(n)), it.value().indexOf(character(n)) + 1),
                it -> numbers(it.value()));
        operations(
                OpSequence.<Integer>type(),
                (it, n) -> it.add(place(n, it.size()), n),
                (it, n) -> it.remove(it.value().indexOf(n)),
                OpSequence::value);
        operations(MovableTree.<Integer, String>type(), MovableTree::addTop, MovableTree::remove, it -> it.tops());
    }

    /** An older version of a record, which writes the even numbers. */
    record Narrow(
            Set<Integer> set,
            @MergeAs(Kind.LIST) List<Integer> list,
            @MergeAs(Kind.MOVABLE_LIST) List<Integer> movable) {}

    /** A newer version, which writes the odd numbers. Each version removes what the other wrote. */
    record Wide(
            Set<Long> set,
            @MergeAs(Kind.LIST) List<Long> list,
            @MergeAs(Kind.MOVABLE_LIST) List<Long> movable) {}

    record Written(
            @MergeAs(Kind.TEXT) String text,
            @MergeAs(Kind.RICH_TEXT) String rich,
            @MergeAs(Kind.COUNTER) long count) {}

    private void records() {
        Map<String, Function<Narrow, Collection<Integer>>> fields =
                Map.of("set", Narrow::set, "list", Narrow::list, "movable list", Narrow::movable);
        new TreeMap<>(fields)
                .forEach((name, field) -> add(
                        name,
                        inRecord(),
                        (it, n) -> toggle(it, n, n % 2 == 0, true),
                        (it, n) -> toggle(it, n, n % 2 == 1, false),
                        it -> field.apply(it.read(Narrow.class))));
        ObjIntConsumer<ReplicatedDocument> type = (it, n) -> it.updateOrCreate(
                Written.class, old -> new Written(typed(old.text, n), typed(old.rich, n), old.count + (1L << n)));
        ObjIntConsumer<ReplicatedDocument> erase = (it, n) -> it.updateOrCreate(
                Written.class,
                old -> new Written(old.text.replace(character(n), ""), old.rich.replace(character(n), ""), old.count));
        add("text", inRecord(), type, erase, it -> numbers(it.read(Written.class).text));
        add("rich text", inRecord(), type, erase, it -> numbers(it.read(Written.class).rich));
        add("counter", inRecord(), type, null, it -> bits(it.read(Written.class).count));
    }

    static Placement<ReplicatedDocument> inRecord() {
        return Placement.handle("in a record", Document.type(), ReplicaObjects::document);
    }

    private static String typed(String text, int n) {
        return new StringBuilder(text)
                .insert(place(n, text.length()), character(n))
                .toString();
    }

    private static void toggle(ReplicatedDocument document, int n, boolean isNarrow, boolean adds) {
        if (isNarrow) {
            document.updateOrCreate(
                    Narrow.class,
                    old -> new Narrow(
                            new HashSet<>(with(old.set, n, adds)),
                            with(old.list, n, adds),
                            with(old.movable, n, adds)));
        } else {
            long wide = n;
            document.updateOrCreate(
                    Wide.class,
                    old -> new Wide(
                            new HashSet<>(with(old.set, wide, adds)),
                            with(old.list, wide, adds),
                            with(old.movable, wide, adds)));
        }
    }

    private static <E extends Number> List<E> with(Collection<E> items, E item, boolean adds) {
        List<E> changed = new ArrayList<>(items);
        if (adds) {
            changed.add(place(item.intValue(), changed.size()), item);
        } else {
            changed.remove(item);
        }
        return changed;
    }
}
