// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.codec.Codec;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.junit.jupiter.api.Test;

/** An edit takes effect although a constructor shows other values than the stored ones, and it leaves what its author has not seen. */
final class CorrectedValuesTest extends TwoWriters {

    record Raw(@MergeAs(Kind.LIST) List<String> words) {}

    record Sorted(@MergeAs(Kind.LIST) List<String> words) {
        Sorted {
            words = words.stream()
                    .map(word -> word.toLowerCase(Locale.ROOT))
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    record FirstTwo(@MergeAs(Kind.LIST) List<String> words) {
        FirstTwo {
            words = words.stream()
                    .map(word -> word.toLowerCase(Locale.ROOT))
                    .limit(2)
                    .toList();
        }
    }

    record LastTwo(@MergeAs(Kind.LIST) List<String> words) {
        LastTwo {
            words = List.copyOf(words.subList(Math.max(0, words.size() - 2), words.size()));
        }
    }

    record Numbered(@MergeAs(Kind.LIST) List<String> words) {
        Numbered {
            List<String> given = words;
            words = IntStream.range(0, given.size())
                    .mapToObj(index -> index + given.get(index).substring(1))
                    .toList();
        }
    }

    record AtLeastTwo(@MergeAs(Kind.LIST) List<String> words) {
        AtLeastTwo {
            if (words.size() < 2) {
                throw new IllegalArgumentException("too few");
            }
            words = words.stream().map(word -> word.toLowerCase(Locale.ROOT)).toList();
        }
    }

    private static Raw raw(String... words) {
        return new Raw(List.of(words));
    }

    @Test
    void removal_takesEachStoredFormOfTheItem_andRewritesNoOther() {
        bothHave(raw("Tom", "sam", "Ann", "Sam"));

        ann.write(new Sorted(List.of("ann", "tom")));

        assertAgreeOn(raw("Tom", "Ann"));
    }

    @Test
    void twoReplicasThatEditACorrectedList_doubleNoItem() {
        bothHave(raw("Tom", "Ann", "Sam"));

        ann.write(new Sorted(List.of("ann", "sam", "tom", "uma")));
        bob.write(new Sorted(List.of("bea", "sam", "tom")));
        exchange();

        assertEquals(
                List.of("Sam", "Tom", "bea", "uma"),
                ann.read(Raw.class).words().stream().sorted().toList());
    }

    @Test
    void formThatWasOpenMeanwhile_removesItsItem_andLeavesTheNewOne() {
        bothHave(raw("Tom", "Ann"));
        Sorted shown = ann.read(Sorted.class);
        bob.write(raw("Tom", "Ann", "Bea"));
        exchange();

        ann.write(shown, new Sorted(List.of("ann", "vic")));

        assertAgreeOn(new Sorted(List.of("ann", "bea", "vic")));
    }

    @Test
    void itemsThatAConstructorCutsOff_stay_alsoIfTheyEqualTheRemovedOne() {
        bothHave(raw("Waltz", "tango", "waltz"));

        ann.write(new FirstTwo(List.of("tango")));

        assertAgreeOn(raw("tango", "waltz"));
    }

    @Test
    void newItem_isShownAtTheEndThatTheConstructorKeeps() {
        bothHave(raw("a", "b", "c"));

        ann.write(new LastTwo(List.of("x", "c")));

        assertAgreeOn(raw("a", "x", "c"));
    }

    @Test
    void itemsThatDependOnTheirNeighbours_areFoundByTheirOrder() {
        bothHave(raw("7a", "7b", "7c"));
        ann.write(new Numbered(List.of("0a", "1c")));
        assertAgreeOn(new Numbered(List.of("0a", "1c")));

        bothHave(raw("A", "B", "C"));
        ann.write(new AtLeastTwo(List.of("a", "c")));
        assertAgreeOn(raw("A", "C"));
    }

    @Test
    void olderForms_addAndRemoveTheirOwnItems_andNoOthers() {
        for (long seed : Scale.seeds(300)) {
            Random random = new Random(seed);
            Supplier<String> word = () -> String.valueOf("abcdefABCDEF".charAt(random.nextInt(12)));
            ReplicatedDocument list = dublin.document("list/" + seed);
            list.write(new Raw(Stream.generate(word).limit(5).toList()));
            Sorted shown = list.read(Sorted.class);
            List<String> meanwhile = new ArrayList<>(list.read(Raw.class).words());
            meanwhile.remove(random.nextInt(5));
            meanwhile.add(random.nextInt(5), word.get());
            list.write(new Raw(meanwhile));
            String removed = shown.words().get(random.nextInt(shown.words().size()));
            Function<List<String>, Sorted> edit = words -> new Sorted(
                    Stream.concat(words.stream().filter(any -> !any.equalsIgnoreCase(removed)), Stream.of("g"))
                            .toList());

            list.write(shown, edit.apply(shown.words()));

            meanwhile.removeIf(removed::equalsIgnoreCase);
            List<String> stored = new ArrayList<>(list.read(Raw.class).words());
            assertTrue(stored.remove("g"), "seed " + seed);
            assertEquals(meanwhile, stored, "seed " + seed);
        }
    }

    record Tags(Set<String> tags, @MergeByKey Map<String, String> notes) {}

    record LowerTags(Set<String> tags, @MergeByKey Map<String, String> notes) {
        LowerTags {
            tags = tags.stream()
                    .filter(tag -> !tag.startsWith("."))
                    .map(tag -> tag.toLowerCase(Locale.ROOT))
                    .collect(Collectors.toUnmodifiableSet());
            notes = notes.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            note -> note.getKey().toLowerCase(Locale.ROOT),
                            note -> note.getValue().strip()));
        }
    }

