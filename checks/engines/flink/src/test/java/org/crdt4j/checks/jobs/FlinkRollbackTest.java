// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of the manual for going back to an older savepoint, and what happens without each of them. */
@Timeout(600)
class FlinkRollbackTest {

    private static final String NEW_NAME = "eu-job-2";

    /** A savepoint of a running job, and the time of its trigger. */
    private record Savepoint(String path, FileTime triggered) {}

    @TempDir
    Path folder;

    private MiniCluster cluster;
    private StockJob job;
    private List<String> orders;

    @BeforeEach
    void startJob() throws Exception {
        orders = RecordedOrders.lines();
        cluster = LocalFlink.start();
        job = new StockJob(cluster, folder);
        job.start();
    }

    @AfterEach
    void stopCluster() throws Exception {
        StockJob.BEFORE_AN_ORDER.end();
        StockJob.IN_A_SNAPSHOT.end();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {9_000, 61_000})
    void allThreeSteps_giveTheTrueStock(int saved) throws Exception {
        Savepoint older = savepointAfter(saved);
        bookTheRestAndStop(saved);
        List<String> readBefore = committed();

        deleteFilesModifiedAfter(timeOfMetadata(older.path()));
        replay(older.path(), NEW_NAME, orders.size() - saved);

        assertEquals(orders.size(), committed().size());
        assertIterableEquals(RecordedOrders.trueStock(), SinkFiles.merged(committed()));
        readBefore.addAll(committed());
        assertNotEquals(RecordedOrders.trueStock(), SinkFiles.merged(readBefore), "a reader that keeps its totals");
    }

    @Test
    void keepingTheLaterFiles_countsTheirOrdersTwice() throws Exception {
        Savepoint older = savepointAfter(70_000);
        List<String> later = orders.subList(70_000, orders.size());
        bookTheRestAndStop(70_000);

        replay(older.path(), NEW_NAME, later.size());

        assertIterableEquals(stockWithASecondCopyOf(later), SinkFiles.merged(committed()));
    }

    @Test
    void deletingByTheTimeOfTheTrigger_losesRowsOfTheSavepoint() throws Exception {
        Savepoint older = savepointAfter(70_000);
        bookTheRestAndStop(70_000);

        deleteFilesModifiedAfter(older.triggered());
        replay(older.path(), NEW_NAME, orders.size() - 70_000);

        assertTrue(
                SinkFiles.merged(committed()).size()
                        < RecordedOrders.trueStock().size(),
                "articles are missing");
    }

    /* A reader elsewhere keeps the rows of the abandoned run, whose orders cannot be read again. Other orders follow. */
    @ParameterizedTest
    @ValueSource(strings = {StockJob.FIRST_NAME, NEW_NAME})
    void newOrdersCountBesideThoseOfTheAbandonedRun_onlyUnderANewName(String name) throws Exception {
        Savepoint older = savepointAfter(60_000);
        job.deliver("abandoned", orders.subList(60_000, 70_000));
        job.awaitBooked(70_000);
        job.stop();

        job.withdraw("abandoned");
        job.deliver("new", orders.subList(70_000, orders.size()));
        replay(older.path(), name, orders.size() - 70_000);

        assertEquals(orders.size(), committed().size());
        assertEquals(name.equals(NEW_NAME), RecordedOrders.trueStock().equals(SinkFiles.merged(committed())));
    }

    @Test
    void laterSavepointOfTheAbandonedRun_lacksTheRowsThatWereDeleted() throws Exception {
        Savepoint older = savepointAfter(70_000);
        String abandoned = bookTheRestAndStop(70_000);
        deleteFilesModifiedAfter(timeOfMetadata(older.path()));
        replay(older.path(), NEW_NAME, orders.size() - 70_000);

        deleteFilesModifiedAfter(timeOfMetadata(abandoned));
        job.restore(abandoned, "eu-job-3");
        job.deliver("again", orders.subList(0, 1));
        job.awaitBooked(1);
        job.stop();

        assertEquals(70_000 + 1, committed().size());
        assertNotEquals(stockWithASecondCopyOf(orders.subList(0, 1)), SinkFiles.merged(committed()));
    }

