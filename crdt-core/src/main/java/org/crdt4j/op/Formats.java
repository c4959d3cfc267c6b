// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/** Formats that several operation-based types share. */
final class Formats {

    /** 0 or 1. */
    static final WireFormat<Boolean> FLAG = of((out, flag) -> out.writeCount(flag ? 1 : 0), WireInput::readFlag);

    /** A number that is not negative. */
    static final WireFormat<Long> COUNT = of(WireOutput::writeCount, WireInput::readCount);

    /** A number above 0. */
    static final WireFormat<Long> POSITIVE = of(WireOutput::writeCount, WireInput::readPositive);

    /** Any number. */
    static final WireFormat<Long> SIGNED = of(WireOutput::writeSigned, WireInput::readSigned);

    /** A sum of numbers, in its shortest form. */
    static final WireFormat<BigInteger> SUM =
            of((out, sum) -> out.writeBytes(sum.toByteArray()), in -> sum(in.readBytes()));

    private static final int MAX_SUM_BYTES = 2 * Long.BYTES;

    private Formats() {}

    /** Returns the format of a value for each replica, with the replicas in ascending order. The name of the values is for messages. */
    static <V> WireFormat<Map<ReplicaId, V>> byReplica(String name, WireFormat<V> values) {
        return of((out, map) -> write(map, values, out), in -> read(name, values, in));
    }

    private static <V> void write(Map<ReplicaId, V> map, WireFormat<V> values, WireOutput out) {
        out.writeSize(map.size());
        new TreeMap<>(map).forEach((replica, value) -> {
            out.writeReplica(replica);
            values.write(value, out);
        });
    }

    private static <V> Map<ReplicaId, V> read(String name, WireFormat<V> values, WireInput in) {
        Map<ReplicaId, V> map = new HashMap<>();
        for (int left = in.readSize(); left > 0; left--) {
            ReplicaId replica = in.readReplica();
            if (map.put(replica, values.read(in)) != null) {
                throw WireInput.corrupt("two " + name + " of " + replica);
            }
        }
        return map;
    }

    private static BigInteger sum(byte[] bytes) {
        if (bytes.length == 0 || bytes.length > MAX_SUM_BYTES) {
            throw WireInput.corrupt("a sum of " + bytes.length + " bytes");
        }
        BigInteger sum = new BigInteger(bytes);
        if (!Arrays.equals(sum.toByteArray(), bytes)) {
            throw WireInput.corrupt("a sum that is written too long");
        }
        return sum;
    }

    private static <T> WireFormat<T> of(BiConsumer<WireOutput, T> writer, Function<WireInput, T> reader) {
        return new WireFormat<>() {
            @Override
            public void write(T value, WireOutput out) {
                writer.accept(out, value);
            }

            @Override
            public T read(WireInput in) {
                return reader.apply(in);
            }
        };
    }
}
