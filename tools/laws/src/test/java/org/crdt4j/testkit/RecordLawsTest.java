// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.net.URI;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.BitSet;
import java.util.Currency;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The laws find each kind of fault in a model, and show a small example of it. */
@Tag("thresholds")
final class RecordLawsTest {

    private static LawViolation violationOf(RecordLaws laws) {
        return assertThrows(LawViolation.class, laws::check);
    }

    private static void holdOnSomeCases(RecordLaws laws) {
        for (int seed = 0; seed < Scale.of(10, 40); seed++) {
            laws.check(seed);
        }
    }

    @MergeAs(Kind.DOCUMENT)
    record Cover(int width, int height) {}

    record Slot<T>(T content) {}

    record Notes(String title, Set<Integer> tags, Slot<Cover> slot) {}

    @Test
    void listWithoutAnAnnotation_isRefused() {
        record Undeclared(List<String> lines) {}

        String message = violationOf(RecordLaws.of(Undeclared.class)).getMessage();

        assertTrue(message.contains("Undeclared.lines does not declare"), message);
    }

    @Test
    void registeredRecordAsATypeArgument_mergesAsItsClassDeclares() {
        holdOnSomeCases(RecordLaws.of(Notes.class)
                .codec(Codec.builder().register(Cover.class, 100).build()));
    }

    record Span(int id, int from, int to) {
        Span {
            if (from > to) {
                throw new IllegalArgumentException("it ends before it begins");
            }
        }
    }

    record Spans(@MergeById("id") List<Span> all) {}

    record WholeSpan(
            @MergeAs(Kind.REGISTER) Span span,
            @MergeAs(Kind.REGISTER) List<String> lines) {}

    @Test
    @Tag("slow")
    void constructorThatComparesTwoComponents_refusesAMerge_unlessTheRecordIsOneRegister() {
        for (Class<?> type : List.of(Span.class, Spans.class)) {
            LawViolation violation = violationOf(RecordLaws.of(type));
            assertEquals("AcceptsMerges", violation.law());
            assertTrue(violation.toString().contains("it ends before it begins"), violation::toString);
        }
        holdOnSomeCases(RecordLaws.of(WholeSpan.class)
                .codec(Codec.builder().register(Span.class, 100).build()));
    }

    record Prefixed(String name) {
        Prefixed {
            name = "Dr " + name;
        }
    }

    @Test
    void constructorThatChangesItsArgumentAgain_isFoundWithoutAnEdit() {
        LawViolation violation = violationOf(RecordLaws.of(Prefixed.class));

        assertEquals("NoSurprises", violation.law());
        assertTrue(violation.toString().contains("static factory method"), violation::toString);
        assertTrue(!violation.toString().contains("at replica"), violation::toString);
    }

    @Test
    void classThatTheCodecLacks_isReported() {
        assertEquals("NoSurprises", violationOf(RecordLaws.of(WholeSpan.class)).law());
    }

    sealed interface Formula {}

    record Yes() implements Formula {}

    record No() implements Formula {}

    record Choice(Formula test, Formula then, Formula otherwise) implements Formula {}

    enum Unset implements Formula {
        LATER
    }

    record Sheet(
            Formula total,
            Optional<Formula> check,
            Set<Formula> known,
            @MergeByKey Map<String, Formula> cells) {}

    record Negated(Formula formula) {
        Negated {
            formula = formula instanceof Yes ? new No() : new Yes();
        }
    }

    @Test
    void sealedTypes_needNoValues_andTheirCasesAreToldApart() {
        holdOnSomeCases(RecordLaws.of(Sheet.class));
        String refusal = violationOf(RecordLaws.of(Negated.class)).toString();
        assertTrue(refusal.contains("changes formula"), refusal);
    }

    interface Route {}

    static final class Stop implements Route {
        int minutes;
        Optional<Route> next = Optional.empty();
    }

    @MergeAs(Kind.DOCUMENT)
    record Times(
            OffsetTime time,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            ZoneId zone,
            ZoneOffset shift,
            Period period,
            Year year,
            YearMonth month,
            MonthDay day) {}

    @SuppressWarnings("ArrayRecordComponent")
    record Known(
            Times times,
            URI page,
            Locale locale,
            Currency currency,
            BitSet bits,
            OptionalInt count,
            OptionalLong size,
            OptionalDouble ratio,
            int[] numbers,
            String[][] table,
            Map.Entry<String, Set<Integer>> entry,
            @MergeAs(Kind.REGISTER) Deque<String> steps,
            Route route) {}

    @Test
    void classesThatTheCodecKnows_needNoValues() {
        holdOnSomeCases(RecordLaws.of(Known.class)
                .codec(Codec.builder().register(Stop.class, 100).build()));
    }

    record Contact(String mail, File page) {
        Contact {
            if (!mail.endsWith(".org")) {
                throw new IllegalArgumentException("no address");
            }
        }
    }

    @Test
    void restrictedValues_areAskedFor_andUsed() {
        RecordLaws laws = RecordLaws.of(Contact.class)
                .codec(Codec.builder()
                        .<File, String>register(File.class, 100, File::getPath, File::new)
                        .build());
        assertTrue(assertThrows(IllegalArgumentException.class, laws::check)
                .toString()
                .contains("java.io.File"));
        RecordLaws withPages = laws.values(File.class, random -> new File("page" + random.nextInt(3)));
        assertTrue(assertThrows(IllegalArgumentException.class, withPages::check)
                .toString()
                .contains("refuses random values"));
        assertThrows(IllegalArgumentException.class, () -> laws.values(Contact.class, "phone", random -> ""));

        holdOnSomeCases(withPages.values(Contact.class, "mail", random -> random.nextInt(5) + "@example.org"));
    }
}
