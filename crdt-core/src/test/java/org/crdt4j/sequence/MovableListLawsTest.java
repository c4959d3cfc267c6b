// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ListChange;
import org.crdt4j.testkit.Event;
import org.crdt4j.testkit.History;
import org.crdt4j.testkit.Laws;
import org.crdt4j.testkit.Specification;
import org.crdt4j.testkit.Subject;
import org.junit.jupiter.api.Test;

/**
 * The laws of {@link MovableList}: an item is there as long as a write of it is that no other write or removal had seen; its value is the one set last in
 * these, and its place the one that it was moved to last. {@link PositionTest} holds the places to their order.
 */
@Tag("laws")
@org.junit.jupiter.api.Tag("laws")
public final class MovableListLawsTest {

    /** What is done to a list. */
    public enum Kind {
        ADD,
        SET,
        MOVE,
        REMOVE,
        CLEAR
    }

    /** What is done to the item at an index, or at the end of a shorter list. */
    public record Op(Kind kind, int index, int to, String value) {

        public static final Op CLEAR = new Op(Kind.CLEAR, 0, 0, "");
    }

    public static Subject<MovableList<String>, Causal<DotMap<String, DotFun<Item<String>>>>, ListChange<String>, Op>
            subject() {
        return Subject.of(
                        MovableList.<String>type(),
                        (random, list) -> draw(random),
                        MovableListLawsTest::apply,
                        new Model())
                .reporting(SequenceLawsTest::reported);
    }

    public static Op draw(RandomGenerator random) {
        Kind kind = List.of(Kind.ADD, Kind.ADD, Kind.ADD, Kind.SET, Kind.SET, Kind.MOVE, Kind.MOVE, Kind.REMOVE)
                .get(random.nextInt(8));
        return new Op(
                random.nextInt(40) == 0 ? Kind.CLEAR : kind,
                random.nextInt(5),
                random.nextInt(5),
                "v" + random.nextInt(99));
    }

    public static Causal<DotMap<String, DotFun<Item<String>>>> apply(MovableList<String> list, Op op) {
        int last = list.size() - 1;
        if (last < 0 || op.kind == Kind.ADD) {
            return op.kind == Kind.ADD ? list.add(Math.min(op.index, last + 1), op.value) : list.clear();
        }
        return switch (op.kind) {
            case SET -> list.set(Math.min(op.index, last), op.value);
            case MOVE -> list.move(Math.min(op.index, last), Math.min(op.to, last));
            case REMOVE -> list.remove(Math.min(op.index, last));
            default -> list.clear();
        };
    }

    public static List<String> values(History<Op> history) {
        return new Model().valueOf(history);
    }

    /** An item as it is somewhere, or as a write leaves it. */
    private record Shown(Event<Op> item, String value, HybridTimestamp set, Position place, HybridTimestamp moved) {

        private Shown and(Shown later) {
            boolean isSet = later.set.compareTo(set) >= 0;
            boolean isMoved = later.moved.compareTo(moved) >= 0;
            return new Shown(
                    item,
                    isSet ? later.value : value,
                    isSet ? later.set : set,
                    isMoved ? later.place : place,
                    isMoved ? later.moved : moved);
        }
    }

    /** What an event does: the writes that it ends, and what it leaves, if it is no removal. */
    private record Effect(Set<Event<Op>> ended, Shown left) {}

    private static final class Model implements Specification<Op> {

        private final Map<Event<Op>, Effect> effects = new HashMap<>();

        @Override
        public List<String> valueOf(History<Op> history) {
            return shown(writes(history)).stream().map(Shown::value).toList();
        }

        /* those that no other visible event has ended, by the item, in the order of their names */
        private Map<Event<Op>, List<Event<Op>>> writes(History<Op> history) {
            List<Event<Op>> left = new ArrayList<>(history.events());
            Set<Event<Op>> ended = new HashSet<>();
            left.forEach(event -> ended.addAll(effect(event, history).ended));
            left.removeIf(event -> effects.get(event).left == null || ended.contains(event));
            left.sort(Comparator.comparing(event -> event.dots().get(0)));
            Map<Event<Op>, List<Event<Op>>> writes = new HashMap<>();
            left.forEach(event -> writes.computeIfAbsent(effects.get(event).left.item, key -> new ArrayList<>())
                    .add(event));
            return writes;
        }

        private List<Shown> shown(Map<Event<Op>, List<Event<Op>>> writes) {
            return writes.values().stream()
                    .map(some -> some.stream()
                            .map(event -> effects.get(event).left)
                            .reduce(Shown::and)
                            .orElseThrow())
                    .sorted(Comparator.comparing(Shown::place))
                    .toList();
        }

        private Effect effect(Event<Op> event, History<Op> history) {
            Effect known = effects.get(event);
            if (known == null) {
                History<Op> past = history.past(event);
                known = effect(event, writes(past), past);
                effects.put(event, known);
            }
            return known;
        }

        private Effect effect(Event<Op> event, Map<Event<Op>, List<Event<Op>>> writes, History<Op> past) {
            Op op = event.operation();
            List<Shown> seen = shown(writes);
            int index = Math.min(op.index, seen.size() - 1);
            int to = Math.min(op.to, seen.size() - 1);
            if (op.kind == Kind.ADD) {
                Position place = placeAt(Math.min(op.index, seen.size()), seen, event, past);
                return new Effect(Set.of(), new Shown(event, op.value, event.time(), place, event.time()));
            } else if (seen.isEmpty() || op.kind == Kind.CLEAR) {
                Set<Event<Op>> all = new HashSet<>();
                writes.values().forEach(all::addAll);
                return new Effect(all, null);
            } else if (op.kind == Kind.MOVE && index == to) {
                return new Effect(Set.of(), null);
            }
            Shown old = seen.get(index);
            Set<Event<Op>> ended = Set.copyOf(writes.get(old.item));
            return switch (op.kind) {
                case SET -> new Effect(ended, new Shown(old.item, op.value, event.time(), old.place, old.moved));
                case MOVE -> {
                    Position place = placeAt(index < to ? to + 1 : to, seen, event, past);
                    yield new Effect(ended, new Shown(old.item, old.value, old.set, place, event.time()));
                }
                default -> new Effect(ended, null);
            };
        }

        private static Position placeAt(int index, List<Shown> seen, Event<Op> event, History<Op> past) {
            Dot dot = event.dots().get(0);
            long previous = past.events().stream()
                    .flatMap(earlier -> earlier.dots().stream())
                    .filter(earlier -> earlier.replica().equals(dot.replica()))
                    .mapToLong(Dot::counter)
                    .max()
                    .orElse(0);
            return Position.between(
                    index == 0 ? null : seen.get(index - 1).place,
                    index == seen.size() ? null : seen.get(index).place,
                    dot,
                    previous);
        }
    }

    @Property
    void laws(@ForAll long seed) {
        Laws.of(subject()).check(seed);
    }

    @Test
    void laws_whereAnItemIsAtTheEdgeOfARow() {
        Laws.of(subject()).check(-8456573288047269889L);
    }
}
