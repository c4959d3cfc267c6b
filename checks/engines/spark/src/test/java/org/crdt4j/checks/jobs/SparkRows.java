// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.crdt4j.checks.jobs.RecordedOrders.article;
import static org.crdt4j.checks.jobs.RecordedOrders.units;

import java.util.Iterator;
import java.util.concurrent.TimeoutException;
import org.apache.spark.api.java.function.MapFunction;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoder;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.streaming.GroupState;
import org.apache.spark.sql.streaming.StreamingQuery;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.counter.PnCounter;
import scala.Tuple2;

/**
 * A job of Structured Streaming that keeps the stock of each article as the row of a column, and sends the rows that a batch has changed.
 *
 * <p>Spark computes a batch again for each action and after a restart. That does no harm to {@link LatestResults} under these rules:
 *
 * <ul>
 *   <li>Store the latest results where they outlast a restart, since a restarted job sends only the keys that change again.
 *   <li>If rows can overtake each other, send the batch ID with each row, and keep the row with the highest one.
 *   <li>Restart the job with the same checkpoint location and the same name. With a new location it starts from an empty state. Then give
 *       it a new name if it reads only new records. If it reads all records again, keep its name and first delete its stored rows, because
 *       batch IDs start at 0 again.
 * </ul>
 */
final class SparkRows {

    private SparkRows() {}

    static final Column<PnCounter> STOCK = Codec.standard().column(PnCounter.type(), "eu-job");

    static Tuple2<String, byte[]> book(String article, Iterator<String> orders, GroupState<byte[]> state) {
        byte[] before = state.exists() ? state.get() : null;
        byte[] row = STOCK.update(before, stock -> orders.forEachRemaining(order -> stock.increment(units(order))));
        state.update(row);
        return new Tuple2<>(article, row);
    }

    static StreamingQuery start(Dataset<String> orders, String checkpoints, String job, Results results)
            throws TimeoutException {
        Encoder<Tuple2<String, byte[]>> articleAndRow = Encoders.tuple(Encoders.STRING(), Encoders.BINARY());
        StreamingQuery query = orders.groupByKey(
                        (MapFunction<String, String>) order -> article(order), Encoders.STRING())
                .mapGroupsWithState(SparkRows::book, Encoders.BINARY(), articleAndRow)
                .writeStream()
                .outputMode("update")
                .option("checkpointLocation", checkpoints)
                .foreachBatch((Dataset<Tuple2<String, byte[]>> batch, Long id) -> {
                    batch.collectAsList().forEach(row -> results.put(job, row._1(), row._2()));
                    System.out.println("Batch " + id + " has changed " + batch.count() + " articles.");
                })
                .start();
        return query;
    }
}