    @Test
    void elementsAndKeys_areChangedWhereTheyAreStored_alsoByAnOlderForm() {
        bothHave(new Tags(Set.of("Red", "RED", "Blue", ".draft"), Map.of("Tea", " hot ", "Milk", " cold ")));
        LowerTags shown = ann.read(LowerTags.class);
        bob.update(it -> {
            it.at("tags").add("Green");
            it.at("notes", "Salt").assign("some");
        });
        exchange();

        ann.write(shown, new LowerTags(Set.of("blue"), Map.of("tea", "iced")));

        assertAgreeOn(new Tags(Set.of("Blue", "Green", ".draft"), Map.of("Tea", "iced", "Salt", "some")));
    }

    record Note(@MergeAs(Kind.TEXT) String text) {}

    record QuietNote(@MergeAs(Kind.TEXT) String text) {
        QuietNote {
            text = text.substring(0, Math.min(13, text.length())).toLowerCase(Locale.ROOT);
        }
    }

    @Test
    void text_isEditedBesideItsCorrectedLetters_andKeepsItsHiddenEnd() {
        bothHave(new Note("FIX THE ROOF. And the door."));

        ann.write(new QuietNote("fix roof."));

        assertAgreeOn(new Note("FIX ROOF. And the door."));
    }

    record Shift(String note, int start, int end) {
        Shift {
            end = Math.max(start, end);
        }
    }

    private void bothShowACorrectedEnd() {
        bothHave(new Shift("", 6, 18));
        ann.write(new Shift("", 14, 18));
        bob.write(new Shift("", 6, 10));
        assertAgreeOn(new Shift("", 14, 14));
    }

    @Test
    void correctedRegister_isStoredIfTheEditNeedsIt() {
        bothShowACorrectedEnd();

        ann.write(new Shift("", 8, 14));

        assertAgreeOn(new Shift("", 8, 14));
    }

    @Test
    void correctedRegister_isNotStoredBesideAnotherEdit_norOverAChangeThatHasArrived() {
        bothShowACorrectedEnd();
        Shift shown = bob.read(Shift.class);

        ann.write(new Shift("", 14, 20));
        bob.write(new Shift("late", 14, 14));
        assertAgreeOn(new Shift("late", 14, 20));

        bob.write(shown, new Shift("", 8, 14));
        assertAgreeOn(new Shift("late", 8, 20));
    }

    record Seat(int number, String guest) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Seat seat && seat.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    record Hall(Set<Seat> seats) {}

    @Test
    void elementThatStillEqualsItsEarlierState_isStored() {
        Codec codec = Codec.builder().register(Seat.class, 100).build();
        Replica writer = Replica.builder("writer").codec(codec).open();
        Replica reader = Replica.builder("reader").codec(codec).open();
        writer.onPush(reader::receive);
        writer.document("hall").write(new Hall(Set.of(new Seat(1, "Ann"))));

        writer.document("hall").write(new Hall(Set.of(new Seat(1, "Bob"))));

        for (Replica replica : List.of(writer, reader)) {
            assertEquals(
                    List.of("Bob"),
                    replica.document("hall").read(Hall.class).seats().stream()
                            .map(Seat::guest)
                            .toList());
        }
    }

    record Photos(@MergeAs(Kind.LIST) List<byte[]> photos) {}

    record BySize(@MergeAs(Kind.LIST) List<byte[]> photos) {
        BySize {
            photos = photos.stream()
                    .sorted(Comparator.comparing(photo -> photo.length))
                    .toList();
        }
    }

    @Test
    void itemThatIsChangedInPlace_replacesItsSource() {
        bothHave(new Photos(List.of(new byte[2], new byte[1])));

        ann.updateOrCreate(BySize.class, it -> {
            it.photos().getFirst()[0] = 7;
            return it;
        });
        BySize shown = ann.read(BySize.class);
        shown.photos().getLast()[0] = 9;
        ann.write(shown, shown);
        exchange();

        assertEquals(
                List.of("[7]", "[9, 0]"),
                bob.read(BySize.class).photos().stream().map(Arrays::toString).toList());
    }
}
