// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.crdt4j.spaces.simulation.Place.Trait.ANY_VALUE;
import static org.crdt4j.spaces.simulation.Place.Trait.CHAINED;
import static org.crdt4j.spaces.simulation.Place.Trait.COUNTS;
import static org.crdt4j.spaces.simulation.Place.Trait.FOR_EACH_EDIT;
import static org.crdt4j.spaces.simulation.Place.Trait.FOR_EACH_USER;
import static org.crdt4j.spaces.simulation.Place.Trait.KEEPS_ALL;
import static org.crdt4j.spaces.simulation.Place.Trait.KEEPS_REMOVED;
import static org.crdt4j.spaces.simulation.Place.Trait.NO_DEFAULTS;
import static org.crdt4j.spaces.simulation.Place.Trait.OPERATIONS;
import static org.crdt4j.spaces.simulation.Place.Trait.OVERWRITES;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.crdt4j.causality.DotStore;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.flag.DisableWinsFlag;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.log.CausalLog;
import org.crdt4j.log.Reservations;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpDisableWinsFlag;
import org.crdt4j.op.OpEnableWinsFlag;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.op.OpGrowOnlySet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpLastWriterWinsRegister;
import org.crdt4j.op.OpMaxRegister;
import org.crdt4j.op.OpMinRegister;
import org.crdt4j.op.OpMultiValueRegister;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpSequence;
import org.crdt4j.op.OpText;
import org.crdt4j.op.OpTwoPhaseSet;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.register.Stages;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.sequence.EditableList;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.crdt4j.tree.MovableTree;

/** Every built-in type as a {@link Place}: alone, nested in maps, and in its operation-based form. {@link DocumentPlaces} has the rest. */
final class Places {

    static final Stages STAGES = Stages.builder().path("open", "done").build();
    private static final Duration LEASE = Duration.ofDays(365);

    private final List<Place<?>> all = new ArrayList<>();

    private Places() {}

    /** Returns new places, in groups of about equal importance. */
    static List<List<Place<?>>> groups() {
        List<Consumer<Places>> parts = List.of(
                Places::common,
                Places::sets,
                Places::registersAndFlags,
                Places::counters,
                Places::others,
                Places::nestedCollections,
                Places::nestedValues,
                Places::operations);
        List<List<Place<?>>> groups = new ArrayList<>();
        for (Consumer<Places> part : parts) {
            Places places = new Places();
            part.accept(places);
            groups.add(places.all);
        }
        groups.addAll(DocumentPlaces.groups());
        return groups;
    }

    /** Returns a tree in which a change needs only the addition of its node. */
    static Place<?> folders() {
        return new Places()
                .alone(
                        "folders",
                        (objects, name) -> objects.operations(name, MovableTree.type()),
                        (it, edit) -> it.update(tree -> {
                            boolean isOrdered = edit.number % 2 == 0;
                            if (edit.item == edit) {
                                return isOrdered
                                        ? tree.addTop(
                                                edit.id(),
                                                edit.position(tree.tops().size()),
                                                edit.word())
                                        : tree.addTop(edit.id(), edit.word());
                            } else if (edit.component.equals("title")) {
                                return tree.rename(edit.id(), edit.word());
                            }
                            return isOrdered
                                    ? tree.add("child" + edit.number, edit.id(), 0, edit.word())
                                    : tree.add("child" + edit.number, edit.id(), edit.word());
                        }),
                        it -> it.value().toString())
                .removing((it, edit) -> it.update(tree -> tree.remove(edit.id())))
                .with(Place.Trait.ITEMS, Place.Trait.NODES, OVERWRITES, KEEPS_ALL, KEEPS_REMOVED, NO_DEFAULTS);
    }

    /** Returns a set that gets only acceptable edits, which show whether a device can still send. */
    static Place<?> probes() {
        return new Places().set("probes", ReplicaObjects::set);
    }

    private <H> Place<H> alone(
            String name,
            BiFunction<ReplicaObjects, String, H> handle,
            BiConsumer<H, Edit> write,
            Function<H, Object> query) {
        Place<H> place = new Place<>(name, Sites.handles(name, handle), write, query);
        all.add(place);
        return place;
    }

    private <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> void nested(
            String name,
            CausalType<T, S, C> type,
            BiConsumer<T, Edit> write,
            Function<T, Object> query,
            Consumer<Place<T>> more) {
        for (Place.Site<T> site : Sites.nested(name, type)) {
            Place<T> place = new Place<>(site.object("").replace("/", ""), site, write, query);
            more.accept(place);
            all.add(place);
        }
    }

