// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.crdt4j.checks.jobs.RecordedOrders.article;
import static org.crdt4j.checks.jobs.RecordedOrders.units;

import java.io.IOException;
import java.util.Base64;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.core.fs.Path;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.filesystem.rollingpolicies.OnCheckpointRollingPolicy;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.counter.PnCounter;

/**
 * A Flink job that keeps the stock of each article as the row of a column, and writes each new row exactly once.
 *
 * <p>Readers of the sink have to skip the files whose names begin with a dot.
 *
 * <p>To go back to an older savepoint, delete the files that were modified after its file {@code _metadata}. The time of its trigger is too
 * early, because the sink finishes the files of the savepoint after that time, and the restored job does not write their rows again. If the
 * job went on during the savepoint, a file that got its last row in that time is kept, and its records count twice. These steps are tested
 * on a local disk, and not with an object store.
 */
@SuppressWarnings("serial") // its function is serialized only within one run
final class FlinkRows {

    private FlinkRows() {}

    // snippet: engines-flink-state
    static class Booking extends RichMapFunction<String, String> {
        static final Column<PnCounter> STOCK = Codec.standard().column(PnCounter.type(), "eu-job");
        private transient ValueState<byte[]> state;

        @Override
        public void open(OpenContext context) {
            state = getRuntimeContext().getState(new ValueStateDescriptor<>("stock", byte[].class));
        }

        @Override
        public String map(String order) throws IOException {
            byte[] row = STOCK.update(state.value(), stock -> stock.increment(units(order)));
            state.update(row);
            return Base64.getEncoder().encodeToString(row) + " " + article(order);
        }
    }
    // end

    /** Adds the job to an environment, and returns the lines that it gives to its sink. */
    static DataStream<String> build(StreamExecutionEnvironment flink, DataStream<String> orders, Path folder) {
        flink.enableCheckpointing(10_000);
        DataStream<String> rows = orders.keyBy(order -> article(order)).map(new Booking());
        rows.sinkTo(FileSink.forRowFormat(folder, new SimpleStringEncoder<String>())
                .withRollingPolicy(OnCheckpointRollingPolicy.build())
                .build());
        return rows;
    }
}
