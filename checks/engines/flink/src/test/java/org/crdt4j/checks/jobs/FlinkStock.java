// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeHint;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.JobManagerOptions;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.configuration.StateRecoveryOptions;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.set.AddWinsSet;

/** Keeps the stock and the regions of each article in Flink's state. It reads the files of a folder, and stops with a savepoint. */
public final class FlinkStock {

    /* The local cluster runs in this process, so its tasks report here. */
    private static final Map<String, String> LATEST = new ConcurrentHashMap<>();
    private static final AtomicInteger LINES_LEFT = new AtomicInteger();
    private static final CompletableFuture<Void> ALL_READ = new CompletableFuture<>();

    private FlinkStock() {}

    /** Takes the file for results, the folder of orders, the number of new lines, the folder for a savepoint, and optionally one to resume. */
    public static void main(String[] arguments) throws Exception {
        LINES_LEFT.set(Integer.parseInt(arguments[2]));
        Configuration settings = new Configuration()
                .set(RestOptions.BIND_ADDRESS, "127.0.0.1")
                .set(JobManagerOptions.BIND_HOST, "127.0.0.1");
        if (arguments.length > 4) {
            settings.set(StateRecoveryOptions.SAVEPOINT_PATH, arguments[4]);
        }
        StreamExecutionEnvironment flink = StreamExecutionEnvironment.createLocalEnvironment(2, settings);
        FileSource<String> orders = FileSource.forRecordStreamFormat(
                        new TextLineInputFormat(), new org.apache.flink.core.fs.Path(arguments[1]))
                .monitorContinuously(Duration.ofMillis(200))
                .build();
        flink.fromSource(orders, WatermarkStrategy.noWatermarks(), "orders")
                .keyBy(RecordedOrders::article)
                .map(new Booking())
                .sinkTo(new DiscardingSink<>());
        JobClient job = flink.executeAsync();
        CompletableFuture.anyOf(ALL_READ, job.getJobExecutionResult()).get();
        job.stopWithSavepoint(false, arguments[3], SavepointFormatType.DEFAULT).get();
        Files.write(Path.of(arguments[0]), LATEST.values());
    }

    @SuppressWarnings("serial") // it is serialized only within one run
    private static final class Booking extends RichMapFunction<String, String> {

        private transient ValueState<PnCounter> stockState;
        private transient ValueState<AddWinsSet<String>> regionsState;

        @Override
        public void open(OpenContext context) {
            stockState = getRuntimeContext().getState(new ValueStateDescriptor<>("stock", PnCounter.class));
            regionsState = getRuntimeContext()
                    .getState(new ValueStateDescriptor<>(
                            "regions", TypeInformation.of(new TypeHint<AddWinsSet<String>>() {})));
        }

        @Override
        public String map(String line) throws IOException {
            PnCounter stock = Objects.requireNonNullElseGet(stockState.value(), PnCounter::new);
            AddWinsSet<String> regions = Objects.requireNonNullElseGet(regionsState.value(), AddWinsSet::new);
            stock.increment(RecordedOrders.units(line));
            regions.add(RecordedOrders.region(line));
            stockState.update(stock);
            regionsState.update(regions);

            String article = RecordedOrders.article(line);
            String result = RecordedOrders.result(article, stock.value(), regions.elements());
            LATEST.put(article, result);
            if (LINES_LEFT.decrementAndGet() == 0) {
                ALL_READ.complete(null);
            }
            return result;
        }
    }
}
