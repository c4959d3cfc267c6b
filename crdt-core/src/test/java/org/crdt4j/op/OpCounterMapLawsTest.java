// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.causality.DotMap;
import org.crdt4j.counter.CountStore;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.testkit.Event;
import org.crdt4j.testkit.History;
import org.crdt4j.testkit.OperationLaws;
import org.crdt4j.testkit.Subject;

/** As long as no key is removed, a map of counters has the same counts with operations, deltas and whole states. */
@Tag("laws")
public final class OpCounterMapLawsTest {

    private static final List<String> KEYS = List.of("k", "l", "m");

    /** Counts a key by an amount. */
    record Count(String key, long amount) {}

    private static Subject<
                    CounterMap<String>,
                    Causal<DotMap<String, CountStore>>,
                    MapChange<String, ValueChange<BigInteger>>,
                    Count>
            counting() {
        return Subject.of(
                        CounterMap.<String>type(),
                        (random, map) -> new Count(KEYS.get(random.nextInt(KEYS.size())), random.nextLong(-5, 10)),
                        (map, count) -> map.increment(count.key, count.amount),
                        OpCounterMapLawsTest::counts)
                .carrying(OpCounterMapLawsTest::carries);
    }

    private static Map<String, BigInteger> counts(History<Count> history) {
        Map<String, BigInteger> counts = new HashMap<>();
        history.operations()
                .forEach(count -> counts.merge(count.key, BigInteger.valueOf(count.amount), BigInteger::add));
        return counts;
    }

    private static boolean carries(Event<Count> event, Event<Count> earlier) {
        return event.origin().equals(earlier.origin()) && event.operation().key.equals(earlier.operation().key);
    }

    @Property
    void laws(@ForAll long seed) {
        OperationLaws.of(
                        counting(), OpCounterMap.<String>type(), (map, count) -> map.increment(count.key, count.amount))
                .check(seed);
    }
}