    private <T extends OpCrdt<O, S, C>, O, S extends Delta<S>, C> Place<ReplicatedOperations<T, O, C>> operationBased(
            String name, OpType<T, O, S> type, BiFunction<T, Edit, O> write, Function<T, Object> query) {
        return this.<ReplicatedOperations<T, O, C>>alone(
                        name,
                        (objects, object) -> objects.operations(object, type),
                        (it, edit) -> it.update(object -> write.apply(object, edit)),
                        it -> it.read(query))
                .with(OPERATIONS, CHAINED, KEEPS_ALL, NO_DEFAULTS);
    }

    private Place<ReplicatedSet<Object>> set(
            String name, BiFunction<ReplicaObjects, String, ReplicatedSet<Object>> handle) {
        return alone(name, handle, (it, edit) -> it.add(edit.value()), it -> it.snapshot())
                .removing((it, edit) -> it.remove(edit.value()))
                .with(ANY_VALUE);
    }

    private void common() {
        set("set", ReplicaObjects::set).clearing(it -> it.delete());
        alone("map", ReplicaObjects::map, (it, edit) -> it.put(edit.author, edit.value()), it -> it.snapshot())
                .removing((it, edit) -> it.remove(edit.author))
                .with(ANY_VALUE, OVERWRITES);
        alone("counter", ReplicaObjects::counter, (it, edit) -> it.increment(edit.amount()), it -> it.value())
                .clearing(it -> it.reset())
                .with(COUNTS);
        alone(
                        "text",
                        ReplicaObjects::text,
                        (it, edit) -> it.insert(edit.position(it.length()), edit.letter()),
                        it -> it.toString())
                .removing((it, edit) -> atLetter(it.toString(), edit, it::delete))
                .clearing(it -> it.clear());
        alone(
                        "list",
                        ReplicaObjects::list,
                        (it, edit) -> it.add(edit.position(it.size()), edit.value()),
                        it -> it.snapshot())
                .removing((it, edit) -> it.remove(it.snapshot().indexOf(edit.value())))
                .clearing(it -> it.clear())
                .with(ANY_VALUE);
    }

    private void sets() {
        set("removeWinsSet", ReplicaObjects::removeWinsSet).with(KEEPS_REMOVED);
        set("lastWriterWinsSet", ReplicaObjects::lastWriterWinsSet).with(KEEPS_REMOVED);
        set("twoPhaseSet", ReplicaObjects::twoPhaseSet).with(KEEPS_ALL, KEEPS_REMOVED);
        alone("growOnlySet", ReplicaObjects::growOnlySet, (it, edit) -> it.add(edit.value()), it -> it.snapshot())
                .with(ANY_VALUE, KEEPS_ALL);
        alone(
                        "confirmationSet",
                        ReplicaObjects::confirmationSet,
                        (it, edit) -> it.confirm(edit.value()),
                        it -> it.confirmation().confirmed())
                .with(ANY_VALUE, KEEPS_ALL);
        alone("multiMap", ReplicaObjects::multiMap, (it, edit) -> it.put("key", edit.value()), it -> it.snapshot())
                .removing((it, edit) -> it.remove("key", edit.value()))
                .clearing(it -> it.removeAll("key"))
                .with(ANY_VALUE);
    }

    private void registersAndFlags() {
        alone("register", ReplicaObjects::register, (it, edit) -> it.assign(edit.value()), it -> it.value())
                .removing((it, edit) -> it.clear())
                .with(ANY_VALUE, OVERWRITES, FOR_EACH_USER);
        alone(
                        "multiValueRegister",
                        ReplicaObjects::multiValueRegister,
                        (it, edit) -> it.assign(edit.value()),
                        it -> it.values())
                .removing((it, edit) -> it.clear())
                .with(ANY_VALUE, OVERWRITES, FOR_EACH_USER);
        alone(
                        "maxRegister",
                        ReplicaObjects::<Integer>maxRegister,
                        (it, edit) -> it.assign(edit.number),
                        it -> wordOf(it.value()))
                .with(OVERWRITES, FOR_EACH_USER, KEEPS_ALL);
        alone(
                        "minRegister",
                        ReplicaObjects::<Integer>minRegister,
                        (it, edit) -> it.assign(-edit.number),
                        it -> wordOf(it.value()))
                .with(OVERWRITES, FOR_EACH_USER, KEEPS_ALL);
        alone(
                        "stageRegister",
                        (objects, name) -> objects.stageRegister(name, "job", STAGES),
                        (it, edit) -> it.advance("done"),
                        it -> it.hasReached("done"))
                .with(FOR_EACH_EDIT, KEEPS_ALL);
        alone("flag", ReplicaObjects::flag, (it, edit) -> it.enable(), it -> it.isEnabled())
                .removing((it, edit) -> it.disable())
                .with(FOR_EACH_EDIT);
        alone("disableWinsFlag", ReplicaObjects::disableWinsFlag, (it, edit) -> it.enable(), it -> it.isEnabled())
                .removing((it, edit) -> it.disable())
                .with(FOR_EACH_EDIT);
        alone("growOnlyFlag", ReplicaObjects::growOnlyFlag, (it, edit) -> it.enable(), it -> it.isEnabled())
                .with(FOR_EACH_EDIT, KEEPS_ALL);
    }

