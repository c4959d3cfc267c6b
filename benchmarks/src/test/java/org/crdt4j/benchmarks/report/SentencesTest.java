// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.benchmarks.report.PerformancePage.Cell;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sentences of the pages that are computed from the stored results. */
class SentencesTest {

    private static final double[] FIRST = {10, 2, 60, 900, 100, 25, 400, 900, 200, 20, 1_700, 900};

    /* The times are in the order of the README's cells: ours, plain Java, Pekko and Automerge in each row. */
    private static SuiteResult readme(String commit, double... times) {
        JsonArray entries = new JsonArray();
        for (int index = 0; index < times.length; index++) {
            Cell cell = Headline.cells().get(index);
            entries.add(Results.time(cell.measure(), cell.size(), cell.contender(), Math.round(times[index])));
        }
        return SuiteResult.of(run(Run.METHOD, "readme", commit, entries));
    }

    private static Run run(int method, String part, String commit, JsonArray entries) {
        return new Run(
                Section.Kind.PAGE,
                "full",
                method,
                part,
                commit,
                "2026-01-02",
                "a box",
                "25",
                List.of(),
                new Results(entries));
    }

    private static Run timed(int method, String part, Measure measure, int warmUps) {
        String entries = """
            [{"benchmark": "a.%s", "vmName": "VM", "vmVersion": "25", "warmupIterations": %d, "warmupTime": "1000 ms",
              "primaryMetric": {"scoreUnit": "ns/op", "rawData": [[1]]}}]
            """.formatted(measure.key(), warmUps);
        return run(method, part, "aaa", JsonParser.parseString(entries).getAsJsonArray());
    }

    @Test
    void headline_hasTheRangeOfAllWholeRuns_inWholeNumbers() {
        Results first = readme("aaa", FIRST).results();
        Results second = readme("bbb", 10, 4, 26, 900, 100, 25, 400, 900, 200, 16, 1_000, 900)
                .results();
        Results part = readme("aaa", 10, 2, 990).results();
        assertEquals(
                "When it changes a state-based counter, set or map, crdt4j is about four to nine times as fast as Pekko"
                        + " Distributed Data, and takes about four to ten times as long as plain Java, which replicates"
                        + " nothing.",
                Headline.sentence(List.of(first, part)));
        String ofBoth = Headline.sentence(List.of(first, second));
        assertTrue(ofBoth.matches(".* about three to nine times as fast .* about 3 to 13 times as long .*"), ofBoth);
        assertTrue(Headline.sentence(List.of(part)).endsWith("is not measured."));
    }

    @Test
    void range_neverRoundsALossUpToADraw() {
        assertEquals("about 0.6 to 3", Rounded.about(0.6, 3.2));
        assertEquals("about five", Rounded.about(4.6, 5.4));
        assertEquals("about 12 to 130", Rounded.about(12.4, 127));
    }

    @ParameterizedTest
    @CsvSource({
        "10000, is about four times as fast, met",
        "25000, is about 1.6 times as fast, missed",
        "45000, is about as fast, missed",
        "120000, takes about three times as long, missed"
    })
    void recipes_areComparedWithRedis_whoeverWins(long allow, String words, String verdict) {
        JsonArray entries = new JsonArray();
        Map.of(Measure.RECIPE_ALLOW, allow, Measure.RECIPE_ONLINE, 5_000L, Measure.RECIPE_REVOKED, 1_000L)
                .forEach((measure, ours) -> {
                    entries.add(Results.time(measure, 0, "OURS", ours));
                    entries.add(Results.time(measure, 0, "REDIS", 40_000));
                });
        entries.add(Results.time(Measure.RECIPE_AFTER_ENDS, 0, "OURS", allow));
        entries.add(Results.time(Measure.RECIPE_BETWEEN_ENDS, 0, "OURS", 20_000));
        Results results = new Results(entries);

        String sentence = BesideRedis.sentence(results);
        assertTrue(sentence.matches(".* about 8 to 40 times as fast .* rate limit " + words + "\\."), sentence);
        assertEquals(
                List.of("missed", verdict, verdict),
                BesideRedis.aims(results).stream()
                        .map(line -> line.substring(0, line.indexOf(':')))
                        .toList());
    }

    @Test
    void recipes_withoutFigures_sayThatTheyAreNotMeasured() {
        Results none = readme("aaa", FIRST).results();
        assertTrue(BesideRedis.sentence(none).endsWith("is not measured."));
        assertEquals(List.of(), BesideRedis.aims(none));
    }

    @Test
    void loss_namesEachLibraryWithALowerFigure_andNothingElse() {
        JsonArray entries = new JsonArray();
        Map.of("OURS", 360, "HAZELCAST", 330, "PEKKO", 690, "CASES", 26, "KOFRE", 359)
                .forEach((contender, time) -> entries.add(Results.time(Measure.REQUEST_P999, 5, contender, time)));
        entries.add(Results.time(Measure.REQUEST_P999, 6, "OURS", 900));
        assertEquals(
                "A. Hazelcast has a lower p99.9: 330 ns, where ours is 360 ns.",
                new PerformancePage("A.{{loss REQUEST_P999 5: p99.9}}{{loss REQUEST_P999 6: other}}")
                        .render(SuiteResult.of(run(Run.METHOD, "requests", "aaa", entries))));
    }

    @Test
    void agreement_namesTheMedianAndTheLargestDifference_andTheRatiosOfTheSecondRun() {
        SuiteResult second = readme("aaa", 15, 3, 99, 1_350, 150, 36, 600, 1_350, 300, 30, 2_500, 1_350);
        String sentence = Headline.agreement(readme("aaa", FIRST), Optional.of(second));

        assertTrue(sentence.contains("half of the cells agree within 50 %, and all within 65 %."), sentence);
        assertTrue(sentence.contains("In the second, crdt4j is 4 to 8.3 times as fast"), sentence);
    }

    @Test
    void agreement_needsAWholeSecondRunOfTheSameCommit() {
        for (Optional<SuiteResult> second : List.of(
                Optional.<SuiteResult>empty(), Optional.of(readme("bbb", FIRST)), Optional.of(readme("aaa", 10, 2)))) {
            assertTrue(Headline.agreement(readme("aaa", FIRST), second).startsWith("No second run"));
        }
    }

    @Test
    void method_followsTheStoredRuns_asTheirPartsAreMeasuredAgain() {
        PerformancePage page =
                new PerformancePage("{{if events before 2}}old{{else}}new{{end}}, {{warm-up}}. {{rotation}}");
        SuiteResult old = SuiteResult.of(timed(1, "events", Measure.EVENT_PUT, 6))
                .updatedBy(timed(1, "cache", Measure.CACHE_HIT, 3));
        SuiteResult partly = old.updatedBy(timed(2, "events", Measure.EVENT_PUT, 15));
        SuiteResult whole = partly.updatedBy(timed(2, "cache", Measure.CACHE_HIT, 3));

        assertEquals("old, 3 to 6 s. The JVMs of one cell ran before those of the next.", page.render(old));
        assertTrue(page.render(partly).matches("new, 3 to 15 s\\. .* in rotation.* only for `events`\\."));
        assertTrue(page.render(whole).matches("new, 3 to 15 s\\. [^`]* in rotation[^`]*"));
    }
}
