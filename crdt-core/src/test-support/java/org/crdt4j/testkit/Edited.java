// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.document.Place;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.sequence.Editable;
import org.crdt4j.sequence.EditableList;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;

/**
 * A text or a list in one placement, for the laws of intent. The elements of a text are its characters, as strings.
 *
 * @param type the type in words
 * @param placement where the object lives
 */
record Edited(String type, Placement<? extends Editable> placement) {

    /** The key of the object, and the name of its component in a record. */
    static final String KEY = "content";

    static List<Edited> texts() {
        return everywhere(
                "text",
                Placement.alone(Text.type()),
                Placement.inMapOf(Text.type()),
                Placement.<Text>inDocument(Place::updateText));
    }

    static List<Edited> richTexts() {
        return everywhere(
                "rich text",
                Placement.alone(RichText.type()),
                Placement.inMapOf(RichText.type()),
                Placement.<RichText>inDocument(Place::updateRichText));
    }

    static List<Edited> lists() {
        return everywhere(
                "list",
                Placement.alone(Sequence.<String>type()),
                Placement.inMapOf(Sequence.<String>type()),
                Placement.<Sequence<String>>inDocument(Place::updateList));
    }

    static List<Edited> movableLists() {
        return everywhere(
                "movable list",
                Placement.alone(MovableList.<String>type()),
                Placement.inMapOf(MovableList.<String>type()),
                Placement.<MovableList<String>>inDocument(Place::updateMovableList));
    }

    private static <T extends Editable> List<Edited> everywhere(
            String type, Placement<T> alone, Placement<T> inMap, Placement<T> inDocument) {
        return List.of(new Edited(type, alone), new Edited(type, inMap), new Edited(type, inDocument));
    }

    void update(ReplicaObjects objects, Consumer<Editable> change) {
        placement.update(objects, KEY, change);
    }

    <R> R read(ReplicaObjects objects, Function<Editable, R> query) {
        List<R> result = new ArrayList<>();
        placement.read(objects, KEY, live -> result.add(query.apply(live)));
        return result.get(0);
    }

    List<String> elements(ReplicaObjects objects) {
        return read(objects, Edited::elementsOf);
    }

    static List<String> elementsOf(Editable live) {
        if (live instanceof EditableList<?>) {
            return IntStream.range(0, asList(live).size())
                    .mapToObj(asList(live)::get)
                    .toList();
        }
        String text = live instanceof RichText rich ? rich.text() : ((Text) live).value();
        return text.isEmpty() ? List.of() : Arrays.asList(text.split(""));
    }

    static void insert(Editable live, int index, List<String> elements) {
        if (live instanceof Text text) {
            text.insert(index, String.join("", elements));
        } else if (live instanceof RichText text) {
            text.insert(index, String.join("", elements));
        } else {
            asList(live).addAll(index, elements);
        }
    }

    static void remove(Editable live, int from, int to) {
        if (live instanceof Text text) {
            text.delete(from, to);
        } else if (live instanceof RichText text) {
            text.delete(from, to);
        } else if (live instanceof Sequence<?> list) {
            list.removeRange(from, to);
        } else {
            for (int left = to - from; left > 0; left--) {
                asList(live).remove(from);
            }
        }
    }

    @SuppressWarnings("unchecked")
    static EditableList<String> asList(Editable live) {
        return (EditableList<String>) live;
    }

    @SuppressWarnings("unchecked")
    static MovableList<String> asMovable(Editable live) {
        return (MovableList<String>) live;
    }

    @Override
    public String toString() {
        return type + " " + placement.name();
    }
}
