// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An old and a new version of a record write one document, and lose nothing. */
class RecordVersionsTest extends TwoWriters {

    enum OldStep {
        PAID,
        SENT
    }

    enum NewStep {
        PAID,
        CHECKED,
        SENT
    }

    /** One element type in each kind of collection. */
    private interface Collections<E> {
        List<List<E>> lists();

        List<Set<E>> sets();

        Map<E, String> map();
    }

    record Narrow(
            @MergeAs(Kind.REGISTER) List<Integer> whole,
            @MergeAs(Kind.LIST) List<Integer> list,
            @MergeAs(Kind.MOVABLE_LIST) List<Integer> movable,
            @MergeAs(Kind.REGISTER) Set<Integer> wholeSet,
            Set<Integer> set,
            @MergeByKey Map<Integer, String> map)
            implements Collections<Integer> {
        @Override
        public List<List<Integer>> lists() {
            return List.of(whole, list, movable);
        }

        @Override
        public List<Set<Integer>> sets() {
            return List.of(wholeSet, set);
        }
    }

    record Wide(
            @MergeAs(Kind.REGISTER) List<Long> whole,
            @MergeAs(Kind.LIST) List<Long> list,
            @MergeAs(Kind.MOVABLE_LIST) List<Long> movable,
            @MergeAs(Kind.REGISTER) Set<Long> wholeSet,
            Set<Long> set,
            @MergeByKey Map<Long, String> map)
            implements Collections<Long> {
        @Override
        public List<List<Long>> lists() {
            return List.of(whole, list, movable);
        }

        @Override
        public List<Set<Long>> sets() {
            return List.of(wholeSet, set);
        }
    }

    record Few(
            @MergeAs(Kind.REGISTER) List<OldStep> whole,
            @MergeAs(Kind.LIST) List<OldStep> list,
            @MergeAs(Kind.MOVABLE_LIST) List<OldStep> movable,
            @MergeAs(Kind.REGISTER) Set<OldStep> wholeSet,
            Set<OldStep> set,
            @MergeByKey Map<OldStep, String> map)
            implements Collections<OldStep> {
        @Override
        public List<List<OldStep>> lists() {
            return List.of(whole, list, movable);
        }

        @Override
        public List<Set<OldStep>> sets() {
            return List.of(wholeSet, set);
        }
    }

    record Many(
            @MergeAs(Kind.REGISTER) List<NewStep> whole,
            @MergeAs(Kind.LIST) List<NewStep> list,
            @MergeAs(Kind.MOVABLE_LIST) List<NewStep> movable,
            @MergeAs(Kind.REGISTER) Set<NewStep> wholeSet,
            Set<NewStep> set,
            @MergeByKey Map<NewStep, String> map)
            implements Collections<NewStep> {
        @Override
        public List<List<NewStep>> lists() {
            return List.of(whole, list, movable);
        }

        @Override
        public List<Set<NewStep>> sets() {
            return List.of(wholeSet, set);
        }
    }

    private interface Maker<E, R> {
        R of(List<E> whole, List<E> list, List<E> movable, Set<E> wholeSet, Set<E> set, Map<E, String> map);
    }

