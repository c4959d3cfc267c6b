// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads with a token never go back, for every type and placement of the law of costs. {@link ReadingRun} has the model. */
class MonotonicReadsTest {

    private static final Map<String, List<CostLaws<?>>> LAWS = BuiltinCosts.all();

    static Stream<String> types() {
        return LAWS.keySet().stream();
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("types")
    void readsWithAToken_neverGoBack(String type) {
        check(type, type.hashCode());
    }

    /* one type for each way in which a replica holds objects */
    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"add-wins-set", "pn-counter", "text", "op-add-wins-set"})
    void readsOfCommonTypes_neverGoBack(String type) {
        check(type, -type.hashCode());
    }

    private static void check(String type, long firstSeed) {
        long seed = firstSeed;
        for (CostLaws<?> laws : LAWS.get(type)) {
            check(laws, MonotonicReadsTest::token, seed++ * 1_000_000, Scale.of(1));
        }
    }

    @Test
    void readsWithAVersion_canGoBack() {
        AssertionError violation = assertThrows(
                AssertionError.class, () -> check(LAWS.get("add-wins-set").get(0), MonotonicReadsTest::version, 0, 20));
        assertTrue(violation.getMessage().contains(ReadingRun.OLDER), violation::getMessage);
    }

    private static <T> void check(CostLaws<T> laws, ReadingRun.Tokens tokens, long firstSeed, int runs) {
        long seed = firstSeed;
        for (Placement<T> placement : laws.placements()) {
            for (int run = 0; run < runs; run++, seed++) {
                try {
                    new ReadingRun<>(laws, placement, tokens, seed).run();
                } catch (AssertionError | RuntimeException failure) {
                    throw new AssertionError(placement.name() + ", seed " + seed + ": " + failure, failure);
                }
            }
        }
    }

    private static Predicate<Replica> token(Replica replica) {
        ReadToken token = ReadToken.parse(replica.readToken().toText());
        return other -> {
            try {
                return other.await(token, Duration.ZERO);
            } catch (InterruptedException interruption) {
                throw new AssertionError(interruption);
            }
        };
    }

    private static Predicate<Replica> version(Replica replica) {
        VersionVector version = replica.version();
        return other -> ReadingRun.hasSeen(other, version);
    }
}
