// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OperationObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A state of every type can be divided into parts that fit into messages. The state is the join of the parts, even if they are lost,
 * repeated or reordered in transit.
 */
@Tag("long")
class DividedStatesTest {

    private static final int STEPS = 100;

    /* a value takes less, including the replicas that have seen it */
    private static final int SMALL = 900;

    private static final Codec CODEC = TypeCase.codec();

    static Stream<TypeCase<?, ?>> types() {
        return EveryType.cases();
    }

    @ParameterizedTest
    @MethodSource("types")
    <T extends Crdt<D, ?>, D extends Delta<D>> void parts_lostDoubledAndInAnyOrder_giveTheWhole(TypeCase<T, D> type) {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            Random random = new Random(seed);
            T object = type.history(random, STEPS).objects().get(0);
            for (int other = 3; other < 40; other++) {
                T stranger = type.create(other);
                object.join(type.mutator().apply(stranger, random));
            }
            if (random.nextBoolean() && object instanceof OperationObject<?, ?, ?, ?> operations) {
                operations.compact(operations.state().base().events());
            }
            D whole = object.state();
            List<D> parts = parts(type.type(), whole);
            String message = type + ", " + parts.size() + " parts, seed " + seed;
            D joined = type.type().bottom();
            List<D> sent = new ArrayList<>(parts);
            sent.removeIf(part -> random.nextInt(3) == 0);
            sent.addAll(parts);
            Collections.shuffle(sent, random);
            for (D part : sent) {
                joined = joined.join(part);
            }
            assertEquals(whole, joined, message);
            T again = type.create(7);
            again.join(joined);
            again.checkInvariants();
            assertEquals(object.value(), again.value(), message);
        }
    }

    /* returns parts that are as small as possible, each decoded like at another replica */
    private static <D extends Delta<D>> List<D> parts(CrdtType<?, D, ?> type, D whole) {
        List<D> parts = new ArrayList<>();
        Deque<D> left = new ArrayDeque<>(List.of(whole));
        while (!left.isEmpty()) {
            D part = left.pop();
            List<D> halves = part.halves();
            halves.forEach(left::push);
            if (halves.isEmpty()) {
                byte[] bytes = CODEC.encode(type.format(), part);
                assertTrue(bytes.length <= SMALL, () -> type.name() + ": " + bytes.length + " bytes in " + part);
                parts.add(CODEC.decode(type.format(), bytes));
            }
        }
        return parts;
    }
}
