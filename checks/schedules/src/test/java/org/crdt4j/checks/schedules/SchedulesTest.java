// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.checks.schedules.control.Explorer;
import org.crdt4j.checks.schedules.control.Scenario;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Each scenario has the right results under each schedule, and only reviewed races. {@code -Dschedules=node,await} selects scenarios. */
@Tag("long")
class SchedulesTest {

    /** Returns the simple name of the class that lists the scenarios. */
    String list() {
        return "Scenarios";
    }

    /* These runs need large objects, and take several times as long. */
    @TestFactory
    Stream<DynamicTest> usualThresholds() throws Exception {
        return testsOf(new Explorer(true), 3);
    }

    @TestFactory
    Stream<DynamicTest> smallObjectsOnThePathsOfLargeOnes() throws Exception {
        return testsOf(new Explorer(false), 1);
    }

    private Stream<DynamicTest> testsOf(Explorer explorer, int divisor) throws Exception {
        Map<String, Scenario> all = explorer.scenarios(list());
        String chosen = System.getProperty("schedules", String.join(",", all.keySet()));
        return Stream.of(chosen.split(","))
                .map(name -> DynamicTest.dynamicTest(name, () -> {
                    assertTrue(all.containsKey(name), "the scenarios are " + all.keySet());
                    check(explorer, name, all.get(name), divisor);
                }));
    }

    private static void check(Explorer explorer, String name, Scenario scenario, int divisor) throws Exception {
        Set<String> earlier = explorer.races().keySet();
        long start = System.nanoTime();
        long[] seeds = Scale.seeds(scenario.plans() / divisor);
        for (long seed : seeds) {
            assertDoesNotThrow(() -> explorer.explore(scenario, seed), "-Dschedules=" + name);
        }
        Map<String, Set<String>> races = explorer.races();
        races.keySet().removeAll(earlier);
        System.out.println(name + ": " + seeds.length + " plans in " + (System.nanoTime() - start) / 1_000_000
                + " ms, new races: " + races.keySet());
        ReviewedRaces.check(races);
    }

    @Test
    void reviewedFields_exist() throws Exception {
        for (String name : ReviewedRaces.names()) {
            int dot = name.lastIndexOf('.');
            int of = name.indexOf(" of ");
            String type = "org.crdt4j." + (of < 0 ? name.substring(0, dot) : name.substring(of + " of ".length()));
            Class<?> holder = Class.forName(type, false, getClass().getClassLoader());
            assertTrue(
                    of >= 0
                            || Stream.of(holder.getDeclaredFields())
                                    .anyMatch(field -> field.getName().equals(name.substring(dot + 1))),
                    name);
        }
    }
}