    private void counters() {
        alone("pnCounter", ReplicaObjects::pnCounter, (it, edit) -> it.decrement(edit.amount()), it -> -it.value())
                .with(COUNTS, KEEPS_ALL);
        alone(
                        "growOnlyCounter",
                        ReplicaObjects::growOnlyCounter,
                        (it, edit) -> it.increment(edit.amount()),
                        it -> it.value())
                .with(COUNTS, KEEPS_ALL);
        alone(
                        "boundedCounter",
                        ReplicaObjects::boundedCounter,
                        (it, edit) -> it.increment(edit.amount()),
                        it -> it.value())
                .with(COUNTS, NO_DEFAULTS);
        alone(
                        "counterMap",
                        ReplicaObjects::counterMap,
                        (it, edit) -> it.increment("key", edit.amount()),
                        it -> it.get("key"))
                .clearing(it -> it.remove("key"))
                .with(COUNTS);
        alone(
                        "distinctCount",
                        (objects, name) -> objects.distinctCount(name),
                        (it, edit) -> it.add(edit.number),
                        it -> it.estimate() > 0)
                .with(FOR_EACH_EDIT, KEEPS_ALL);
        alone(
                        "bloomFilter",
                        (objects, name) -> objects.bloomFilter(name, 200, 1e-9),
                        (it, edit) -> it.add(edit.number),
                        it -> LongStream.range(0, 500)
                                .filter(it::mightContain)
                                .mapToObj(Edit::word)
                                .toList())
                .with(KEEPS_ALL);
    }

    private void others() {
        alone(
                        "movableList",
                        ReplicaObjects::movableList,
                        (it, edit) -> it.add(edit.position(it.size()), edit.value()),
                        it -> it.snapshot())
                .removing((it, edit) -> it.remove(it.snapshot().indexOf(edit.value())))
                .moving((it, edit) -> it.move(it.snapshot().indexOf(edit.value()), 0))
                .with(ANY_VALUE);
        alone(
                        "richText",
                        ReplicaObjects::richText,
                        (it, edit) -> it.insert(edit.position(it.length()), edit.letter()),
                        it -> it.toString())
                .removing((it, edit) -> atLetter(it.toString(), edit, it::delete))
                .moving((it, edit) -> atLetter(it.toString(), edit, (from, to) -> it.mark(from, to, "bold", true)))
                .with(Place.Trait.MARKS);
        alone(
                        "expiringMap",
                        ReplicaObjects::expiringMap,
                        (it, edit) -> it.put(edit.author, edit.value(), LEASE),
                        it -> it.snapshot())
                .removing((it, edit) -> it.remove(edit.author))
                .with(ANY_VALUE, OVERWRITES, NO_DEFAULTS);
        alone(
                        "causalLog",
                        ReplicaObjects::causalLog,
                        (it, edit) -> it.append(edit.value()),
                        it -> List.of(it.snapshot(), it.waiting()))
                .with(ANY_VALUE, CHAINED, NO_DEFAULTS);
        alone(
                        "reservations",
                        ReplicaObjects::reservations,
                        (it, edit) -> it.reserve(edit.number),
                        it -> wordsOf(it.snapshot()))
                .with(CHAINED, NO_DEFAULTS);
    }

