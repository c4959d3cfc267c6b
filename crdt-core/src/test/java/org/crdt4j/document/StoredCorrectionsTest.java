// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** What a write stores of a constructor's corrections undoes no concurrent edit, and erases nothing that its author has not seen. */
final class StoredCorrectionsTest extends TwoWriters {

    StoredCorrectionsTest() {
        super(new AtomicLong(1_000));
    }

    record RawUser(String name, String nick) {}

    record User(String name, String nick) {
        User {
            nick = nick.isBlank() ? name : nick;
        }
    }

    @Test
    void correctedRegister_readsBack_andLosesToAnEarlierConcurrentAssignment() {
        bothHave(new RawUser("Ann", ""));

        ann.write(new User("Ann", "Bo"));
        bob.write(new User("Anna", "Ann"));

        assertEquals(new User("Anna", "Ann"), bob.read(User.class));
        assertAgreeOn(new User("Anna", "Bo"));
    }

    record Member(String name, String alias) {
        Member {
            alias = alias.isBlank() ? name : alias;
        }
    }

    @Test
    void correctedRegisterWithTwoNames_losesToAConcurrentAssignmentOfItsCopy() {
        Codec codec = Codec.builder()
                .register(
                        Member.class,
                        100,
                        ClassHistory.start("name", "nick")
                                .renamed("nick", "alias")
                                .inDocuments())
                .build();
        long[] seconds = {1_000};
        Replica writer = Replica.builder("writer")
                .time(() -> Instant.ofEpochSecond(seconds[0]))
                .codec(codec)
                .open();
        Replica other = Replica.builder("other")
                .time(() -> Instant.ofEpochSecond(seconds[0]))
                .open();
        writer.document("user").write(new Member("Ann", "Annie"));
        writer.document("user").update(it -> it.at("alias").assign(""));
        writer.deltasSince(other.version()).forEach(other::receive);

        seconds[0]++;
        other.document("user").update(it -> it.at("alias").assign("Bo"));
        seconds[0]++;
        writer.document("user").write(new Member("Anna", "Ann"));
        assertEquals(new Member("Anna", "Ann"), writer.document("user").read(Member.class));
        other.deltasSince(writer.version()).forEach(writer::receive);

        assertEquals(new Member("Anna", "Bo"), writer.document("user").read(Member.class));
    }

    record Line(int id, String owner, int hours) {}

    record RawPlan(String lead, @MergeById("id") List<Line> lines) {}

    record Plan(String lead, @MergeById("id") List<Line> lines) {
        Plan {
            lines = lines.stream()
                    .map(line -> line.owner().isEmpty() ? new Line(line.id(), lead, line.hours()) : line)
                    .toList();
        }
    }

    @Test
    void withinAnItem_aCorrectionLoses_andTheEditBesideItWins() {
        bothHave(new RawPlan("Ann", List.of(new Line(1, "", 1))));

        ann.write(new Plan("Ann", List.of(new Line(1, "Cy", 2))));
        bob.write(new Plan("Bob", List.of(new Line(1, "Ann", 3))));

        assertEquals(new Plan("Bob", List.of(new Line(1, "Ann", 3))), bob.read(Plan.class));
        assertAgreeOn(new Plan("Bob", List.of(new Line(1, "Cy", 3))));
    }

    @MergeAs(Kind.DOCUMENT)
    record Pause(int start, int end) {}

    record RawPost(
            boolean tidy,
            Set<String> tags,
            @MergeAs(Kind.LIST) List<String> words,
            @MergeAs(Kind.TEXT) String text,
            Optional<Pause> pause) {}

