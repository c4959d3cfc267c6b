// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.testkit.CopyAction.Change;
import org.crdt4j.testkit.CopyAction.Verb;

/**
 * Knows which edits each copy has seen, and asks the specification of the type for its value. The specifications of sets and maps know only a
 * few names, so each element is judged by itself under one of those names. All copies share a clock, so later edits have later times.
 *
 * @param <O> the operations of the specification
 */
final class CopiesModel<O> {
    /** One change, before it is put into the terms of a type. */
    record Edit(Verb verb, String element, int number) {
        String text() {
            return "v" + number % 10;
        }

        <T> T byVerb(T put, T remove, T clear) {
            return switch (verb) {
                case PUT -> put;
                case REMOVE -> remove;
                case CLEAR -> clear;
            };
        }
    }

    /** Copies of an object in one of its two forms. */
    interface Copies<O> {
        void change(int copy, O operation);

        /** Performs any action but a change. {@code lacking} has the numbers of the changes that a merge brings. */
        void perform(CopyAction action, BitSet lacking);

        /** Returns the value of a copy, after it has checked the copy against the numbers of the changes that it has seen. */
        Object checkedValue(int copy, BitSet seen);
    }

    private record Made(Edit edit, BitSet past) {}

    private final Specification<O> specification;
    private final String knownName;
    private final Function<Edit, O> operations;
    private final List<Made> made = new ArrayList<>();
    private final Map<String, BitSet> editsByElement = new HashMap<>();
    private final BitSet clears = new BitSet();
    private final Map<BitSet, Object> specified = new HashMap<>();
    private final BitSet[] seen = new BitSet[CopyAction.COPIES];

    /** {@code knownName} is an element or key that the specification knows, or null for a counter or register. */
    CopiesModel(Specification<O> specification, String knownName, Function<Edit, O> operations) {
        this.specification = specification;
        this.knownName = knownName;
        this.operations = operations;
        Arrays.setAll(seen, copy -> new BitSet());
    }

    /** Plays a history and then merges all copies. After each action, every copy must have its specified value. */
    void play(List<CopyAction> history, Copies<O> copies) {
        List<CopyAction> actions = new ArrayList<>(history);
        for (int step = 1; step < 2 * seen.length - 1; step++) {
            actions.add(new CopyAction.Merge(step % seen.length, (step - 1) % seen.length, CopyAction.Route.OBJECT));
        }
        Object[] expected = new Object[seen.length];
        Arrays.fill(expected, valueOf(new BitSet()));
        for (CopyAction action : actions) {
            perform(action, copies);
            expected[action.copy()] = valueOf(seen[action.copy()]);
            for (int copy = 0; copy < seen.length; copy++) {
                assertEquals(
                        expected[copy], copies.checkedValue(copy, seen[copy]), "copy " + copy + " after " + action);
            }
        }
    }

    private void perform(CopyAction action, Copies<O> copies) {
        if (action instanceof Change change) {
            change(change, copies);
            return;
        }
        BitSet lacking = new BitSet();
        if (action instanceof CopyAction.Fork fork) {
            seen[fork.copy()] = (BitSet) seen[fork.from()].clone();
        } else if (action instanceof CopyAction.Merge merge) {
            lacking.or(seen[merge.from()]);
            lacking.andNot(seen[merge.copy()]);
            seen[merge.copy()].or(lacking);
        }
        copies.perform(action, lacking);
    }

    private void change(Change change, Copies<O> copies) {
        int count = knownName == null || change.verb() == Verb.CLEAR ? Math.min(1, change.count()) : change.count();
        for (int index = count - 1; index >= 0; index--) {
            Edit edit = new Edit(change.verb(), "e" + (change.first() + index) % CopyAction.ELEMENTS, change.value());
            O operation = operations.apply(edit);
            if (operation != null) { // null if the type has no such change
                copies.change(change.copy(), operation);
                BitSet edits = edit.verb == Verb.CLEAR
                        ? clears
                        : editsByElement.computeIfAbsent(edit.element, element -> new BitSet());
                edits.set(made.size());
                made.add(new Made(edit, (BitSet) seen[change.copy()].clone()));
                seen[change.copy()].set(made.size() - 1);
            }
        }
    }

    private Object valueOf(BitSet visible) {
        if (knownName == null) {
            return specify(visible);
        }
        Set<String> elements = new HashSet<>();
        Map<String, Object> entries = new HashMap<>();
        editsByElement.forEach((element, edits) -> {
            BitSet relevant = (BitSet) edits.clone();
            relevant.or(clears);
            relevant.and(visible);
            Object value = specified.computeIfAbsent(relevant, this::specify);
            if (value instanceof Map<?, ?> map && map.containsKey(knownName)) {
                entries.put(element, map.get(knownName));
            } else if (value instanceof Set<?> set && set.contains(knownName)) {
                elements.add(element);
            }
        });
        return specified.computeIfAbsent(new BitSet(), this::specify) instanceof Map ? entries : elements;
    }

    /* A copy always has the whole past of its edits. The values then do not depend on who made an edit, so each has its own author. */
    private Object specify(BitSet edits) {
        int[] numbers = edits.stream().toArray();
        List<Event<O>> events = new ArrayList<>();
        VisibleEvents all = VisibleEvents.nothing();
        for (int index = 0; index < numbers.length; index++) {
            Made one = made.get(numbers[index]);
            VisibleEvents past = VisibleEvents.nothing();
            for (int earlier = 0; earlier < index; earlier++) {
                if (one.past.get(numbers[earlier])) {
                    past.add(earlier);
                }
            }
            O operation = operations.apply(new Edit(one.edit.verb, knownName, one.edit.number));
            events.add(new Event<>(
                    index, ReplicaId.of(index), operation, List.of(), HybridTimestamp.of(index + 1, 0), past));
            all.add(index);
        }
        return specification.valueOf(new History<>(events, all));
    }
}
