// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.crdt4j.benchmarks.subject.SetSubject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openjdk.jmh.infra.Blackhole;

/** Every contender of W3 to W5 computes the correct results. */
@Tag("long")
class SetScenarioTest {

    private static final int SIZE = 400;
    private static final int SHARE = 2;

    private final Blackhole nothing = new Blackhole(
            "Today's password is swordfish. I understand instantiating Blackholes directly is dangerous.");

    private static SetScenario scenario(Contender contender) {
        SetScenario scenario = new SetScenario();
        scenario.contender = contender;
        scenario.size = SIZE;
        scenario.build();
        return scenario;
    }

    private static W3SetAdd.FullSet fullSet(SetScenario scenario) {
        W3SetAdd.FullSet full = new W3SetAdd.FullSet();
        full.copy(scenario);
        return full;
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.benchmarks.workload.Contender#stateBased")
    void build_addsEachElement(Contender contender) {
        SetScenario scenario = scenario(contender);
        SetSubject built = (SetSubject) new W3SetAdd().build(scenario, nothing);
        assertHolds(built, scenario.elements);
        assertEquals(SIZE, built.size());
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.benchmarks.workload.Contender#stateBased")
    void addAtSize_addsTheBatchToTheCopyOnly(Contender contender) {
        SetScenario scenario = scenario(contender);
        SetSubject grown = (SetSubject) new W3SetAdd().addAtSize(scenario, fullSet(scenario), nothing);
        assertHolds(grown, scenario.fresh);
        assertEquals(SIZE + SetScenario.BATCH, grown.size());
        assertEquals(SIZE, scenario.base.size());
        assertFalse(scenario.base.contains(scenario.fresh[0]));
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.benchmarks.workload.Contender#stateBased")
    void join_bringsWhatTheOtherSideAdded_andRemovesWhatItRemoved(Contender contender) {
        SetScenario scenario = scenario(contender);
        W4SetJoin.LeftSide left = new W4SetJoin.LeftSide();
        left.copy(scenario);
        assertEquals(SIZE + SHARE, left.set.size());
        SetSubject joined = (SetSubject) new W4SetJoin().join(scenario, left);
        assertEquals(SHARE, scenario.removed.length);
        if (contender == Contender.FLOOR) {
            assertEquals(SIZE + 2 * SHARE, joined.size(), "a union removes nothing");
        } else {
            assertEquals(SIZE + SHARE, joined.size());
            for (String removed : scenario.removed) {
                assertFalse(joined.contains(removed));
            }
        }
        assertEquals(SIZE + SHARE, scenario.left.size());
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.benchmarks.workload.Contender#stateBased")
    void apply_addsWhatTheDeltasAdd(Contender contender) {
        SetScenario scenario = scenario(contender);
        W5SetDelta.FullSet full = new W5SetDelta.FullSet();
        full.copy(scenario);
        SetSubject grown = (SetSubject) new W5SetDelta().apply(scenario, full);
        assertEquals(SIZE + SetScenario.BATCH, grown.size());
        assertHolds(grown, scenario.elements);
        assertEquals(SIZE, scenario.base.size());
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.benchmarks.workload.Contender#stateBased")
    void loadedState_joinsLikeTheOriginal_andAnUnrelatedOneAddsAllItsElements(Contender contender) {
        SetScenario scenario = scenario(contender);
        W4SetJoin.LeftSide left = new W4SetJoin.LeftSide();
        W4SetJoin.Loaded loaded = new W4SetJoin.Loaded();
        W4SetJoin.Unrelated unrelated = new W4SetJoin.Unrelated();
        loaded.build(scenario);
        unrelated.build(scenario);

        left.copy(scenario);
        new W4SetJoin().joinLoaded(loaded, left);
        assertEquals(SIZE + (contender == Contender.FLOOR ? 2 : 1) * SHARE, left.set.size());
        assertEquals(contender == Contender.FLOOR, left.set.contains(scenario.removed[0]));

        left.copy(scenario);
        new W4SetJoin().joinUnrelated(unrelated, left);
        assertEquals(2 * SIZE + SHARE, left.set.size());
    }

    private static void assertHolds(SetSubject set, String[] elements) {
        for (String element : elements) {
            assertTrue(set.contains(element), element);
        }
    }
}
