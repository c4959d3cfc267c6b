// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.Optional;
import org.crdt4j.benchmarks.report.PerformancePage.Cell;
import org.junit.jupiter.api.Test;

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
                "17",
                List.of(),
                new Results(entries));
    }

    private static Run timed(int method, String part, Measure measure, int warmUps) {
        String entries = """
            [{"benchmark": "a.%s", "vmName": "VM", "vmVersion": "17", "warmupIterations": %d, "warmupTime": "1000 ms",
              "primaryMetric": {"scoreUnit": "ns/op", "rawData": [[1]]}}]
            """.formatted(measure.key(), warmUps);
        return run(method, part, "aaa", JsonParser.parseString(entries).getAsJsonArray());
    }

    @Test
    void headline_hasTheRangeOfTheRatios_ifAllRowsAreMeasured() {
        assertEquals(
                "When it changes a state-based counter, set or map, crdt4j is 4 to 8.5 times as fast as Pekko"
                        + " Distributed Data, and takes 4 to 10 times as long as plain Java, which replicates nothing.",
                Headline.sentence(readme("aaa", FIRST).results()));
        assertTrue(Headline.sentence(readme("aaa", 10, 2, 60).results()).endsWith("is not measured."));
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
