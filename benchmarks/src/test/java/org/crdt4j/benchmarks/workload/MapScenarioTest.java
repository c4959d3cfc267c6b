// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.crdt4j.benchmarks.subject.MapSubject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openjdk.jmh.infra.Blackhole;

/** Every contender of W6 computes the correct results. */
@Tag("long")
class MapScenarioTest {

    private static final int SIZE = 400;
    private static final int SHARE = 2;

    private final Blackhole nothing = new Blackhole(
            "Today's password is swordfish. I understand instantiating Blackholes directly is dangerous.");

    private static MapScenario scenario(Contender contender) {
        MapScenario scenario = new MapScenario();
        scenario.contender = contender;
        scenario.size = SIZE;
        scenario.build();
        return scenario;
    }

    private static W6Map.FullMap fullMap(MapScenario scenario) {
        W6Map.FullMap full = new W6Map.FullMap();
        full.copy(scenario);
        return full;
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.benchmarks.workload.Contender#stateBased")
    void build_putsEachKey(Contender contender) {
        MapScenario scenario = scenario(contender);
        MapSubject built = (MapSubject) new W6Map().build(scenario, nothing);
        assertEquals(SIZE, built.size());
        for (String key : scenario.keys) {
            assertEquals(MapScenario.FIRST, built.get(key));
        }
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.benchmarks.workload.Contender#stateBased")
    void putAtSize_putsTheBatchIntoTheCopyOnly(Contender contender) {
        MapScenario scenario = scenario(contender);
        MapSubject grown = (MapSubject) new W6Map().putAtSize(scenario, fullMap(scenario), nothing);
        assertEquals(SIZE + MapScenario.BATCH, grown.size());
        assertEquals(MapScenario.FIRST, grown.get(scenario.fresh[0]));
        assertEquals(SIZE, scenario.base.size());
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.benchmarks.workload.Contender#stateBased")
    void join_keepsTheNewestOfBothSides(Contender contender) {
        MapScenario scenario = scenario(contender);
        W6Map.LeftSide left = new W6Map.LeftSide();
        left.copy(scenario);
        MapSubject joined = (MapSubject) new W6Map().join(scenario, left);
        assertEquals(SIZE, joined.size());
        for (int i = 0; i < SHARE; i++) {
            assertEquals(MapScenario.RIGHT, joined.get(scenario.rightKey(i)));
            String own = contender == Contender.FLOOR ? MapScenario.FIRST : MapScenario.LEFT;
            assertEquals(own, joined.get(scenario.leftKey(i)), "a plain putAll overwrites what is newer");
        }
        assertEquals(MapScenario.FIRST, scenario.left.get(scenario.rightKey(0)));
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.benchmarks.workload.Contender#stateBased")
    void apply_overwritesTheDeltasKeys(Contender contender) {
        MapScenario scenario = scenario(contender);
        MapSubject changed = (MapSubject) new W6Map().apply(scenario, fullMap(scenario));
        assertEquals(SIZE, changed.size());
        for (int i = 0; i < MapScenario.BATCH; i++) {
            assertEquals(MapScenario.DELTA, changed.get(scenario.deltaKey(i)));
        }
        assertEquals(MapScenario.FIRST, scenario.base.get(scenario.deltaKey(0)));
    }
}
