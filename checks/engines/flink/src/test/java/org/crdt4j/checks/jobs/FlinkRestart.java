// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.crdt4j.testing.Await;

/**
 * Runs {@link FlinkRows} with a checkpoint after the first half of the orders, and a failure at the last order. Flink restarts the job, and
 * replays the second half.
 */
public final class FlinkRestart {

    /* The local cluster runs in this process, so its tasks report here. The queue is a sink that delivers at least once. */
    private static final Queue<String> EMITTED = new ConcurrentLinkedQueue<>();
    private static final AtomicInteger COUNT = new AtomicInteger();

    private FlinkRestart() {}

    /** Takes the file for all lines that the job has emitted, an empty folder to work in, and the folder of the exactly-once sink. */
    public static void main(String[] arguments) throws Exception {
        List<String> lines = RecordedOrders.lines();
        int half = lines.size() / 2;
        Path work = Path.of(arguments[1]);
        Path orders = Files.createDirectory(work.resolve("orders"));
        MiniCluster cluster = LocalFlink.start();
        try {
            JobID job = cluster.submitJob(job(orders, Path.of(arguments[2]), lines.size()))
                    .get()
                    .getJobID();
            LocalFlink.deliver(lines.subList(0, half), orders.resolve("first.csv"));
            Await.until("the first half is counted", () -> COUNT.get() == half);
            cluster.triggerCheckpoint(job).get();
            LocalFlink.deliver(lines.subList(half, lines.size()), orders.resolve("second.csv"));
            Await.until("the second half is counted twice", () -> COUNT.get() == 2 * lines.size() - half);
            String savepoints = work.resolve("savepoints").toUri().toString();
            cluster.stopWithSavepoint(job, savepoints, false, SavepointFormatType.DEFAULT)
                    .get();
        } finally {
            cluster.close();
        }
        Files.write(Path.of(arguments[0]), EMITTED);
    }

    private static JobGraph job(Path orders, Path results, int failAt) {
        StreamExecutionEnvironment flink = LocalFlink.environment();
        FlinkRows.build(flink, LocalFlink.linesIn(flink, orders), LocalFlink.pathOf(results))
                .keyBy(row -> row.split(" ", 2)[1])
                .map(new Counting())
                .map(row -> emit(row, failAt))
                .sinkTo(new DiscardingSink<>());
        return flink.getStreamGraph().getJobGraph();
    }

    /** Puts before each row how many records its key has had. */
    @SuppressWarnings("serial") // it is serialized only within one run
    private static final class Counting extends RichMapFunction<String, String> {
        private transient ValueState<Long> state;

        @Override
        public void open(OpenContext context) {
            state = getRuntimeContext().getState(new ValueStateDescriptor<>("count", Long.class));
        }

        @Override
        public String map(String row) throws IOException {
            long count = Objects.requireNonNullElse(state.value(), 0L) + 1;
            state.update(count);
            return count + " " + row;
        }
    }

    private static String emit(String row, int failAt) throws IOException {
        EMITTED.add(row);
        if (COUNT.incrementAndGet() == failAt) {
            throw new IOException("the task fails on purpose");
        }
        return row;
    }
}
