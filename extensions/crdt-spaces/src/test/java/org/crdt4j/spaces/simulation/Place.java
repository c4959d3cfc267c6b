// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.replica.ReplicaObjects;

/**
 * An object, or a part of one, to which users write. It belongs to one story, and knows the edits that it has got.
 *
 * @param <T> the handle or type through which it is changed
 */
final class Place<T> {

    enum Trait {
        /** It takes values of any size and class. */
        ANY_VALUE,
        /** It takes strings of any size. */
        ANY_STRING,
        /** A write replaces the earlier one of the same user. */
        OVERWRITES,
        /** Each user has an instance of their own, so that no value is lost to a concurrent one. */
        FOR_EACH_USER,
        /** Each edit has an instance of its own, which shows only whether it was written. */
        FOR_EACH_EDIT,
        /** It shows the sum of the amounts of its edits. */
        COUNTS,
        /** It is a list with ids. */
        ITEMS,
        /** Its items are nodes of a tree: a title is the name of a node, and a remark is a child. */
        NODES,
        /** Its moves are marks, each of which ends before the next character. */
        MARKS,
        /** A change builds on all earlier ones, as in a log or an operation-based object. */
        CHAINED,
        /** It cannot drop content, so it keeps removed values and each variant of its initial content. */
        KEEPS_ALL,
        /** Its state has the values that were removed, as tombstones, names of fields or in a log. */
        KEEPS_REMOVED,
        /** Its operations are stored and sent as they were made. */
        OPERATIONS,
        /** It cannot have initial content. */
        NO_DEFAULTS,
        /** The rule {@code readOnly} refuses each write. */
        PROTECTED
    }

    /** The way from a space to the instances of a place, each of which has a key. */
    interface Site<T> {
        String object(String key);

        void update(ReplicaObjects objects, String key, Consumer<T> change);

        Object read(ReplicaObjects objects, String key, Function<T, Object> query);
    }

    final String name;
    final List<Edit> edits = new ArrayList<>();
    /** The changes that have written, removed or moved something here. */
    final List<Change> changes = new ArrayList<>();

    private final Site<T> site;
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    private final BiConsumer<T, Edit> write;
    private final Function<T, Object> query;
    private BiConsumer<T, Edit> remove;
    private BiConsumer<T, Edit> move;
    private Consumer<T> clear;
    private BiFunction<T, Edit, Object> hidden = (it, edit) -> "";

    Place(String name, Site<T> site, BiConsumer<T, Edit> write, Function<T, Object> query) {
        this.name = name;
        this.site = site;
        this.write = write;
        this.query = query;
    }

    Place<T> with(Trait... more) {
        Collections.addAll(traits, more);
        return this;
    }

    Place<T> removing(BiConsumer<T, Edit> how) {
        remove = how;
        return this;
    }

    /** Sets a change of a value that writes no new one, such as a move or a mark. */
    Place<T> moving(BiConsumer<T, Edit> how) {
        move = how;
        return this;
    }

    Place<T> clearing(Consumer<T> how) {
        clear = how;
        return this;
    }

    /** Sets how to read the component of an edit even if its item is gone. */
    Place<T> hiding(BiFunction<T, Edit, Object> how) {
        hidden = how;
        return this;
    }

    /** Returns the edits that the objects store in items which may have expired, and which their values therefore need not show. */
    Stream<Edit> inExpiredItems(ReplicaObjects objects) {
        return edits.stream()
                .filter(edit -> edit.item != edit && edit.item.mayHaveExpired)
                .filter(edit -> Edit.numbersIn(site.read(objects, key(edit), it -> hidden.apply(it, edit)))
                        .contains(edit.number));
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    boolean canRemove() {
        return remove != null;
    }

    boolean canMove() {
        return move != null;
    }

    boolean canClear() {
        return clear != null;
    }

    private String key(Edit edit) {
        if (is(Trait.FOR_EACH_EDIT)) {
            return String.valueOf(edit.number);
        }
        return is(Trait.FOR_EACH_USER) ? edit.author : "all";
    }

    /** Returns the name of the object that has an edit. */
    String object(Edit edit) {
        return site.object(key(edit));
    }

    /** Returns what the names of all its objects begin with. */
    String prefix() {
        return site.object("");
    }

    void write(ReplicaObjects objects, Edit edit) {
        site.update(objects, key(edit), it -> write.accept(it, edit));
    }

    void remove(ReplicaObjects objects, Edit edit) {
        site.update(objects, key(edit), it -> remove.accept(it, edit));
    }

    void move(ReplicaObjects objects, Edit edit) {
        site.update(objects, key(edit), it -> move.accept(it, edit));
    }

    void clear(ReplicaObjects objects, Edit any) {
        site.update(objects, key(any), clear);
    }

    /** Returns the number of each edit as often as the objects have it. An amount that no edits add up to gives -1. */
    List<Integer> read(ReplicaObjects objects) {
        List<Integer> numbers = new ArrayList<>();
        Stream.concat(Stream.of("all"), edits.stream().map(this::key))
                .distinct()
                .forEach(key -> {
                    Object value = site.read(objects, key, query);
                    if (is(Trait.FOR_EACH_EDIT)) {
                        numbers.addAll(Boolean.TRUE.equals(value) ? List.of(Integer.valueOf(key)) : List.of());
                    } else if (is(Trait.COUNTS)) {
                        addAmounts(value instanceof Number sum ? sum.longValue() : 0, numbers);
                    } else {
                        numbers.addAll(Edit.numbersIn(value));
                    }
                });
        return numbers;
    }

    private void addAmounts(long sum, List<Integer> numbers) {
        if (sum < 0 || sum >> (Edit.FIRST_BIT + 2 * edits.size()) > 3) {
            numbers.add(-1);
            return;
        }
        for (int index = 0; index <= edits.size(); index++) {
            int times = (int) (sum >> (Edit.FIRST_BIT + 2 * index)) & 3;
            numbers.addAll(Collections.nCopies(times, index == 0 ? Edit.DEFAULT : edits.get(index - 1).number));
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
