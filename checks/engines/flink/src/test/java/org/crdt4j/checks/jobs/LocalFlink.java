// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.JobManagerOptions;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Starts Flink in this process, on the loopback address, and gives orders to its jobs through a folder. */
final class LocalFlink {

    private static final int TASKS = 2;

    private LocalFlink() {}

    /** Returns settings with which Flink takes no checkpoint by itself during a test. */
    static Configuration settings() {
        return new Configuration()
                .set(RestOptions.BIND_ADDRESS, "127.0.0.1")
                .set(JobManagerOptions.BIND_HOST, "127.0.0.1")
                .set(CheckpointingOptions.MIN_PAUSE_BETWEEN_CHECKPOINTS, Duration.ofHours(1));
    }

    static MiniCluster start() throws Exception {
        MiniCluster cluster = new MiniCluster(new MiniClusterConfiguration.Builder()
                .setConfiguration(settings())
                .setCommonBindAddress("127.0.0.1")
                .setNumSlotsPerTaskManager(TASKS)
                .withRandomPorts()
                .build());
        cluster.start();
        return cluster;
    }

    /** Returns an environment in which to build a job for the cluster of {@link #start}. */
    static StreamExecutionEnvironment environment() {
        return new StreamExecutionEnvironment(settings()).setParallelism(TASKS);
    }

    /** Returns the lines of all files that a folder has or will get. */
    static DataStream<String> linesIn(StreamExecutionEnvironment flink, Path folder) {
        FileSource<String> source = FileSource.forRecordStreamFormat(new TextLineInputFormat(), pathOf(folder))
                .monitorContinuously(Duration.ofMillis(200))
                .build();
        return flink.fromSource(source, WatermarkStrategy.noWatermarks(), "orders");
    }

    /** Writes a file so that Flink never sees a part of it. */
    static void deliver(List<String> lines, Path file) throws IOException {
        Path hidden = Files.write(file.resolveSibling("." + file.getFileName()), lines);
        Files.move(hidden, file, StandardCopyOption.ATOMIC_MOVE);
    }

    static org.apache.flink.core.fs.Path pathOf(Path folder) {
        return new org.apache.flink.core.fs.Path(folder.toUri());
    }
}