    private record Version<E, R extends Record & Collections<E>>(
            Class<R> type, Maker<E, R> maker, int elements, IntFunction<E> element) {

        /* inserts, removes or moves one item in each collection */
        R changed(R record, SplittableRandom random) {
            List<List<E>> lists = new ArrayList<>();
            for (List<E> old : record.lists()) {
                List<E> list = new ArrayList<>(old);
                int what = list.isEmpty() ? 0 : random.nextInt(4);
                E item = what < 2 ? draw(random) : list.remove(random.nextInt(list.size()));
                if (what < 3) {
                    list.add(random.nextInt(list.size() + 1), item);
                }
                lists.add(list);
            }
            List<Set<E>> sets = new ArrayList<>();
            for (Set<E> old : record.sets()) {
                Set<E> set = new HashSet<>(old);
                E item = draw(random);
                if (!set.remove(item)) {
                    set.add(item);
                }
                sets.add(set);
            }
            Map<E, String> map = new HashMap<>(record.map());
            map.compute(draw(random), (key, old) -> random.nextBoolean() ? null : "value " + random.nextInt(3));
            return maker.of(lists.get(0), lists.get(1), lists.get(2), sets.get(0), sets.get(1), map);
        }

        private E draw(SplittableRandom random) {
            return element.apply(random.nextInt(elements));
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, Scale.of(10));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void versionsWithOtherIntegerTypes_readWhatTheOtherWrote(long seed) {
        writeInTurns(
                new SplittableRandom(seed),
                new Version<>(Narrow.class, Narrow::new, 4, number -> number),
                new Version<>(Wide.class, Wide::new, 4, number -> (long) number));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void versionWithFewerConstants_readsTheRest_andKeepsWhatItCannotSee(long seed) {
        writeInTurns(
                new SplittableRandom(seed),
                new Version<>(Few.class, Few::new, 2, number -> OldStep.values()[number]),
                new Version<>(Many.class, Many::new, 3, number -> NewStep.values()[number]));
    }

    private <A, O extends Record & Collections<A>, B, N extends Record & Collections<B>> void writeInTurns(
            SplittableRandom random, Version<A, O> older, Version<B, N> newer) {
        Predicate<String> isNew = "CHECKED"::equals;
        for (int turn = 0; turn < 20; turn++) {
            N whole = newer.changed(bob.read(newer.type), random);
            bob.write(whole);
            assertAgreeOn(whole);
            assertEquals(texts(whole, isNew.negate()), texts(ann.read(older.type), any -> true));

            O known = older.changed(ann.read(older.type), random);
            ann.write(known);
            assertAgreeOn(known);
            assertEquals(texts(known, any -> true), texts(bob.read(newer.type), isNew.negate()));
            assertEquals(texts(whole, isNew), texts(bob.read(newer.type), isNew));
        }
    }

    private static List<Object> texts(Collections<?> record, Predicate<String> wanted) {
        List<Object> all = new ArrayList<>();
        record.lists()
                .forEach(list -> all.add(
                        list.stream().map(String::valueOf).filter(wanted).toList()));
        record.sets()
                .forEach(set ->
                        all.add(set.stream().map(String::valueOf).filter(wanted).collect(Collectors.toSet())));
        Map<String, String> map = new HashMap<>();
        record.map().forEach((key, value) -> map.put(key.toString(), value));
        map.keySet().removeIf(wanted.negate());
        all.add(map);
        return all;
    }

    record OldSteps(@MergeAs(Kind.REGISTER) List<OldStep> steps) {}

    record NewSteps(@MergeAs(Kind.REGISTER) List<NewStep> steps) {}

    @Test
    void unknownConstantInARegister_staysBehindItsPredecessor() {
        bothHave(new NewSteps(List.of(NewStep.PAID, NewStep.CHECKED)));
        bob.write(new OldSteps(List.of(OldStep.SENT, OldStep.PAID, OldStep.SENT)));

        assertAgreeOn(new NewSteps(List.of(NewStep.SENT, NewStep.PAID, NewStep.CHECKED, NewStep.SENT)));
    }

    record Ints(Set<Integer> members) {}

    record Longs(Set<Long> members) {}

    @Test
    void elementThatBothVersionsAdded_isRemovedInBothForms() {
        ann.write(new Ints(Set.of(1, 2)));
        bob.write(new Longs(Set.of(1L)));
        exchange();
        bob.write(new Longs(Set.of(2L)));

        assertAgreeOn(new Ints(Set.of(2)));
    }

    record NarrowMap(@MergeAs(Kind.REGISTER) Map<Integer, List<Integer>> map) {}

    record WideMap(@MergeAs(Kind.REGISTER) Map<Long, List<Long>> map) {}

    @Test
    void mapInARegister_isReadWithTheDeclaredIntegers() {
        bothHave(new NarrowMap(Map.of(1, List.of(10), 2, List.of(20))));

        bob.updateOrCreate(WideMap.class, it -> new WideMap(Map.of(2L, it.map().getOrDefault(2L, List.of()))));

        assertAgreeOn(new WideMap(Map.of(2L, List.of(20L))));
        assertAgreeOn(new NarrowMap(Map.of(2, List.of(20))));
    }

    record Ticket(
            @MergeAs(Kind.MULTI_VALUE) Set<String> status,
            @OrElse("") String title) {}

    @Test
    void conflictInOneField_leavesTheOthersWritable() {
        ann.write(new Ticket(Set.of("open"), ""));
        bob.write(new Ticket(Set.of("closed"), ""));
        exchange();
        Set<String> both = Set.of("open", "closed");

        ann.updateOrCreate(Ticket.class, it -> new Ticket(it.status(), "one"));
        ann.write(new Ticket(both, "one"), new Ticket(both, "two"));
        ann.write(new Ticket(both, "three"));

        assertAgreeOn(new Ticket(both, "three"));
    }
}