    private void nestedCollections() {
        nested(
                "set",
                AddWinsSet.type(),
                (it, edit) -> it.add(edit.value()),
                it -> it.value().toString(),
                place -> place.removing((it, edit) -> it.remove(edit.value()))
                        .clearing(it -> it.clear())
                        .with(ANY_VALUE));
        nested(
                "removeWinsSet",
                RemoveWinsSet.type(),
                (it, edit) -> it.add(edit.value()),
                it -> it.value().toString(),
                place -> place.removing((it, edit) -> it.remove(edit.value())).with(ANY_VALUE, KEEPS_REMOVED));
        nested(
                "lastWriterWinsSet",
                LastWriterWinsSet.type(),
                (it, edit) -> it.add(edit.value()),
                it -> it.value().toString(),
                place -> place.removing((it, edit) -> it.remove(edit.value())).with(ANY_VALUE, KEEPS_REMOVED));
        nested(
                "multiMap",
                MultiMap.type(),
                (it, edit) -> it.put("key", edit.value()),
                it -> it.value().toString(),
                place -> place.removing((it, edit) -> it.remove("key", edit.value()))
                        .with(ANY_VALUE));
        nested("text", Text.type(), Places::type, it -> it.value(), place -> place.removing(Places::erase));
        nested("richText", RichText.type(), Places::type, it -> it.text(), place -> place.removing(Places::erase));
        nested(
                "list",
                Sequence.type(),
                Places::insert,
                it -> it.snapshot(),
                place -> place.removing(Places::remove).with(ANY_VALUE));
        nested(
                "movableList",
                MovableList.type(),
                Places::insert,
                it -> it.snapshot(),
                place -> place.removing(Places::remove).moving(Places::move).with(ANY_VALUE));
        nested(
                "causalLog",
                CausalLog.type(),
                (it, edit) -> it.append(edit.value()),
                it -> List.of(it.value(), it.waiting()).toString(),
                place -> place.with(ANY_VALUE, CHAINED, NO_DEFAULTS));
    }

    private void nestedValues() {
        nested(
                "map",
                LastWriterWinsMap.type(),
                (it, edit) -> it.put(edit.author, edit.value()),
                it -> it.value().toString(),
                place -> place.removing((it, edit) -> it.remove(edit.author)).with(ANY_VALUE, OVERWRITES));
        nested(
                "expiringMap",
                ExpiringMap.type(),
                (it, edit) -> it.put(edit.author, edit.value(), LEASE),
                it -> it.value().toString(),
                place -> place.removing((it, edit) -> it.remove(edit.author)).with(ANY_VALUE, OVERWRITES, NO_DEFAULTS));
        nested(
                "register",
                LastWriterWinsRegister.type(),
                (it, edit) -> it.assign(edit.value()),
                it -> it.value(),
                place -> place.removing((it, edit) -> it.clear()).with(ANY_VALUE, OVERWRITES, FOR_EACH_USER));
        nested(
                "multiValueRegister",
                MultiValueRegister.type(),
                (it, edit) -> it.assign(edit.value()),
                it -> it.value(),
                place -> place.removing((it, edit) -> it.clear()).with(ANY_VALUE, OVERWRITES, FOR_EACH_USER));
        nested(
                "flag",
                EnableWinsFlag.type(),
                (it, edit) -> it.enable(),
                it -> it.isEnabled(),
                place -> place.removing((it, edit) -> it.disable()).with(FOR_EACH_EDIT));
        nested(
                "disableWinsFlag",
                DisableWinsFlag.type(),
                (it, edit) -> it.enable(),
                it -> it.isEnabled(),
                place -> place.removing((it, edit) -> it.disable()).with(FOR_EACH_EDIT));
        nested(
                "counter",
                ResettableCounter.type(),
                (it, edit) -> it.increment(edit.amount()),
                it -> it.value(),
                place -> place.clearing(it -> it.reset()).with(COUNTS));
        nested(
                "counterMap",
                CounterMap.type(),
                (it, edit) -> it.increment("key", edit.amount()),
                it -> it.get("key"),
                place -> place.with(COUNTS));
        nested(
                "reservations",
                Reservations.type(),
                (it, edit) -> it.reserve(edit.number),
                it -> wordsOf(it.value()),
                place -> place.with(CHAINED, NO_DEFAULTS));
    }

