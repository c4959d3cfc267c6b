// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedList;
import org.crdt4j.replica.ReplicatedMovableList;
import org.crdt4j.replica.ReplicatedRichText;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;

/** Texts and lists, alone, nested and in a record: what 0.2.0 added. */
public final class SequenceWorkload implements Workload {

    /** The movable list that {@link #inTurns} changes. */
    static final String IN_TURNS = "in turns";

    private static final String WORDS = String.join(" ", Subject.keys());

    /** A record with each kind of sequence. */
    public record Page(
            @MergeAs(Kind.TEXT) String title,
            @MergeAs(Kind.RICH_TEXT) String body,
            @MergeAs(Kind.LIST) List<String> steps,
            @MergeAs(Kind.MOVABLE_LIST) List<String> songs) {}

    @Override
    public List<Subject> subjects() {
        return List.of(
                text("text").encodedAs(Text.type()),
                richText("rich text").encodedAs(RichText.type()),
                list("list").encodedAs(Sequence.type()),
                movableList("movable list").encodedAs(MovableList.type()),
                inTurns(IN_TURNS).encodedAs(MovableList.type()),
                nestedTexts("nested texts").encodedAs(ObservedRemoveMap.of(Text.type())),
                nestedLists("nested lists").encodedAs(ObservedRemoveMap.of(MovableList.type())),
                page("page").encodedAs(Document.type()),
                operationBasedText("op text"));
    }

    private static Subject text(String name) {
        return Subject.of(
                        name,
                        objects -> objects.text(name).append(WORDS),
                        (objects, random) -> {
                            ReplicatedText text = objects.text(name);
                            text.update(live -> edit(live, random));
                            if (undoes(objects, random) && text.undo() && random.nextBoolean()) {
                                text.redo();
                            }
                        },
                        objects -> objects.text(name).toString())
                .mirroredBy(objects -> {
                    StringBuilder mirror = new StringBuilder();
                    objects.text(name).onChange(event -> event.change().applyTo(mirror));
                    return mirror;
                });
    }

    private static boolean undoes(ReplicaObjects objects, Random random) {
        return objects instanceof Replica && random.nextInt(5) == 0;
    }

    /** Half of the edits are at the ends, so that replicas often edit the same place. */
    private static int index(int size, Random random) {
        return random.nextBoolean() ? random.nextInt(size + 1) : size * random.nextInt(2);
    }

    private static void edit(Text text, Random random) {
        int start = index(text.length(), random);
        int end = Math.min(text.length(), start + random.nextInt(6));
        switch (random.nextInt(4)) {
            case 0 -> text.delete(start, end);
            case 1 -> text.replace(start, end, Subject.key(random));
            default -> text.insert(start, Subject.key(random));
        }
    }

    private static Subject richText(String name) {
        return Subject.of(
                name,
                objects -> {
                    objects.richText(name).append(WORDS);
                    for (int start = 0; start < 4 * Subject.SIZE; start += 4) {
                        objects.richText(name).mark(start, start + 6, "style " + start % 3, start % 5);
                    }
                },
                (objects, random) -> {
                    ReplicatedRichText text = objects.richText(name);
                    int start = index(text.length() - 1, random);
                    int end = Math.min(text.length(), start + 1 + random.nextInt(12));
                    String style = "style " + random.nextInt(3);
                    switch (random.nextInt(7)) {
                        case 0 -> text.delete(start, end);
                        case 1 -> text.replace(start, end, Subject.key(random));
                        case 2 -> text.mark(start, end, style, random.nextInt(5));
                        case 3 -> text.markExactly(start, end, style, random.nextInt(5));
                        case 4 -> text.unmark(start, end, style);
                        default -> text.insert(start, Subject.key(random));
                    }
                    if (undoes(objects, random)) {
                        text.undo();
                    }
                },
                objects -> objects.richText(name).passages());
    }

    private static Subject list(String name) {
        return Subject.of(
                        name,
                        objects -> objects.list(name).addAll(Subject.keys()),
                        (objects, random) -> {
                            ReplicatedList<String> list = objects.list(name);
                            switch (random.nextInt(4)) {
                                case 0 -> list.remove(index(list.size() - 1, random));
                                case 1 -> list.move(index(list.size() - 1, random), index(list.size() - 1, random));
                                default -> list.add(index(list.size(), random), Subject.key(random));
                            }
                        },
                        objects -> objects.list(name).snapshot())
                .mirroredBy(objects -> {
                    List<Object> mirror = new ArrayList<>();
                    objects.list(name).onChange(event -> event.change().applyTo(mirror));
                    return mirror;
                });
    }

    private static Subject movableList(String name) {
        return movable(name, objects -> objects.movableList(name).addAll(Subject.keys()), (objects, random) -> {
            ReplicatedMovableList<String> list = objects.movableList(name);
            list.update(live -> edit(live, random));
            if (undoes(objects, random)) {
                list.undo();
            }
        });
    }

