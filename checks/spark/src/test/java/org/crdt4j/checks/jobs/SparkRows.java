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

/** A job of Structured Streaming that keeps the stock of each article as the row of a column, and sends the rows that a batch has changed. */
final class SparkRows {

    private SparkRows() {}

    // snippet: engines-spark-state
    static final Column<PnCounter> STOCK = Codec.standard().column(PnCounter.type(), "eu-job");

    static Tuple2<String, byte[]> book(String article, Iterator<String> orders, GroupState<byte[]> state) {
        byte[] before = state.exists() ? state.get() : null;
        byte[] row = STOCK.update(before, stock -> orders.forEachRemaining(order -> stock.increment(units(order))));
        state.update(row);
        return new Tuple2<>(article, row);
    }
    // end

    static StreamingQuery start(Dataset<String> orders, String checkpoints, String job, Results results)
            throws TimeoutException {
        // snippet: engines-spark-stream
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
        // end
        return query;
    }
}
