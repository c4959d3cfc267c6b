// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.List;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.junit.jupiter.api.Test;

/** The laws find each kind of fault in a model, and show a small example of it. */
final class RecordLawsTest {

    private static LawViolation violationOf(RecordLaws laws) {
        return assertThrows(LawViolation.class, laws::check);
    }

    private static void holdOnSomeCases(RecordLaws laws) {
        for (int seed = 0; seed < 40; seed++) {
            laws.check(seed);
        }
    }

    record Notes(String title, Set<Integer> tags, List<String> lines) {}

    @Test
    void listWithoutAnAnnotation_losesAnEdit() {
        LawViolation violation = violationOf(RecordLaws.of(Notes.class));

        assertEquals("KeepsBothEdits", violation.law());
        assertTrue(violation.toString().contains("both replicas have {title=, tags=[], lines=["), violation::toString);
        assertTrue(violation.toString().contains("at replica 2, lines "), violation::toString);
        assertEquals(
                violation.getMessage(), violationOf(RecordLaws.of(Notes.class)).getMessage());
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

        assertEquals("ReadsAsWritten", violation.law());
        assertTrue(!violation.toString().contains("at replica"), violation::toString);
    }

    @Test
    void classThatTheCodecLacks_isReported() {
        assertEquals("NoSurprises", violationOf(RecordLaws.of(WholeSpan.class)).law());
    }

    record Contact(String mail, URI page) {
        Contact {
            if (!mail.endsWith(".org")) {
                throw new IllegalArgumentException("no address");
            }
        }
    }

    @Test
    void restrictedValues_areAskedFor_andUsed() {
        RecordLaws laws = RecordLaws.of(Contact.class);
        assertTrue(assertThrows(IllegalArgumentException.class, laws::check)
                .toString()
                .contains("java.net.URI"));
        RecordLaws withPages = laws.values(URI.class, random -> URI.create("page" + random.nextInt(3)));
        assertTrue(assertThrows(IllegalArgumentException.class, withPages::check)
                .toString()
                .contains("refuses random values"));
        assertThrows(IllegalArgumentException.class, () -> laws.values(Contact.class, "phone", random -> ""));

        holdOnSomeCases(withPages.values(Contact.class, "mail", random -> random.nextInt(5) + "@example.org"));
    }
}