    /** Grows at its ends and in the middle, where the positions of different writers meet. */
    private static Subject inTurns(String name) {
        return movable(name, objects -> {}, (objects, random) -> {
            ReplicatedMovableList<String> list = objects.movableList(name);
            int size = list.size();
            int index = List.of(0, size / 2, size, size).get(random.nextInt(4));
            String item = "item " + size;
            list.add(index, item);
            if (!list.get(index).equals(item)) {
                throw new AssertionError(item + " is not at " + index + " in " + list.snapshot());
            }
        });
    }

    private static Subject movable(
            String name, Consumer<ReplicaObjects> fill, BiConsumer<ReplicaObjects, Random> change) {
        return Subject.of(
                        name, fill, change, objects -> objects.movableList(name).snapshot())
                .mirroredBy(objects -> {
                    List<Object> mirror = new ArrayList<>();
                    objects.movableList(name).onChange(event -> event.change().applyTo(mirror));
                    return mirror;
                });
    }

    private static void edit(MovableList<String> list, Random random) {
        int last = list.size() - 1;
        switch (last < 0 ? 4 : random.nextInt(6)) {
            case 0 -> list.remove(index(last, random));
            case 1 -> list.set(index(last, random), Subject.key(random));
            case 2, 3 -> list.move(index(last, random), index(last, random));
            case 4 -> list.add(index(list.size(), random), Subject.key(random));
            default -> list.addAll(index(list.size(), random), List.of(Subject.key(random), Subject.key(random)));
        }
    }

    private static Subject nestedTexts(String name) {
        return Subject.of(
                        name,
                        objects -> objects.mapOf(name, Text.type()).update("large", text -> text.append(WORDS)),
                        (objects, random) -> {
                            var texts = objects.mapOf(name, Text.type());
                            switch (random.nextInt(8)) {
                                case 0 -> texts.remove("small");
                                case 1, 2 -> texts.update("small", text -> edit(text, random));
                                default -> texts.update("large", text -> edit(text, random));
                            }
                        },
                        objects -> objects.mapOf(name, Text.type()).snapshot())
                .mirroredBy(objects -> {
                    Map<Object, StringBuilder> mirror = new HashMap<>();
                    objects.mapOf(name, Text.type()).onChange(event -> {
                        Stream.of(event.change().added(), event.change().updated())
                                .forEach(keys -> keys.forEach((key, inner) -> {
                                    StringBuilder text = mirror.computeIfAbsent(key, same -> new StringBuilder());
                                    inner.ifPresent(change -> change.applyTo(text));
                                }));
                        mirror.keySet().removeAll(event.change().removed().keySet());
                    });
                    return mirror;
                });
    }

    private static Subject nestedLists(String name) {
        var type = MovableList.<String>type();
        return Subject.of(
                name,
                objects -> objects.mapOf(name, type).update("large", list -> list.addAll(0, Subject.keys())),
                (objects, random) -> {
                    switch (random.nextInt(8)) {
                        case 0 -> objects.mapOf(name, type).remove("small");
                        case 1, 2 -> objects.mapOf(name, type).update("small", list -> edit(list, random));
                        default -> objects.mapOf(name, type).update("large", list -> edit(list, random));
                    }
                },
                objects -> objects.mapOf(name, type).snapshot());
    }

    private static Subject page(String name) {
        return Subject.of(
                name,
                objects -> objects.document(name).write(new Page(WORDS, WORDS, Subject.keys(), Subject.keys())),
                (objects, random) -> AnyRelease.updateOrCreate(
                        objects.document(name), Page.class, page -> switch (random.nextInt(4)) {
                            case 0 -> new Page(edited(page.title(), random), page.body(), page.steps(), page.songs());
                            case 1 -> new Page(page.title(), edited(page.body(), random), page.steps(), page.songs());
                            case 2 -> new Page(page.title(), page.body(), edited(page.steps(), random), page.songs());
                            default -> new Page(page.title(), page.body(), page.steps(), edited(page.songs(), random));
                        }),
                objects -> objects.document(name).read(Page.class));
    }

    private static String edited(String text, Random random) {
        int start = index(text.length(), random);
        return new StringBuilder(text)
                .replace(start, start + random.nextInt(4), Subject.key(random))
                .toString();
    }

    private static List<String> edited(List<String> list, Random random) {
        List<String> edited = new ArrayList<>(list);
        String removed = edited.remove(index(list.size() - 1, random));
        edited.add(index(edited.size(), random), random.nextBoolean() ? removed : Subject.key(random));
        return edited;
    }

    private static Subject operationBasedText(String name) {
        return Subject.of(
                name,
                objects -> objects.operations(name, OpText.type()).update(text -> text.append(WORDS)),
                (objects, random) -> objects.operations(name, OpText.type()).update(text -> {
                    int start = index(text.length() - 1, random);
                    return random.nextBoolean()
                            ? text.insert(start, Subject.key(random))
                            : text.delete(start, start + 1);
                }),
                objects -> objects.operations(name, OpText.type()).value());
    }
}
