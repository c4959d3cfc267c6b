// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.crdt4j.checks.jobs.RecordedOrders.article;
import static org.crdt4j.checks.jobs.RecordedOrders.units;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.spark.api.java.function.MapFunction;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoder;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.expressions.Aggregator;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.PnCounter;
import scala.Tuple2;

/** Counts the stock of each article in a {@code Dataset}, once with each encoder for the buffer. The encoder is the name of the job. */
@SuppressWarnings("serial") // its classes are serialized only within one run
public final class SparkDatasets {

    private SparkDatasets() {}

    static class Stock extends Aggregator<String, PnCounter, byte[]> {
        @Override
        public PnCounter zero() {
            return new PnCounter();
        }

        @Override
        public PnCounter reduce(PnCounter stock, String order) {
            stock.increment(units(order));
            return stock;
        }

        @Override
        public PnCounter merge(PnCounter stock, PnCounter other) {
            return stock.merge(other);
        }

        @Override
        public byte[] finish(PnCounter stock) {
            return Codec.standard().save(stock);
        }

        @Override
        public Encoder<PnCounter> bufferEncoder() {
            return Encoders.kryo(PnCounter.class); // never Encoders.bean
        }

        @Override
        public Encoder<byte[]> outputEncoder() {
            return Encoders.BINARY();
        }
    }

    /** Takes the file for the lines of each {@link Delivery}. */
    public static void main(String[] arguments) throws IOException {
        try (SparkSession spark = LocalSpark.session()) {
            Dataset<String> orders = spark.createDataset(RecordedOrders.lines(), Encoders.STRING())
                    .repartition(5)
                    .cache();
            List<String> sent = new ArrayList<>();
            Results results = (job, article, bytes) ->
                    sent.add(Delivery.of(job, article, bytes).line());
            count(orders, "kryo", results);
            Map.of(
                            "java", new WithJavaSerialization(),
                            "counter-in-bean", new WithACounterInABean(),
                            "bytes-in-bean", new WithBytesInABean())
                    .forEach((job, aggregator) -> orders.groupByKey(
                                    (MapFunction<String, String>) RecordedOrders::article, Encoders.STRING())
                            .agg(aggregator.toColumn())
                            .collectAsList()
                            .forEach(row -> results.put(job, row._1(), row._2())));
            Files.write(Path.of(arguments[0]), sent);
        }
    }

    private static void count(Dataset<String> orders, String job, Results results) {
        Dataset<Tuple2<String, byte[]>> stock = orders.groupByKey(
                        (MapFunction<String, String>) order -> article(order), Encoders.STRING())
                .agg(new Stock().toColumn());
        stock.collectAsList().forEach(row -> results.put(job, row._1(), row._2()));
    }

    private static final class WithJavaSerialization extends Stock {
        @Override
        public Encoder<PnCounter> bufferEncoder() {
            return Encoders.javaSerialization(PnCounter.class);
        }
    }

    /** A bean whose property Spark takes for another bean. */
    public static final class CounterBean implements Serializable {
        private PnCounter stock = new PnCounter();

        public PnCounter getStock() {
            return stock;
        }

        public void setStock(PnCounter stock) {
            this.stock = stock;
        }
    }

    /** A bean with the row of a column. */
    public static final class BytesBean implements Serializable {
        private byte[] stock;

        public byte[] getStock() {
            return stock;
        }

        public void setStock(byte[] stock) {
            this.stock = stock;
        }
    }

    private static final class WithACounterInABean extends Aggregator<String, CounterBean, byte[]> {
        @Override
        public CounterBean zero() {
            return new CounterBean();
        }

        @Override
        public CounterBean reduce(CounterBean bean, String order) {
            bean.stock.increment(units(order));
            return bean;
        }

        @Override
        public CounterBean merge(CounterBean bean, CounterBean other) {
            bean.stock.merge(other.stock);
            return bean;
        }

        @Override
        public byte[] finish(CounterBean bean) {
            return Codec.standard().save(bean.stock);
        }

        @Override
        public Encoder<CounterBean> bufferEncoder() {
            return Encoders.bean(CounterBean.class);
        }

        @Override
        public Encoder<byte[]> outputEncoder() {
            return Encoders.BINARY();
        }
    }

    private static final class WithBytesInABean extends Aggregator<String, BytesBean, byte[]> {
        @Override
        public BytesBean zero() {
            return new BytesBean();
        }

        @Override
        public BytesBean reduce(BytesBean bean, String order) {
            bean.stock = SparkRows.STOCK.update(bean.stock, stock -> stock.increment(units(order)));
            return bean;
        }

        @Override
        public BytesBean merge(BytesBean bean, BytesBean other) {
            bean.stock = SparkRows.STOCK.merge(bean.stock, other.stock);
            return bean;
        }

        @Override
        public byte[] finish(BytesBean bean) {
            return bean.stock;
        }

        @Override
        public Encoder<BytesBean> bufferEncoder() {
            return Encoders.bean(BytesBean.class);
        }

        @Override
        public Encoder<byte[]> outputEncoder() {
            return Encoders.BINARY();
        }
    }
}
