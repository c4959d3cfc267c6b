// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.kafka.TopicReader;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.replica.ReplicatedOperations;

/** Calls only what 1.0.0 has, so it runs on the classes of every later version. */
public final class ReaderProgram implements AnyReader {
    private final AtomicLong records = new AtomicLong();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private KafkaObjects objects;
    private ReplicatedOperations<OpCounterMap<String>, OpCounterMap.Add<String>, ?> sold;
    private CompletableFuture<Void> polling;
    private volatile boolean isClosed;

    @Override
    public void start(String instance, Properties kafka) {
        objects = KafkaObjects.builder("shop", kafka)
                .instance(instance)
                .shards(1)
                .patience(Duration.ofMinutes(2))
                .open();
        sold = objects.operations("sold", OpCounterMap.<String>type());
        var reader = TopicReader.open(kafka, "sales", sold);
        polling = CompletableFuture.runAsync(() -> count(reader), task -> new Thread(task, instance).start());
    }

    private void count(TopicReader<OpCounterMap<String>, OpCounterMap.Add<String>> reader) {
        try (reader) {
            while (!isClosed) {
                reader.poll(Duration.ofMillis(200), record -> {
                    records.incrementAndGet();
                    return counts -> counts.increment(new String(record.value(), UTF_8));
                });
            }
        } catch (RuntimeException failure) {
            failures.add(failure.toString());
        }
    }

    @Override
    public long records() {
        return records.get();
    }

    @Override
    public Map<String, Long> counts() {
        Map<String, Long> counts = new TreeMap<>();
        sold.read(OpCounterMap::value).forEach((article, count) -> counts.put(article, count.longValue()));
        return counts;
    }

    @Override
    public List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        isClosed = true;
        if (polling != null) {
            polling.join();
        }
        if (objects != null) {
            objects.close();
        }
    }
}
