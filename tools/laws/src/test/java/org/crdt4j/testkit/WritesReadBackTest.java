// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MapKind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.house.Scale;
import org.crdt4j.testkit.WriteHistory.Way;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A write reads back as it was written, or throws, whatever a constructor corrects. The component {@code rules} never changes, and its bits
 * choose the corrections, so each of its values stands for another class.
 */
final class WritesReadBackTest {

    private static final List<String> WORDS = List.of("a", "A", "b", "B", "c", "Red door", "red door", " x ", "");

    enum Rule {
        LOWER_CASE,
        NO_BLANKS,
        DISTINCT,
        SORTED,
        FIRST_THREE,
        ORDERED_ENDS,
        SWAPPED_ENDS,
        LEAD_IS_MEMBER,
        OWNER_IS_MEMBER,
        CLOSED_CLEARS,
        NUMBERED,
        STRIPPED,
        REFUSES_SEVEN,
        REFUSES_CLOSED_AND_URGENT;

        @SuppressWarnings("EnumOrdinal") // the bits of a set of rules never leave the test
        boolean in(int rules) {
            return (rules >> ordinal() & 1) == 1;
        }
    }

    private static String word(int rules, String word) {
        return Rule.LOWER_CASE.in(rules) ? word.toLowerCase(Locale.ROOT) : word;
    }

    private static List<String> words(int rules, Collection<String> given) {
        Stream<String> words = given.stream().map(word -> word(rules, word));
        words = Rule.NO_BLANKS.in(rules) ? words.filter(word -> !word.isEmpty()) : words;
        words = Rule.DISTINCT.in(rules) || given instanceof Set ? words.distinct() : words;
        words = Rule.SORTED.in(rules) || given instanceof Set ? words.sorted() : words;
        return (Rule.FIRST_THREE.in(rules) && given instanceof List ? words.limit(3) : words).toList();
    }

    @MergeAs(Kind.DOCUMENT)
    record Span(int start, int end) {
        Span {
            end = Math.max(start, end);
        }
    }

    record Entry(int id, int position, boolean done, Set<String> tags) {}

    record Lists(
            int rules,
            @MergeAs(Kind.LIST) List<String> log,
            @MergeAs(Kind.MOVABLE_LIST) List<String> order,
            @MergeAs(Kind.REGISTER) List<String> whole,
            @MergeAs(Kind.TEXT) String notes) {
        Lists {
            log = words(rules, log);
            order = words(rules, order);
            whole = words(rules, whole);
            notes = word(rules, Rule.STRIPPED.in(rules) ? notes.strip() : notes);
        }
    }

    record Registers(
            int rules,
            int low,
            int high,
            boolean closed,
            @MergeAs(Kind.FLAG) boolean urgent,
            @MergeAs(Kind.COUNTER) int count,
            Optional<String> lead,
            @Nullable String owner,
            Set<String> members,
            Span span,
            Optional<Span> pause,
            @Nullable LocalDate due,
            @Nullable BigDecimal budget) {
        Registers {
            if (Rule.REFUSES_SEVEN.in(rules) && count == 7) {
                throw new IllegalArgumentException("seven is not allowed");
            }
            if (Rule.REFUSES_CLOSED_AND_URGENT.in(rules) && closed && urgent) {
                throw new IllegalArgumentException("a closed one is not urgent");
            }
            int least = Rule.SWAPPED_ENDS.in(rules) ? Math.min(low, high) : low;
            high = Rule.ORDERED_ENDS.in(rules) || Rule.SWAPPED_ENDS.in(rules) ? Math.max(low, high) : high;
            low = least;
            count = Math.max(0, count);
            Stream<String> owners = Stream.ofNullable(Rule.OWNER_IS_MEMBER.in(rules) ? owner : null);
            members = Set.copyOf(
                    words(rules, Stream.concat(members.stream(), owners).collect(Collectors.toSet())));
            lead = Rule.LEAD_IS_MEMBER.in(rules) ? lead.filter(members::contains) : lead;
            urgent &= !(closed && Rule.CLOSED_CLEARS.in(rules));
            pause = closed && Rule.CLOSED_CLEARS.in(rules) ? Optional.empty() : pause;
            span = Rule.ORDERED_ENDS.in(rules) ? new Span(Math.max(low, span.start()), span.end()) : span;
        }
    }

    record Parts(
            int rules,
            boolean closed,
            @MergeById("id") List<Entry> entries,
            @MergeByKey Map<String, String> labels,
            @MergeByKey(MapKind.QUANTITIES) Map<String, Integer> cart,
            @MergeByKey Map<Integer, Span> shifts) {
        Parts {
            List<Entry> given = Rule.SORTED.in(rules)
                    ? entries.stream().sorted(Comparator.comparing(Entry::done)).toList()
                    : entries;
            boolean areDone = closed && Rule.CLOSED_CLEARS.in(rules);
            entries = IntStream.range(0, given.size())
                    .mapToObj(index -> new Entry(
                            given.get(index).id(),
                            Rule.NUMBERED.in(rules) ? index : given.get(index).position(),
                            areDone || given.get(index).done(),
                            Set.copyOf(words(rules, given.get(index).tags()))))
                    .toList();
            Map<String, String> byWord = new TreeMap<>();
            new TreeMap<>(labels).forEach((key, label) -> byWord.put(word(rules, key), word(rules, label)));
            labels = Map.copyOf(byWord);
            cart = Map.copyOf(cart.entrySet().stream()
                    .collect(Collectors.toMap(line -> word(rules, line.getKey()), Map.Entry::getValue, Integer::sum)));
        }
    }

    @Test
    @Tag("slow")
    @Tag("simulation")
    void eachWayOfWriting_readsBack_whateverTheConstructorCorrects() {
        Map<Way, Integer> compared = new EnumMap<>(Way.class);
        for (long seed : Scale.seeds(40, 1_000)) {
            for (Class<?> type : List.of(Lists.class, Registers.class, Parts.class)) {
                run(type, seed).compared.forEach((way, count) -> compared.merge(way, count, Integer::sum));
            }
        }

        assertEquals(Set.of(Way.CLASS, Way.FORM, Way.CONDITIONAL_FORM, Way.JSON, Way.PATH), compared.keySet());
    }

    private static WriteHistory<?> run(Class<?> type, long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        int rules = random.nextInt(1 << Rule.values().length);
        Map<List<?>, Function<Random, ? extends @Nullable Object>> supplied = Map.of(
                List.of(type, "rules"), _ -> rules,
                List.of(String.class), any -> WORDS.get(any.nextInt(WORDS.size())));
        WriteHistory<?> history = new WriteHistory<>(type, new Shapes(supplied).of(type), random);
        try {
            history.run(
                    Codec.builder().build()); // with a new codec, the library has never seen the class correct anything
        } catch (LawViolation broken) {
            List<Rule> chosen =
                    Stream.of(Rule.values()).filter(rule -> rule.in(rules)).toList();
            throw new AssertionError(
                    "seed " + seed + ", " + type.getSimpleName() + " " + chosen + ": " + broken.getMessage() + "\n"
                            + String.join("\n", history.transcript),
                    broken);
        }
        return history;
    }

    record Guests(int id, @MergeAs(Kind.LIST) List<String> names, Set<String> tags) {
        Guests {
            names = names.stream().map(String::strip).distinct().toList();
            tags = tags.stream().map(tag -> tag.toUpperCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
        }
    }

    @Test
    void recordLaws_acceptAConstructorThatCorrectsItsItems() {
        for (int seed = 0; seed < Scale.of(10, 200); seed++) {
            RecordLaws.of(Guests.class).check(seed);
        }
    }
}
