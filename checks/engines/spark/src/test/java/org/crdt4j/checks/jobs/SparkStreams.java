// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.apache.spark.api.java.function.MapFunction;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.StreamingQuery;
import org.apache.spark.sql.streaming.StreamingQueryException;
import scala.Tuple2;

/**
 * Runs streaming jobs, one after the other, until each has read its files or has failed. A second run resumes from their checkpoints.
 * Each job reads a folder, and makes a batch of each file.
 */
public final class SparkStreams {

    /** The job of the manual, which never fails. */
    static final String STEADY = "steady";
    /** The job of the manual, which fails when it has sent a part of its second batch. */
    static final String FAILING = "failing";
    /** A job that persists each batch and never sends a batch ID twice. It fails when it has sent all of its second batch. */
    static final String ONCE = "once";
    /** The job of the manual, which begins only in the second run, and gets the files that are new for {@link #STEADY}. */
    static final String ONLY_NEW = "only-new";
    /** The job of the manual, which begins only in the second run, and gets all files of {@link #STEADY}. */
    static final String ALL_AGAIN = "all-again";

    private static final String ON_PURPOSE = "the job fails on purpose";

    private final SparkSession spark;
    private final Path folder;
    private final boolean fails;
    private final List<String> sent = new ArrayList<>();

    private SparkStreams(SparkSession spark, Path folder, boolean fails) {
        this.spark = spark;
        this.folder = folder;
        this.fails = fails;
    }

    /** Takes the file for the lines of each {@link Delivery}, the folder to work in, and whether this is the first run, in which two jobs fail. */
    public static void main(String[] arguments) throws Exception {
        try (SparkSession spark = LocalSpark.session()) {
            var streams = new SparkStreams(spark, Path.of(arguments[1]), Boolean.parseBoolean(arguments[2]));
            streams.runAll();
            Files.write(Path.of(arguments[0]), streams.sent);
        }
    }

    private void runAll() throws IOException, TimeoutException {
        finish(SparkRows.start(orders(STEADY), checkpoints(STEADY), STEADY, this::send), false);

        int failAt = sent.size() + articlesOfTheFirstBatch() + 100;
        Results failing = (job, article, bytes) -> {
            send(job, article, bytes);
            failIf(sent.size() == failAt);
        };
        finish(SparkRows.start(orders(FAILING), checkpoints(FAILING), FAILING, failing), fails);

        finish(startSendingEachBatchOnce(), fails);

        if (!fails) {
            finish(SparkRows.start(orders(ONLY_NEW), checkpoints(ONLY_NEW), ONLY_NEW, this::send), false);
            finish(SparkRows.start(orders(STEADY), checkpoints(ALL_AGAIN), ALL_AGAIN, this::send), false);
        }
    }

    private int articlesOfTheFirstBatch() throws IOException {
        return RecordedOrders.stockOf(Files.readAllLines(folder.resolve(FAILING).resolve("0")))
                .size();
    }

    private StreamingQuery startSendingEachBatchOnce() throws TimeoutException {
        return orders(ONCE)
                .groupByKey((MapFunction<String, String>) RecordedOrders::article, Encoders.STRING())
                .mapGroupsWithState(
                        SparkRows::book, Encoders.BINARY(), Encoders.tuple(Encoders.STRING(), Encoders.BINARY()))
                .writeStream()
                .outputMode("update")
                .option("checkpointLocation", checkpoints(ONCE))
                .foreachBatch(this::sendOnce)
                .start();
    }

    private void sendOnce(Dataset<Tuple2<String, byte[]>> batch, Long id) throws IOException {
        List<Tuple2<String, byte[]>> rows = batch.persist().collectAsList();
        Path mark = folder.resolve("sent-batch-" + id);
        if (!Files.exists(mark)) {
            rows.forEach(
                    row -> sent.add(Delivery.of(ONCE, id, row._1(), row._2()).line()));
            Files.createFile(mark);
        }
        System.out.println("Batch " + id + " has changed " + batch.count() + " articles.");
        batch.unpersist();
        failIf(id == 1);
    }

    private Dataset<String> orders(String job) {
        return spark.readStream()
                .option("maxFilesPerTrigger", 1)
                .textFile(folder.resolve(job).toString());
    }

    private String checkpoints(String job) {
        return folder.resolve("checkpoints").resolve(job).toString();
    }

    private void send(String job, String article, byte[] bytes) {
        sent.add(Delivery.of(job, article, bytes).line());
    }

    private void failIf(boolean isDue) {
        if (fails && isDue) {
            throw new IllegalStateException(ON_PURPOSE);
        }
    }

    private static void finish(StreamingQuery query, boolean hasToFail) throws TimeoutException {
        boolean hasFailed = false;
        try {
            awaitAllFiles(query);
        } catch (StreamingQueryException failure) {
            if (!failure.getMessage().contains(ON_PURPOSE)) {
                throw new IllegalStateException(failure);
            }
            hasFailed = true;
        }
        query.stop();
        if (hasFailed != hasToFail) {
            throw new IllegalStateException("the job has not failed as it was to");
        }
    }

    /* Scala throws this exception without declaring it. */
    private static void awaitAllFiles(StreamingQuery query) throws StreamingQueryException {
        query.processAllAvailable();
    }
}