    @Test
    void fileThatGotItsLastRowWhileTheSavepointWasTaken_staysAndCountsTwice() throws Exception {
        int saved = orders.size() - 20;
        job.deliver("first", orders.subList(0, saved));
        job.awaitBooked(saved);
        StockJob.IN_A_SNAPSHOT.begin();
        CompletableFuture<String> taken = job.triggerSavepoint();
        StockJob.IN_A_SNAPSHOT.awaitATask();
        job.deliver("rest", orders.subList(saved, orders.size()));
        Await.until("the sink has written all rows", () -> writtenLines() == orders.size());
        StockJob.IN_A_SNAPSHOT.end();
        String older = taken.get();
        job.stop();

        deleteFilesModifiedAfter(timeOfMetadata(older));
        replay(older, NEW_NAME, 20);

        assertIterableEquals(
                stockWithASecondCopyOf(orders.subList(saved, orders.size())), SinkFiles.merged(committed()));
    }

    @Test
    void savepointThatStoppedTheJob_isResumedUnderItsName_andIsRightForTheStepsLater() throws Exception {
        int saved = orders.size() - 20;
        job.deliver("first", orders.subList(0, saved));
        job.awaitBooked(saved);
        String older = job.stop();
        awaitFileTimeAfter(timeOfMetadata(older));
        job.deliver("rest", orders.subList(saved, orders.size()));
        replay(older, StockJob.FIRST_NAME, 20);
        assertIterableEquals(RecordedOrders.trueStock(), SinkFiles.merged(committed()));

        deleteFilesModifiedAfter(timeOfMetadata(older));
        replay(older, NEW_NAME, 20);

        assertIterableEquals(RecordedOrders.trueStock(), SinkFiles.merged(committed()));
    }

    /* The last order is on its way at the trigger, as orders are in any busy job. */
    private Savepoint savepointAfter(int count) throws Exception {
        job.deliver("first", orders.subList(0, count - 1));
        job.awaitBooked(count - 1);
        StockJob.BEFORE_AN_ORDER.begin();
        job.deliver("on-its-way", orders.subList(count - 1, count));
        StockJob.BEFORE_AN_ORDER.awaitATask();
        FileTime triggered = fileTime();
        CompletableFuture<String> taken = job.triggerSavepoint();
        awaitFileTimeAfter(triggered);
        StockJob.BEFORE_AN_ORDER.end();
        awaitFileTimeAfter(timeOfMetadata(taken.get()));
        return new Savepoint(taken.get(), triggered);
    }

    private String bookTheRestAndStop(int booked) throws Exception {
        job.deliver("rest", orders.subList(booked, orders.size()));
        job.awaitBooked(orders.size());
        String savepoint = job.stop();
        awaitFileTimeAfter(timeOfMetadata(savepoint));
        return savepoint;
    }

    private void replay(String savepoint, String name, int count) throws Exception {
        job.restore(savepoint, name);
        job.awaitBooked(count);
        job.stop();
    }

    private void deleteFilesModifiedAfter(FileTime time) throws IOException {
        for (Path file : SinkFiles.in(job.rows())) {
            if (Files.getLastModifiedTime(file).compareTo(time) > 0) {
                Files.delete(file);
            }
        }
    }

    private static FileTime timeOfMetadata(String savepoint) throws IOException {
        return Files.getLastModifiedTime(Path.of(URI.create(savepoint)).resolve("_metadata"));
    }

    /* The clock of a file system advances in steps. */
    private void awaitFileTimeAfter(FileTime time) {
        Await.until("new files get a later time", () -> fileTime().compareTo(time) > 0);
    }

    private FileTime fileTime() throws IOException {
        return Files.getLastModifiedTime(Files.writeString(folder.resolve("clock"), "now"));
    }

    private List<String> committed() throws IOException {
        return SinkFiles.committedLines(job.rows());
    }

    private int writtenLines() throws IOException {
        int count = 0;
        for (Path file : SinkFiles.in(job.rows())) {
            count += Files.readAllLines(file).size();
        }
        return count;
    }

    private List<String> stockWithASecondCopyOf(List<String> repeated) {
        List<String> all = new ArrayList<>(orders);
        all.addAll(repeated);
        return RecordedOrders.stockOf(all);
    }
}
