// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.op.OperationLog;
import org.crdt4j.op.OperationObject;
import org.crdt4j.op.PureOperationLog;
import org.crdt4j.op.PureSpecification;
import org.crdt4j.sketch.BloomFilter;
import org.crdt4j.sketch.DistinctCount;

/** Every type that a replica can hold: state-based ones, operation-based ones, a user-defined one, and large sketches. */
public final class EveryType {

    private EveryType() {}

    /** Returns the types. */
    public static Stream<TypeCase<?, ?>> cases() {
        return Stream.of(
                        TypeCase.all().stream(),
                        OperationCase.all().stream().map(EveryType::held),
                        Stream.of(
                                held(wishes()),
                                new TypeCase<>(
                                        BloomFilter.type(20_000, 0.01),
                                        (filter, random) -> filter.inOneDelta(
                                                () -> random.longs(50).forEach(filter::add))),
                                new TypeCase<>(
                                        DistinctCount.type(12),
                                        (count, random) -> count.inOneDelta(
                                                () -> random.longs(50).forEach(count::add)))))
                .flatMap(cases -> cases);
    }

    /** Returns a user-defined type. */
    static OperationCase<?, ?, ?> wishes() {
        return new OperationCase<>(
                PureOperationLog.type("wish-list", new WishList(), WireFormat.<String>value()),
                (list, random) -> (random.nextInt(4) == 0 ? "-" : "+") + "wish " + random.nextInt(60));
    }

    /** A set of texts: "+tea" adds one, "-tea" removes it. */
    private static final class WishList implements PureSpecification<String, Set<String>> {

        @Override
        public Set<String> value(List<String> kept) {
            return Set.copyOf(kept);
        }

        @Override
        public boolean makesRedundant(String newer, String older) {
            return newer.substring(1).equals(older.substring(1));
        }

        @Override
        public boolean redundantOnArrival(String operation) {
            return operation.startsWith("-");
        }
    }

    /* the compiler cannot capture wildcards that depend on each other */
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static TypeCase<?, ?> held(OperationCase<?, ?, ?> operations) {
        return held((OpType) operations.type(), (BiFunction) operations.preparer());
    }

    private static <T extends OpCrdt<O, S, C>, O, S extends Delta<S>, C>
            TypeCase<OperationObject<T, O, S, C>, OperationLog<O, S>> held(
                    OpType<T, O, S> type, BiFunction<T, Random, O> preparer) {
        return new TypeCase<>(
                OperationObject.of(type), (live, random) -> live.update(object -> preparer.apply(object, random)));
    }
}
