// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.crdt4j.spaces.simulation.Place.Trait.ANY_STRING;
import static org.crdt4j.spaces.simulation.Place.Trait.ANY_VALUE;
import static org.crdt4j.spaces.simulation.Place.Trait.CHAINED;
import static org.crdt4j.spaces.simulation.Place.Trait.COUNTS;
import static org.crdt4j.spaces.simulation.Place.Trait.ITEMS;
import static org.crdt4j.spaces.simulation.Place.Trait.OVERWRITES;
import static org.crdt4j.spaces.simulation.Place.Trait.PROTECTED;

import java.util.List;
import java.util.SplittableRandom;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;

/** Makes random changes as a user would, and records what each of them writes, replaces and needs. */
final class Author {

    private final List<Place<?>> places;
    private final List<Edit.Sort> sorts;
    private final Ledger ledger;

    /** Creates an author who draws the sort of each value from a list. */
    Author(List<Place<?>> places, List<Edit.Sort> sorts, Ledger ledger) {
        this.places = places;
        this.sorts = sorts;
        this.ledger = ledger;
    }

    /** Makes one call, or a transaction of several. */
    void change(Change change, Space space, SplittableRandom random) {
        int calls = random.nextInt(3) > 0 ? 1 : 2 + random.nextInt(2);
        List<SplittableRandom> choices =
                random.splits(calls).map(SplittableRandom.class::cast).toList();
        if (calls == 1) {
            call(change, space, choices.get(0));
        } else {
            space.update(transaction -> choices.forEach(each -> call(change, transaction, each)));
        }
    }

    private void call(Change change, ReplicaObjects objects, SplittableRandom random) {
        Place<?> place = places.get(random.nextInt(places.size()));
        Edit.Sort sort = sorts.get(random.nextInt(sorts.size()));
        int kind = random.nextInt(20);
        int choice = random.nextInt(1 << 20);
        List<Edit> seen = seen(place, objects);
        /* A removal would also take what its author writes concurrently to such a place. */
        boolean onlyOwn = place.is(OVERWRITES) || place.canMove() || choice % 2 == 0;
        List<Edit> targets = seen.stream()
                .filter(edit -> !onlyOwn || edit.author.equals(change.author))
                .toList();
        Edit target =
                targets.isEmpty() ? null : targets.get(targets.size() - 1 - choice / 2 % Math.min(3, targets.size()));
        if (target != null && kind < 4 && place.canRemove()) {
            remove(change, objects, target);
        } else if (target != null && kind == 4 && place.canClear()) {
            place.clear(objects, target);
            seen.forEach(edit -> replace(change, edit, true));
            place.edits.stream()
                    .flatMap(edit -> edit.replacedBy.stream())
                    .filter(earlier -> earlier != change && earlier.author.equals(change.author))
                    .forEach(change.clearsAfter::add);
            record(change, target, "clears " + place);
        } else if (target != null && kind < 6 && place.canMove()) {
            place.move(objects, target);
            change.needs.add(target.item.change);
            if (place.is(Place.Trait.MARKS)) {
                followNextCharacter(change, objects, target);
            }
            record(change, target, "moves " + target.item);
        } else if (!place.is(COUNTS) || place.edits.size() < Edit.MOST_AMOUNTS) {
            Edit item = place.is(ITEMS) && target != null && kind < 15 ? target.item : null;
            write(change, objects, place, sort, item, choice);
        }
    }

    /* A mark that went ahead of the character before which it ends would later cover that character too. */
    private static void followNextCharacter(Change change, ReplicaObjects objects, Edit marked) {
        List<Integer> text = marked.place.read(objects);
        int next = text.indexOf(marked.number) + 1;
        marked.place.edits.stream()
                .filter(edit -> next < text.size() && edit.number == text.get(next))
                .filter(edit -> edit.author.equals(change.author))
                .forEach(edit -> change.follows.add(edit.change));
    }

    /** Returns the edits of a place that a replica shows, oldest first. */
    static List<Edit> seen(Place<?> place, ReplicaObjects objects) {
        List<Integer> numbers = place.read(objects);
        return place.edits.stream()
                .filter(edit -> numbers.contains(edit.number))
                .toList();
    }

    /** Writes a value, in a list with ids also to an existing item. A place that cannot take its sort gets a plain one. */
    void write(Change change, ReplicaObjects objects, Place<?> place, Edit.Sort wanted, Edit item, int choice) {
        List<String> components =
                place.is(Place.Trait.NODES) ? List.of("title", "remark") : List.of("title", "note", "remark");
        String component = item == null ? "title" : components.get(choice / 8 % components.size());
        boolean fits = switch (wanted) {
            case PLAIN, FORBIDDEN -> true;
            case TOO_LARGE -> place.is(ANY_VALUE) || (place.is(ANY_STRING) && !component.equals("remark"));
            case UNKNOWN_CLASS -> place.is(ANY_VALUE);
        };
        Edit.Sort sort = place.is(PROTECTED) ? Edit.Sort.FORBIDDEN : fits ? wanted : Edit.Sort.PLAIN;
        Edit edit = new Edit(ledger.nextNumber(), change.author, place, sort, choice);
        edit.change = change;
        edit.component = component;
        if (item != null) {
            edit.item = item;
            change.needs.add(item.change);
        }
        List<Edit> seen = seen(place, objects);
        place.edits.stream()
                .filter(old -> isSameRegister(old, edit))
                .forEach(old -> replace(change, old, seen.contains(old)));
        place.edits.add(edit);
        edit.index = place.edits.size();
        change.edits.add(edit);
        ledger.wrote(change.author, place.object(edit));
        record(change, edit, "writes " + edit);
        place.write(objects, edit);
    }

    /** Removes a value. In a list with ids, that removes its item. */
    void remove(Change change, ReplicaObjects objects, Edit target) {
        Place<?> place = target.place;
        List<Edit> seen = seen(place, objects);
        place.remove(objects, target);
        place.edits.stream()
                .filter(old -> old.item == target.item || isSameRegister(old, target))
                .forEach(old -> replace(change, old, seen.contains(old)));
        if (place.is(ITEMS)) {
            change.needs.add(target.item.change);
        }
        record(change, target, "removes " + target.item);
    }

    /*
     * Each user has registers of their own, except in the items of a list. This is a limit of the model: the ledger cannot see the times that
     * decide between concurrent writes. LosingWritesTest has such writes.
     */
    private static boolean isSameRegister(Edit one, Edit other) {
        return one.place.is(ITEMS)
                ? one.item == other.item && one.component.equals(other.component) && !one.component.equals("remark")
                : one.place.is(OVERWRITES) && one.author.equals(other.author);
    }

    private void replace(Change change, Edit old, boolean isSeen) {
        old.perhapsReplacedBy.add(change);
        change.replaces.add(old.change);
        ledger.wrote(change.author, old.place.object(old));
        if (isSeen) {
            old.replacedBy.add(change);
        }
    }

    private static void record(Change change, Edit edit, String what) {
        Place<?> place = edit.place;
        change.objects.add(place.object(edit));
        if (place.is(CHAINED) || place.is(Place.Trait.NODES)) {
            place.changes.stream()
                    .filter(earlier -> earlier.author.equals(change.author))
                    .forEach((place.is(CHAINED) ? change.needs : change.follows)::add);
        }
        place.changes.add(change);
        change.description.add(what);
    }
}
