// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.LatticeCrdt;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.LatticeValue;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica holds a lattice type of the application, whose code can throw or be slow. */
class OwnLatticeTypesTest {

    private static final int UNREPORTABLE = 90;
    private static final Lattice<Map<Integer, Optional<Integer>>> BEST = Lattice.mapOf(Lattice.<Integer>maxOf());
    private static final LatticeValue<Map<Integer, Optional<Integer>>> NOTHING =
            new LatticeValue<>(BEST.bottom(), BEST);

    private final CrdtType<Scores, LatticeValue<Map<Integer, Optional<Integer>>>, Integer> type =
            new LatticeType<>("scores", NOTHING, context -> new Scores(), LatticeValue.format(BEST));
    private final InMemoryStorage disk = new InMemoryStorage();
    private final Replica eu = Replica.builder("eu").type(type).storage(disk).open();
    private final Replica us = Replica.builder("us").type(type).open();
    private int reads;
    private UnaryOperator<Map<Integer, Optional<Integer>>> view = TreeMap::new;
    private Runnable failure = () -> {
        throw new ArithmeticException("no report");
    };

    /** The best score of each player. It cannot report one particular score of the player 0. */
    private final class Scores extends LatticeCrdt<LatticeValue<Map<Integer, Optional<Integer>>>, Integer> {

        Scores() {
            super(NOTHING);
        }

        void enter(int players, int points) {
            Map<Integer, Optional<Integer>> scores = new HashMap<>();
            for (int player = 0; player < players; player++) {
                scores.put(player, Optional.of(points));
            }
            commit(new LatticeValue<>(scores, BEST));
        }

        @Override
        public Map<Integer, Optional<Integer>> value() {
            reads++;
            return view.apply(state().value());
        }

        @Override
        protected Integer change(
                LatticeValue<Map<Integer, Optional<Integer>>> before,
                LatticeValue<Map<Integer, Optional<Integer>>> after) {
            int points = after.value().get(0).orElseThrow();
            if (points == UNREPORTABLE) {
                failure.run();
            }
            return points;
        }

        @Override
        public void checkInvariants() {}
    }

    private int best(Replica replica) {
        return replica.object("best", type).read(Scores::value).get(0).orElseThrow();
    }

    private Replica afterACrash() {
        InMemoryStorage copy = new InMemoryStorage();
        disk.loadSnapshot().ifPresent(copy::replaceBy);
        disk.loadRecords().forEach(copy::append);
        return Replica.builder("eu").type(type).storage(copy).open();
    }

    private void assertEverywhere(int points) {
        assertEquals(List.of(points, points, points), List.of(best(eu), best(us), best(afterACrash())));
    }

    private List<Integer> listen() {
        List<Integer> heard = new ArrayList<>();
        eu.onPush(us::receive);
        eu.object("best", type).onChange(event -> heard.add(event.change()));
        eu.object("best", type).update(scores -> scores.enter(1, 40));
        return heard;
    }

    @Test
    void updateWhoseReportThrows_throws_andReachesThePeerAndTheStorage() {
        List<Integer> heard = listen();

        assertThrows(
                ArithmeticException.class,
                () -> eu.object("best", type).update(scores -> scores.enter(1, UNREPORTABLE)));

        assertEverywhere(UNREPORTABLE);
        eu.object("best", type).update(scores -> scores.enter(1, 95));
        assertEverywhere(95);
        assertEquals(List.of(40, 95), heard);
    }

    @ParameterizedTest
    @CsvSource({"true,false", "false,false", "true,true", "false,true"})
    void transactionWhoseReportThrows_isAppliedWhole_andTheExceptionIsLogged(boolean isLocal, boolean isError) {
        if (isError) {
            failure = () -> {
                throw new AssertionError("no report");
            };
        }
        List<Integer> heard = listen();
        us.onPush(eu::receive);

        try (CapturedLog log = new CapturedLog("org.crdt4j.replica")) {
            (isLocal ? eu : us).update(tx -> {
                tx.object("best", type).update(scores -> scores.enter(1, UNREPORTABLE));
                tx.counter("games").increment();
            });
            assertEquals(1, log.with("Scores.change threw").size());
        }

        assertEverywhere(UNREPORTABLE);
        for (Replica replica : List.of(eu, us, afterACrash())) {
            assertEquals(1, replica.counter("games").value());
        }
        eu.object("best", type).update(scores -> scores.enter(1, 95));
        assertEverywhere(95);
        assertEquals(List.of(40, 95), heard);
    }

    @Test
    void audit_acceptsAValueWhoseEntriesCannotBeListed() {
        view = scores -> new AbstractMap<>() {
            @Override
            public Set<Entry<Integer, Optional<Integer>>> entrySet() {
                throw new UnsupportedOperationException("this view only looks keys up");
            }
        };
        us.object("best", type).update(scores -> scores.enter(1, 7));
        Talk.exchange(us, eu);

        Talk.deliver(us, eu, us.parts().audit().orElseThrow());

        assertEquals(0, eu.stats().divergences());
    }

    @Test
    void audit_readsFewMoreObjectsThanItsRangeHas() {
        for (int board = 0; board < 100; board++) {
            us.object("board/" + board, type).update(scores -> scores.enter(500, 7));
        }
        us.digest();
        reads = 0;

        assertTrue(us.parts().audit().isPresent());

        assertTrue(reads >= 10 && reads <= 14, reads + " objects were read, and a range has 10");
    }
}
