// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.document.Document;
import org.crdt4j.document.Place;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;

/** Random changes of objects of many types, by their handles. */
public final class RandomEdits {

    private RandomEdits() {}

    /** Returns the values of all objects. */
    public static Map<String, Object> values(Replica replica) {
        Map<String, Object> values = new TreeMap<>();
        replica.onChange("", values::putAll, change -> {}).close();
        return values;
    }

    /** Makes some changes, a part of them in transactions. */
    public static void make(Replica replica, Random random, int count) {
        for (int left = count; left > 0; left--) {
            if (random.nextInt(8) == 0) {
                replica.update(tx -> {
                    one(tx, random);
                    one(tx, random);
                });
            } else {
                one(replica, random);
            }
        }
    }

    /** Makes some changes, each by itself. */
    public static void makeSingly(ReplicaObjects objects, Random random, int count) {
        for (int left = count; left > 0; left--) {
            one(objects, random);
        }
    }

    private static void one(ReplicaObjects objects, Random random) {
        String key = "k" + random.nextInt(12);
        String word = "w" + random.nextInt(40);
        boolean adds = random.nextInt(3) > 0;
        List<Runnable> edits = List.of(
                () -> toggle(objects.set("set"), word, adds),
                () -> toggle(objects.removeWinsSet("removeWins"), word, adds),
                () -> toggle(objects.lastWriterWinsSet("lastWins"), word, adds),
                () -> objects.<String>register("register").assign(word),
                () -> objects.<String>multiValueRegister("values").assign(word),
                () -> objects.counter("counter").increment(random.nextInt(9) - 3),
                () -> objects.pnCounter("pn").increment(random.nextInt(9) - 3),
                () -> objects.object("flag", EnableWinsFlag.type()).update(flag -> {
                    var unused = adds ? flag.enable() : flag.disable();
                }),
                () -> objects.object("map", LastWriterWinsMap.<String, String>type())
                        .update(map -> {
                            var unused = adds ? map.put(key, word) : map.remove(key);
                        }),
                () -> objects.object("multi", MultiMap.<String, String>type()).update(map -> {
                    var unused = adds ? map.put(key, word) : map.removeAll(key);
                }),
                () -> objects.object("counts", CounterMap.<String>type()).update(map -> {
                    var unused = adds ? map.increment(key, random.nextInt(3)) : map.remove(key);
                }),
                () -> objects.object("text", Text.type()).update(text -> edit(text, random)),
                () -> objects.object("rich", RichText.type()).update(text -> edit(text, random)),
                () -> objects.object("list", Sequence.<String>type()).update(list -> edit(list, word, random)),
                () -> objects.object("items", MovableList.<String>type()).update(list -> edit(list, word, random)),
                () -> objects.object("document", Document.type()).update(document -> edit(document, word, random)),
                () -> objects.object("texts", ObservedRemoveMap.of(Text.type())).update(map -> {
                    var unused = adds ? map.update(key, text -> edit(text, random)) : map.remove(key);
                }),
                () -> {
                    if (random.nextInt(10) == 0) {
                        objects.object("text", Text.type()).delete();
                        objects.counter("counter").reset();
                    }
                });
        edits.get(random.nextInt(edits.size())).run();
    }

    private static void toggle(ReplicatedSet<String> set, String element, boolean adds) {
        if (adds) {
            set.add(element);
        } else {
            set.remove(element);
        }
    }

    private static void edit(Text text, Random random) {
        int at = random.nextInt(text.length() + 1);
        int end = Math.min(text.length(), at + random.nextInt(3));
        text.replace(at, end, "abcdefg".substring(random.nextInt(8)));
    }

    private static void edit(RichText text, Random random) {
        int at = random.nextInt(text.length() + 1);
        int end = Math.min(text.length(), at + random.nextInt(6));
        switch (random.nextInt(7)) {
            case 0 -> text.mark(at, end, "bold", true);
            case 1 -> text.markExactly(at, end, "link", "to " + random.nextInt(3));
            case 2 -> text.unmark(at, end, random.nextBoolean() ? "bold" : "link");
            case 3 -> text.delete(at, end);
            default -> text.insert(at, "hijklmn".substring(random.nextInt(7)));
        }
    }

    private static void edit(Sequence<String> list, String word, Random random) {
        if (list.size() > 0 && random.nextInt(3) == 0) {
            list.remove(random.nextInt(list.size()));
        } else {
            list.add(random.nextInt(list.size() + 1), word);
        }
    }

    private static void edit(MovableList<String> list, String word, Random random) {
        switch (list.size() == 0 ? 3 : random.nextInt(5)) {
            case 0 -> list.remove(random.nextInt(list.size()));
            case 1 -> list.move(random.nextInt(list.size()), random.nextInt(list.size()));
            case 2 -> list.set(random.nextInt(list.size()), word);
            default -> list.add(random.nextInt(list.size() + 1), word);
        }
    }

    private static void edit(Document document, String word, Random random) {
        String name = "f" + random.nextInt(2);
        Place place = random.nextBoolean() ? document.at(name) : document.at("f" + random.nextInt(2), name);
        switch (random.nextInt(12)) {
            case 0 -> place.assign(word);
            case 1 -> place.assignMultiValue(word);
            case 2 -> place.increment(random.nextInt(5));
            case 3 -> place.add(word);
            case 4 -> place.enable();
            case 5 -> place.disable();
            case 6 -> place.updateText(text -> edit(text, random));
            case 7, 8 -> place.updateRichText(text -> edit(text, random));
            case 9 -> place.<String>updateList(list -> edit(list, word, random));
            case 10 -> place.<String>updateMovableList(list -> edit(list, word, random));
            default -> place.remove();
        }
    }
}
