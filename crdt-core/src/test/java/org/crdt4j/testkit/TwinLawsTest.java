// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.LateChange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The law of twins for all built-in types: with the default upkeep, and with forgetting within and beyond its time. */
@Tag("thresholds")
final class TwinLawsTest {

    private static final Duration WEEK = Duration.ofDays(7);

    static Set<String> all() {
        return TwinWorkloads.all().keySet();
    }

    static Set<String> plain() {
        return TwinWorkloads.plain().keySet();
    }

    private static TwinLaws of(String workload) {
        return TwinLaws.of(TwinWorkloads.all().get(workload));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("all")
    void defaultUpkeep_changesNoValue(String workload) {
        of(workload).checkAll(workload.hashCode(), Scale.of(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"event times", "counters", "stored cursors"})
    @Tag("slow")
    void defaultUpkeep_changesNoValue_inAFewWorkloads(String workload) {
        of(workload).check(48);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("plain")
    void forgetting_changesNoValue_ifChangesComeWithinItsTime(String workload) {
        of(workload)
                .replicas(builder -> builder.forgetAfter(WEEK))
                .lateBy(WEEK.minusHours(1))
                .checkAll(workload.hashCode(), Scale.of(1));
    }

    /* A history fails if its replicas do not agree. */
    @Tag("long")
    @ParameterizedTest
    @MethodSource("all")
    void changesFromBeforeThatTime_stillConverge(String workload) {
        TwinLaws laws = of(workload).replicas(builder -> builder.forgetAfter(WEEK));
        for (int index = 0; index < Scale.of(1); index++) {
            assertEquals(5, laws.play(workload.hashCode() + index, true).size());
        }
    }

    @Tag("slow")
    @Test
    void changesFromBeforeThatTime_loseNoCharacter_andDoubleNone() {
        for (long seed = 0; seed < Scale.of(1); seed++) {
            Set<Character> typed = new HashSet<>();
            Set<Character> deleted = new HashSet<>();
            List<TwinHistory.Outcome> outcomes = TwinLaws.of(replica -> new TwinLaws.User() {
                        @Override
                        public void change(RandomGenerator random) {
                            var text = replica.text("text");
                            int at = random.nextInt(text.length() + 1);
                            if (at < text.length() && random.nextInt(5) < 2) {
                                deleted.add(text.charAt(at));
                                text.delete(at, at + 1);
                            } else {
                                char fresh = (char) (0x4e00 + typed.size());
                                typed.add(fresh);
                                text.insert(at, String.valueOf(fresh));
                            }
                        }

                        @Override
                        public Object value() {
                            return replica.text("text").toString();
                        }
                    })
                    .replicas(builder -> builder.forgetAfter(WEEK))
                    .play(seed, true);

            typed.removeAll(deleted);
            String text = (String) outcomes.get(outcomes.size() - 1).value();
            assertEquals(
                    typed.stream().sorted().toList(),
                    text.chars().sorted().mapToObj(unit -> (char) unit).toList(),
                    "seed " + seed);
        }
    }

    @Test
    @Tag("long")
    void law_findsAValueThatForgettingHasChanged_ofWhichTheApplicationIsTold() {
        List<LateChange> told = new ArrayList<>();
        TwinLaws laws = of("maps").replicas(builder -> builder.forgetAfter(WEEK).onLateChange(told::add));

        LawViolation violation = assertThrows(LawViolation.class, () -> laws.checkAll(1, 20));

        assertTrue(violation.getMessage().contains("upkeep changes no value, seed "), violation.getMessage());
        assertFalse(told.isEmpty());
    }
}
