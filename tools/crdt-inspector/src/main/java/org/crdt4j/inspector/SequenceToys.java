// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import static org.crdt4j.inspector.Toy.OBJECT;

import java.util.List;

/** The texts and lists of the playground. */
final class SequenceToys {

    private static final String PLACED = "index=value";
    private static final String INDEX = "index";

    private SequenceToys() {}

    static List<Toy> all() {
        return List.of(text(), list(), movableList());
    }

    private static Toy text() {
        return Toy.of("text", "Text", "Each character stays where it was typed, whatever others type or delete.")
                .verb(
                        "insert",
                        PLACED,
                        (replica, text) -> replica.text(OBJECT).insert(index(Toys.key(text)), Toys.value(text)))
                .verb(
                        "delete",
                        "from=to",
                        (replica, text) -> replica.text(OBJECT).delete(index(Toys.key(text)), index(Toys.value(text))))
                .shows(
                        replica -> replica.text(OBJECT).isEmpty()
                                ? Toys.NOTHING
                                : replica.text(OBJECT).toString(),
                        "a insert 0=red door",
                        "link cut",
                        "a insert 3=dish",
                        "b insert 8=s",
                        "link heal");
    }

    private static Toy list() {
        return Toy.of("list", "List", "Each element stays between its neighbours; concurrent inserts are all kept.")
                .verb(
                        "add",
                        Toys.ELEMENT,
                        (replica, text) -> replica.list(OBJECT).add(text))
                .verb(
                        "insert",
                        PLACED,
                        (replica, text) -> replica.list(OBJECT).add(index(Toys.key(text)), Toys.value(text)))
                .verb("remove", INDEX, (replica, text) -> replica.list(OBJECT).remove(index(text)))
                .shows(
                        replica -> replica.list(OBJECT).snapshot().toString(),
                        "a add sand",
                        "a add paint",
                        "link cut",
                        "a insert 1=fill",
                        "b insert 1=dry",
                        "link heal");
    }

    private static Toy movableList() {
        return Toy.of(
                        "movable-list",
                        "List with moves",
                        "Moving and setting an item are independent: both take effect, and two moves do not duplicate"
                                + " it.")
                .verb(
                        "add",
                        Toys.ELEMENT,
                        (replica, text) -> replica.movableList(OBJECT).add(text))
                .verb(
                        "set",
                        PLACED,
                        (replica, text) -> replica.movableList(OBJECT).set(index(Toys.key(text)), Toys.value(text)))
                .verb(
                        "move",
                        "from=to",
                        (replica, text) ->
                                replica.movableList(OBJECT).move(index(Toys.key(text)), index(Toys.value(text))))
                .verb(
                        "remove",
                        INDEX,
                        (replica, text) -> replica.movableList(OBJECT).remove(index(text)))
                .shows(
                        replica -> replica.movableList(OBJECT).snapshot().toString(),
                        "a add sand",
                        "a add paint",
                        "a add sell",
                        "link cut",
                        "a move 0=2",
                        "b set 0=fill",
                        "link heal");
    }

    private static int index(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("not an index: " + text, e);
        }
    }
}
