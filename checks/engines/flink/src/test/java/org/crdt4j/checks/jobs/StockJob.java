// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.crdt4j.checks.jobs.RecordedOrders.article;
import static org.crdt4j.checks.jobs.RecordedOrders.units;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.StreamSupport;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.executiongraph.AccessExecutionGraph;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.SavepointRestoreSettings;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.filesystem.rollingpolicies.OnCheckpointRollingPolicy;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.testing.Await;

/** Starts, stops and restores the job of {@link FlinkRows} as an operator does. Only one such job runs at a time. */
@SuppressWarnings("serial") // its functions are serialized only within one run
final class StockJob {

    /** The name that the column has in {@link FlinkRows}. */
    static final String FIRST_NAME = "eu-job";

    static final Pause BEFORE_AN_ORDER = new Pause();
    /** Delays the completion of a savepoint, as a large state does. The sink goes on meanwhile. */
    static final Pause IN_A_SNAPSHOT = new Pause();

    private static final AtomicInteger BOOKED = new AtomicInteger();

    private final MiniCluster cluster;
    private final Path orders;
    private final Path rows;
    private final String savepoints;
    private JobID running;

    StockJob(MiniCluster cluster, Path folder) throws IOException {
        this.cluster = cluster;
        orders = Files.createDirectory(folder.resolve("orders"));
        rows = Files.createDirectory(folder.resolve("rows"));
        savepoints = folder.resolve("savepoints").toUri().toString();
    }

    /** Returns the folder of the sink. */
    Path rows() {
        return rows;
    }

    void start() throws Exception {
        submit(graph(FIRST_NAME));
    }

    void restore(String savepoint, String nameOfTheColumn) throws Exception {
        JobGraph graph = graph(nameOfTheColumn);
        graph.setSavepointRestoreSettings(SavepointRestoreSettings.forPath(savepoint));
        submit(graph);
    }

    private void submit(JobGraph graph) throws Exception {
        BOOKED.set(0);
        running = cluster.submitJob(graph).get().getJobID();
        Await.until("all tasks run, as a savepoint demands", this::allTasksRun);
    }

    private boolean allTasksRun() throws Exception {
        AccessExecutionGraph graph = cluster.getExecutionGraph(running).get();
        return graph.getState() == JobStatus.RUNNING
                && StreamSupport.stream(graph.getAllExecutionVertices().spliterator(), false)
                        .allMatch(task -> task.getExecutionState() == ExecutionState.RUNNING);
    }

    void deliver(String file, List<String> lines) throws IOException {
        LocalFlink.deliver(lines, orders.resolve(file));
    }

    /** Removes a file of orders, so that a restored job cannot read it again. */
    void withdraw(String file) throws IOException {
        Files.delete(orders.resolve(file));
    }

    /** Waits until the job has booked so many orders since it was started or restored. */
    void awaitBooked(int count) {
        Await.until(count + " orders are booked", () -> BOOKED.get() == count);
    }

    CompletableFuture<String> triggerSavepoint() {
        return cluster.triggerSavepoint(running, savepoints, false, SavepointFormatType.DEFAULT);
    }

    /** Stops the job with a savepoint, which commits the files of the sink. */
    String stop() throws Exception {
        String savepoint = cluster.stopWithSavepoint(running, savepoints, false, SavepointFormatType.DEFAULT)
                .get();
        cluster.requestJobResult(running).get();
        return savepoint;
    }

    private JobGraph graph(String name) {
        StreamExecutionEnvironment flink = LocalFlink.environment();
        DataStream<String> lines = LocalFlink.linesIn(flink, orders).map(order -> {
            BEFORE_AN_ORDER.pass();
            return order;
        });
        DataStream<String> booked = name.equals(FIRST_NAME)
                ? FlinkRows.build(flink, lines, LocalFlink.pathOf(rows))
                : buildRenamed(flink, lines, name);
        booked.map(row -> BOOKED.incrementAndGet())
                .rebalance()
                .map(new SlowSnapshot())
                .sinkTo(new DiscardingSink<>());
        return flink.getStreamGraph().getJobGraph();
    }

    private DataStream<String> buildRenamed(StreamExecutionEnvironment flink, DataStream<String> lines, String name) {
        flink.enableCheckpointing(10_000);
        DataStream<String> booked = lines.keyBy(RecordedOrders::article).map(new RenamedBooking(name));
        booked.sinkTo(FileSink.forRowFormat(LocalFlink.pathOf(rows), new SimpleStringEncoder<String>())
                .withRollingPolicy(OnCheckpointRollingPolicy.build())
                .build());
        return booked;
    }

    private static final class RenamedBooking extends RichMapFunction<String, String> {
        private final String name;
        private transient Column<PnCounter> column;
        private transient ValueState<byte[]> state;

        RenamedBooking(String name) {
            this.name = name;
        }

        @Override
        public void open(OpenContext context) {
            column = Codec.standard().column(PnCounter.type(), name);
            state = getRuntimeContext().getState(new ValueStateDescriptor<>("stock", byte[].class));
        }

        @Override
        public String map(String order) throws IOException {
            byte[] row = column.update(state.value(), stock -> stock.increment(units(order)));
            state.update(row);
            return Base64.getEncoder().encodeToString(row) + " " + article(order);
        }
    }

    private static final class SlowSnapshot implements MapFunction<Integer, Integer>, CheckpointedFunction {
        @Override
        public Integer map(Integer count) {
            return count;
        }

        @Override
        public void snapshotState(FunctionSnapshotContext context) {
            IN_A_SNAPSHOT.pass();
        }

        @Override
        public void initializeState(FunctionInitializationContext context) {}
    }
}