    private void operations() {
        operationBased(
                        "OpAddWinsSet",
                        OpAddWinsSet.type(),
                        (it, edit) -> it.add(edit.value()),
                        it -> it.value().toString())
                .removing((it, edit) -> it.update(set -> set.remove(edit.value())))
                .with(ANY_VALUE);
        operationBased(
                "OpRemoveWinsSet",
                OpRemoveWinsSet.type(),
                (it, edit) -> it.add(edit.value()),
                it -> it.value().toString());
        operationBased(
                "OpTwoPhaseSet",
                OpTwoPhaseSet.type(),
                (it, edit) -> it.add(edit.value()),
                it -> it.value().toString());
        operationBased(
                "OpGrowOnlySet",
                OpGrowOnlySet.type(),
                (it, edit) -> it.add(edit.value()),
                it -> it.value().toString());
        operationBased("OpPnCounter", OpPnCounter.type(), (it, edit) -> it.increment(edit.amount()), it -> it.value())
                .with(COUNTS);
        operationBased(
                        "OpGrowOnlyCounter",
                        OpGrowOnlyCounter.type(),
                        (it, edit) -> it.increment(edit.amount()),
                        it -> it.value())
                .with(COUNTS);
        operationBased(
                        "OpCounterMap",
                        OpCounterMap.type(),
                        (it, edit) -> it.increment("key", edit.amount()),
                        it -> it.get("key"))
                .with(COUNTS);
        operationBased("OpEnableWinsFlag", OpEnableWinsFlag.type(), (it, edit) -> it.enable(), it -> it.isEnabled())
                .with(FOR_EACH_EDIT);
        operationBased("OpDisableWinsFlag", OpDisableWinsFlag.type(), (it, edit) -> it.enable(), it -> it.isEnabled())
                .with(FOR_EACH_EDIT);
        operationBased(
                        "OpLastWriterWinsRegister",
                        OpLastWriterWinsRegister.type(),
                        (it, edit) -> it.assign(edit.value()),
                        it -> it.value())
                .with(ANY_VALUE, OVERWRITES, FOR_EACH_USER);
        operationBased(
                        "OpMultiValueRegister",
                        OpMultiValueRegister.type(),
                        (it, edit) -> it.assign(edit.value()),
                        it -> it.value())
                .with(OVERWRITES, FOR_EACH_USER);
        operationBased(
                        "OpMaxRegister",
                        OpMaxRegister.<Integer>type(),
                        (it, edit) -> it.assign(edit.number),
                        it -> wordOf(it.value()))
                .with(OVERWRITES, FOR_EACH_USER);
        operationBased(
                        "OpMinRegister",
                        OpMinRegister.<Integer>type(),
                        (it, edit) -> it.assign(-edit.number),
                        it -> wordOf(it.value()))
                .with(OVERWRITES, FOR_EACH_USER);
        operationBased(
                        "OpLastWriterWinsMap",
                        OpLastWriterWinsMap.type(),
                        (it, edit) -> it.put(edit.author, edit.value()),
                        it -> it.value().toString())
                .with(ANY_VALUE, OVERWRITES);
        operationBased(
                        "OpCausalLog",
                        OpCausalLog.type(),
                        (it, edit) -> it.append(edit.value()),
                        it -> it.value().toString())
                .with(ANY_VALUE);
        operationBased(
                "OpText",
                OpText.type(),
                (it, edit) -> it.insert(edit.position(it.length()), edit.letter()),
                it -> it.value());
        operationBased(
                        "OpSequence",
                        OpSequence.type(),
                        (it, edit) -> it.add(edit.position(it.size()), edit.value()),
                        it -> it.value().toString())
                .with(ANY_VALUE);
        operationBased(
                        "MovableTree",
                        MovableTree.type(),
                        (it, edit) -> edit.number % 3 == 0
                                ? it.addTop(edit.id(), edit.position(it.tops().size()), edit.value())
                                : it.addTop(edit.id(), edit.value()),
                        it -> it.value().toString())
                .moving((it, edit) -> it.update(tree -> tree.moveToTop(edit.id(), 0)))
                .removing((it, edit) -> it.update(tree -> tree.remove(edit.id())))
                .with(ANY_VALUE, KEEPS_REMOVED);
    }

    static void type(Text text, Edit edit) {
        text.insert(edit.position(text.length()), edit.letter());
    }

    static void type(RichText text, Edit edit) {
        text.insert(edit.position(text.length()), edit.letter());
    }

    static void erase(Text text, Edit edit) {
        atLetter(text.value(), edit, text::delete);
    }

    static void erase(RichText text, Edit edit) {
        atLetter(text.text(), edit, text::delete);
    }

    /** Calls an action with the range that the letter of an edit has in a text. */
    private static void atLetter(String text, Edit edit, BiConsumer<Integer, Integer> action) {
        int from = text.indexOf(edit.letter());
        action.accept(from, from + 1);
    }

    static void insert(EditableList<Object> list, Edit edit) {
        list.add(edit.position(list.size()), edit.value());
    }

    static void remove(EditableList<Object> list, Edit edit) {
        list.remove(list.snapshot().indexOf(edit.value()));
    }

    static void move(MovableList<Object> list, Edit edit) {
        list.move(list.snapshot().indexOf(edit.value()), 0);
    }

    private static String wordOf(Optional<Integer> number) {
        return number.map(it -> Edit.word(Math.abs(it))).orElse("");
    }

    private static List<String> wordsOf(Reservations.Book book) {
        return book.reservations().stream().map(it -> Edit.word(it.units())).toList();
    }
}