    record Post(
            boolean tidy,
            Set<String> tags,
            @MergeAs(Kind.LIST) List<String> words,
            @MergeAs(Kind.TEXT) String text,
            Optional<Pause> pause) {
        Post {
            if (tidy) {
                tags = tags.stream().map(StoredCorrectionsTest::lower).collect(Collectors.toUnmodifiableSet());
                words = words.stream()
                        .map(StoredCorrectionsTest::lower)
                        .sorted()
                        .toList();
                text = lower(text);
                pause = Optional.empty();
            }
        }
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    @Test
    void unchangedElementsItemsLettersAndRecords_areNotWrittenAgain() {
        bothHave(new RawPost(true, Set.of("A", "B"), List.of("C", "B", "A"), "ONE TWO", Optional.of(new Pause(1, 2))));
        Post shown = bob.read(Post.class);

        ann.write(new RawPost(true, Set.of("A"), List.of("B"), "ONE", Optional.of(new Pause(1, 5))));
        bob.write(new Post(false, shown.tags(), shown.words(), shown.text(), shown.pause()));

        assertAgreeOn(new RawPost(false, Set.of("A"), List.of("B"), "ONE", Optional.of(new Pause(1, 5))));
    }

    record Names(Set<String> names, @MergeByKey Map<String, String> cities) {
        Names {
            Set<String> set = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
            set.addAll(names);
            names = Collections.unmodifiableSet(set);
            Map<String, String> map = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            map.putAll(cities);
            cities = map;
        }
    }

    record RawNames(Set<String> names, @MergeByKey Map<String, String> cities) {}

    @Test
    void comparator_hidesNeitherANewSpelling_norASecondOneFromARemoval() {
        bothHave(new Names(Set.of("ann"), Map.of("ann", "Cork")));
        ann.write(new Names(Set.of("Ann"), Map.of("Ann", "Vigo")));
        assertAgreeOn(new RawNames(Set.of("Ann"), Map.of("Ann", "Vigo")));

        bothHave(new RawNames(Set.of("Bob", "bob", "Cy"), Map.of("Bob", "Cork", "bob", "Vigo")));
        ann.write(new Names(Set.of("Cy"), Map.of()));
        assertAgreeOn(new RawNames(Set.of("Cy"), Map.of()));
    }

    record Words(@MergeAs(Kind.LIST) List<String> words) {}

    record LastFour(@MergeAs(Kind.LIST) List<String> words) {
        LastFour {
            words = List.copyOf(words.subList(Math.max(0, words.size() - 4), words.size()));
        }
    }

    private static List<String> words(String all) {
        return List.of(all.split(" ", -1));
    }

    @Test
    void constructorThatKeepsTheEnd_showsTheLastOfEqualItems() {
        bothHave(new Words(words("c a c a b w")));

        ann.write(new LastFour(words("w c a b")));

        assertAgreeOn(new Words(words("c a w c a b")));
    }

    record LastTwoNumbered(@MergeAs(Kind.LIST) List<String> words) {
        LastTwoNumbered {
            List<String> last = words.subList(Math.max(0, words.size() - 2), words.size());
            words = IntStream.range(0, last.size())
                    .mapToObj(index -> index + last.get(index).substring(1))
                    .toList();
        }
    }

    @Test
    void removalOfAnItemWhoseSourceIsNotKnown_isRefused() {
        bothHave(new Words(words("7a 7b 7c")));

        assertThrows(IllegalStateException.class, () -> ann.write(new LastTwoNumbered(words("0b"))));

        assertAgreeOn(new Words(words("7a 7b 7c")));
    }

    record Note(@MergeAs(Kind.TEXT) String text) {}

    record PublicNote(@MergeAs(Kind.TEXT) String text) {
        PublicNote {
            text = text.replaceAll("<[^>]*>", "").replaceAll(" +", " ");
        }
    }

    @Test
    void textWithAHiddenMiddle_isNeverReplaced() {
        bothHave(new Note("one <secret> two"));
        ann.write(new PublicNote("one two three"));
        assertAgreeOn(new Note("one <secret> two three"));

        String message = assertThrows(IllegalStateException.class, () -> ann.write(new PublicNote("onetwo three")))
                .getMessage();
        assertTrue(message.contains("PublicNote.text of the document 'shared'"), message);
        assertAgreeOn(new Note("one <secret> two three"));
    }

    @Test
    void textThatHidesOnlyWhiteSpace_takesEachEdit() {
        bothHave(new Note("one  two"));

        ann.write(new PublicNote("onetwo"));

        assertAgreeOn(new Note("onetwo"));
    }

    record SortedCopy(@MergeAs(Kind.LIST) List<String> words) {
        SortedCopy {
            words = new ArrayList<>(words);
            Collections.sort(words);
        }
    }

    @Test
    void changeInsideAnUpdate_isSortedByTheNextRead() {
        bothHave(new SortedCopy(words("b")));

        ann.updateOrCreate(SortedCopy.class, it -> {
            it.words().add("a");
            return it;
        });

        assertAgreeOn(new SortedCopy(words("a b")));
    }
}
