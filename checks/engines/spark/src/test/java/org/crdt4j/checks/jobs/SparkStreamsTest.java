// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.crdt4j.checks.jobs.SparkStreams.ALL_AGAIN;
import static org.crdt4j.checks.jobs.SparkStreams.FAILING;
import static org.crdt4j.checks.jobs.SparkStreams.ONCE;
import static org.crdt4j.checks.jobs.SparkStreams.ONLY_NEW;
import static org.crdt4j.checks.jobs.SparkStreams.STEADY;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What readers get from jobs of Structured Streaming that have failed or stopped, and were started again in a new process. */
class SparkStreamsTest {

    private static List<String> home;
    private static List<String> abroad;
    private static List<Delivery> beforeTheRestart;
    private static List<Delivery> all;

    @BeforeAll
    static void runJobs(@TempDir Path folder) throws Exception {
        List<String> lines = RecordedOrders.lines();
        home = lines.stream().filter(SparkStreamsTest::isAtHome).toList();
        abroad = lines.stream().filter(line -> !isAtHome(line)).toList();
        Map<String, List<String>> orders = Map.of(STEADY, abroad, FAILING, home, ONCE, lines);

        deliverQuarters(orders, folder, 0, 1);
        beforeTheRestart = run(folder, true);
        deliverQuarters(orders, folder, 2, 3);
        deliverQuarters(Map.of(ONLY_NEW, abroad), folder, 2, 3);
        all = Stream.concat(beforeTheRestart.stream(), run(folder, false).stream())
                .toList();
    }

    @Test
    void readerThatKeepsTheLatestResults_getsTheTrueStockOfTwoJobs() throws IOException {
        assertIterableEquals(RecordedOrders.trueStock(), Delivery.keepingTheLatest(of(all, STEADY, FAILING)));
    }

    @Test
    void readerThatForgetsTheResultsAtTheRestart_lacksTheArticlesThatDoNotChangeAgain() throws IOException {
        List<Delivery> afterTheRestart = all.subList(beforeTheRestart.size(), all.size());
        assertNotEquals(RecordedOrders.trueStock(), Delivery.keepingTheLatest(of(afterTheRestart, STEADY, FAILING)));
    }

    @Test
    void secondActionWithoutAnyFailure_makesOnlyAMergingReaderWrong() {
        List<String> stock = RecordedOrders.stockOf(firstHalfOf(abroad));
        assertNotEquals(stock, Delivery.mergingAll(of(beforeTheRestart, STEADY)));
        assertIterableEquals(stock, Delivery.keepingTheLatest(of(beforeTheRestart, STEADY)));
    }

    @Test
    void persistingAndDroppingARepeatedBatch_protectsAMergingReaderOnlyUntilARestart() throws IOException {
        assertIterableEquals(
                RecordedOrders.stockOf(firstHalfOf(RecordedOrders.lines())),
                Delivery.mergingAll(of(beforeTheRestart, ONCE)));
        assertNotEquals(RecordedOrders.trueStock(), Delivery.mergingAll(of(all, ONCE)));
        assertIterableEquals(RecordedOrders.trueStock(), Delivery.keepingTheLatest(of(all, ONCE)));
    }

    @Test
    void rowsThatOvertakeEachOther_needTheIdOfTheirBatch() throws IOException {
        List<Delivery> reversed = new ArrayList<>(of(all, ONCE));
        Collections.reverse(reversed);
        assertNotEquals(RecordedOrders.trueStock(), Delivery.keepingTheLatest(reversed));

        Map<String, Delivery> highest = new HashMap<>();
        BinaryOperator<Delivery> later = BinaryOperator.maxBy(Comparator.comparingLong(Delivery::batch));
        reversed.forEach(row -> highest.merge(row.article(), row, later));
        assertIterableEquals(RecordedOrders.trueStock(), Delivery.keepingTheLatest(List.copyOf(highest.values())));
    }

    @Test
    void jobWithANewCheckpointLocation_keepsItsNameOnlyIfItReadsAllRecordsAgain() {
        List<String> stock = RecordedOrders.stockOf(abroad);
        assertIterableEquals(stock, whenSteadyIsReplacedBy(ALL_AGAIN, STEADY));
        assertNotEquals(stock, whenSteadyIsReplacedBy(ALL_AGAIN, "new-name"));
        assertIterableEquals(stock, whenSteadyIsReplacedBy(ONLY_NEW, "new-name"));
        assertNotEquals(stock, whenSteadyIsReplacedBy(ONLY_NEW, STEADY));
    }

    private static List<String> whenSteadyIsReplacedBy(String successor, String name) {
        List<Delivery> sent = new ArrayList<>(of(beforeTheRestart, STEADY));
        of(all, successor).forEach(row -> sent.add(row.underTheName(name)));
        return Delivery.keepingTheLatest(sent);
    }

    private static boolean isAtHome(String line) {
        return RecordedOrders.region(line).equals("United Kingdom");
    }

    private static List<String> firstHalfOf(List<String> lines) {
        return lines.subList(0, lines.size() / 2);
    }

    /* Spark reads the files in the order of their times. */
    private static void deliverQuarters(Map<String, List<String>> orders, Path folder, int... quarters)
            throws IOException {
        for (String job : orders.keySet()) {
            List<String> lines = orders.get(job);
            for (int quarter : quarters) {
                Path file = Files.createDirectories(folder.resolve(job)).resolve("" + quarter);
                Files.write(file, lines.subList(lines.size() * quarter / 4, lines.size() * (quarter + 1) / 4));
                Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000 + 1_000L * quarter));
            }
        }
    }

    private static List<Delivery> run(Path folder, boolean fails) throws Exception {
        return JobProcess.linesOf(folder, LocalSpark.JVM_OPTIONS, SparkStreams.class, folder.toString(), "" + fails)
                .stream()
                .map(Delivery::parse)
                .toList();
    }

    private static List<Delivery> of(List<Delivery> deliveries, String... jobs) {
        return deliveries.stream()
                .filter(delivery -> List.of(jobs).contains(delivery.job()))
                .toList();
    }
}
