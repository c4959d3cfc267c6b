// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.AggregateFunction;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeHint;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.configuration.StateBackendOptions;
import org.apache.flink.streaming.api.datastream.AllWindowedStream;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.windowing.assigners.SlidingEventTimeWindows;
import org.apache.flink.streaming.api.windowing.windows.TimeWindow;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The forms of a Flink job of which the manual warns, each beside the form that it recommends. */
@Timeout(600)
@SuppressWarnings("serial") // the functions are serialized only within one run
class FlinkMistakesTest {

    private static final int RECORDS = 200;

    @Test
    void slidingWindows_areRightWithAnAggregateFunction_andWrongWithReduce() throws Exception {
        List<Long> sums = List.of(1L, 1L + 2, 2L + 3, 3L);
        assertEquals(sums, windowsOfTwo().aggregate(new MergeIntoANewCounter()).executeAndCollect(10));
        assertNotEquals(
                sums,
                windowsOfTwo().reduce(PnCounter::merge).map(PnCounter::value).executeAndCollect(10));
    }

    @Test
    void stateInRocksDb_growsWithEachRecordAsAnObject_butNotAsAColumn() throws Exception {
        int ofTheObject = lastResultOf("rocksdb", new CounterAsObject());
        int ofTheColumn = lastResultOf("rocksdb", new CounterAsColumn());
        assertTrue(ofTheObject > RECORDS * Long.BYTES, "the object has " + ofTheObject + " bytes");
        assertTrue(ofTheColumn < 100, "the row has " + ofTheColumn + " bytes");
    }

    @Test
    void setOnTheHeap_isEncodedForEachRecordAsAColumn_butNotAsAnObject() throws Exception {
        Tag.ENCODED.set(0);
        assertEquals(RECORDS, lastResultOf("hashmap", new SetAsColumn()));
        assertTrue(Tag.ENCODED.get() > RECORDS * RECORDS / 2, Tag.ENCODED + " elements were encoded");

        SetAsObject.COPIES.set(0);
        assertEquals(RECORDS, lastResultOf("hashmap", new SetAsObject()));
        assertEquals(1, SetAsObject.COPIES.get());
    }

    private static DataStream<Long> numbersUpTo(int last, String backend) {
        return StreamExecutionEnvironment.createLocalEnvironment(
                        1, LocalFlink.settings().set(StateBackendOptions.STATE_BACKEND, backend))
                .fromSequence(1, last);
    }

    /* The record of second n is a counter of n units. */
    private static AllWindowedStream<PnCounter, TimeWindow> windowsOfTwo() {
        return numbersUpTo(3, "hashmap")
                .assignTimestampsAndWatermarks(
                        WatermarkStrategy.<Long>noWatermarks().withTimestampAssigner((number, none) -> number * 1000))
                .map(units -> {
                    PnCounter counter = new PnCounter();
                    counter.increment(units);
                    return counter;
                })
                .windowAll(SlidingEventTimeWindows.of(Duration.ofSeconds(2), Duration.ofSeconds(1)));
    }

    private static int lastResultOf(String backend, RichMapFunction<Long, Integer> function) throws Exception {
        return numbersUpTo(RECORDS, backend)
                .keyBy(number -> "tea")
                .map(function)
                .executeAndCollect(RECORDS + 1)
                .get(RECORDS - 1);
    }

    private static final class MergeIntoANewCounter implements AggregateFunction<PnCounter, PnCounter, Long> {
        @Override
        public PnCounter createAccumulator() {
            return new PnCounter();
        }

        @Override
        public PnCounter add(PnCounter counter, PnCounter sum) {
            return sum.merge(counter);
        }

        @Override
        public PnCounter merge(PnCounter sum, PnCounter other) {
            return sum.merge(other);
        }

        @Override
        public Long getResult(PnCounter sum) {
            return sum.value();
        }
    }

    private abstract static class WithState<S> extends RichMapFunction<Long, Integer> {
        private final TypeInformation<S> type;
        transient ValueState<S> state;

        WithState(TypeInformation<S> type) {
            this.type = type;
        }

        @Override
        public void open(OpenContext context) {
            state = getRuntimeContext().getState(new ValueStateDescriptor<>("state", type));
        }
    }

    /** Returns the size of its counter in bytes. */
    private static final class CounterAsObject extends WithState<PnCounter> {
        CounterAsObject() {
            super(TypeInformation.of(PnCounter.class));
        }

        @Override
        public Integer map(Long units) throws IOException {
            PnCounter counter = Objects.requireNonNullElseGet(state.value(), PnCounter::new);
            counter.increment(units);
            state.update(counter);
            return Codec.standard().save(counter).length;
        }
    }

    /** Returns the size of its row in bytes. */
    private static final class CounterAsColumn extends WithState<byte[]> {
        CounterAsColumn() {
            super(TypeInformation.of(byte[].class));
        }

        @Override
        public Integer map(Long units) throws IOException {
            state.update(FlinkRows.Booking.STOCK.update(state.value(), counter -> counter.increment(units)));
            return state.value().length;
        }
    }

    /** An element that counts how often it is encoded. */
    private record Tag(long number) {
        static final AtomicInteger ENCODED = new AtomicInteger();

        Long encode() {
            ENCODED.incrementAndGet();
            return number;
        }
    }

    /** Returns the number of elements. */
    private static final class SetAsColumn extends WithState<byte[]> {
        static final Column<AddWinsSet<Tag>> TAGS = Codec.builder()
                .register(Tag.class, 100, Tag::encode, Tag::new)
                .build()
                .column(AddWinsSet.type(), "eu-job");

        SetAsColumn() {
            super(TypeInformation.of(byte[].class));
        }

        @Override
        public Integer map(Long number) throws IOException {
            state.update(TAGS.update(state.value(), tags -> tags.add(new Tag(number))));
            return TAGS.read(state.value()).size();
        }
    }

    /** Returns the number of elements, and counts the different objects that Flink has given it. */
    private static final class SetAsObject extends WithState<AddWinsSet<Long>> {
        static final AtomicInteger COPIES = new AtomicInteger();
        private transient AddWinsSet<Long> previous;

        SetAsObject() {
            super(TypeInformation.of(new TypeHint<AddWinsSet<Long>>() {}));
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // a copy would be equal
        public Integer map(Long number) throws IOException {
            AddWinsSet<Long> tags = Objects.requireNonNullElseGet(state.value(), AddWinsSet::new);
            if (tags != previous) {
                COPIES.incrementAndGet();
            }
            previous = tags;
            tags.add(number);
            state.update(tags);
            return tags.size();
        }
    }
}
