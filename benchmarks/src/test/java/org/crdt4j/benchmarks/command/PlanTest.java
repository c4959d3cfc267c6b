// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.PerformancePage;
import org.crdt4j.benchmarks.workload.Contender;
import org.junit.jupiter.api.Test;

/** The steps of a plan, and their estimated time. */
class PlanTest {

    private static final double TEN_MINUTES = 600;

    private static Plan plan(String... typed) throws BenchException {
        return Plan.of(Request.parse(List.of(typed)));
    }

    private static Set<String> values(Plan plan, Measure measure, String parameter) {
        return plan.steps().stream()
                .filter(step -> step.measure() == measure)
                .map(step -> step.parameters().getOrDefault(parameter, ""))
                .collect(Collectors.toSet());
    }

    @Test
    void quick_staysUnderTenMinutes_withAllPeers() throws BenchException {
        Plan plan = plan("--quick");
        assertTrue(plan.seconds() < TEN_MINUTES, () -> "it takes " + Durations.text(plan.seconds()));
        Set<String> contenders = plan.steps().stream()
                .map(step -> step.parameters().getOrDefault("contender", ""))
                .collect(Collectors.toSet());
        for (Contender contender : Contender.values()) {
            assertTrue(contenders.contains(contender.name()), contender.name());
        }
    }

    @Test
    void steps_areThoseThatContendersTakePartIn_each_once() throws BenchException {
        Plan plan = plan("--quick");
        for (Step step : plan.steps()) {
            String contender = step.parameters().get("contender");
            if (contender != null && step.measure() != Measure.COUNTER_OPERATION) {
                int size = Integer.parseInt(
                        step.parameters().getOrDefault("size", step.parameters().getOrDefault("replicas", "0")));
                assertTrue(Contender.valueOf(contender).takesPart(step.measure(), size), step::label);
            }
        }
        Set<String> distinct = plan.steps().stream().map(Step::label).collect(Collectors.toSet());
        assertEquals(plan.steps().size(), distinct.size());
    }

    @Test
    void everyTimedMeasure_isMadeByOneOfTheFullRuns() throws BenchException, IOException {
        Set<Measure> made = plan().steps().stream().map(Step::measure).collect(Collectors.toSet());
        plan("--curves").steps().forEach(step -> made.add(step.measure()));
        plan("--worst").steps().forEach(step -> made.add(step.measure()));
        plan("--replica").steps().forEach(step -> made.add(step.measure()));
        plan("--updates").steps().forEach(step -> made.add(step.measure()));
        plan("--changes").steps().forEach(step -> made.add(step.measure()));
        plan("--service").steps().forEach(step -> made.add(step.measure()));
        PagePart.OPERATIONS.steps(PerformancePage.read(), false).forEach(step -> made.add(step.measure()));
        PagePart.CACHE.steps(PerformancePage.read(), false).forEach(step -> made.add(step.measure()));
        PagePart.EVENTS.steps(PerformancePage.read(), false).forEach(step -> made.add(step.measure()));
        PagePart.RECEIVED.steps(PerformancePage.read(), false).forEach(step -> made.add(step.measure()));
        PagePart.PLAIN.steps(PerformancePage.read(), false).forEach(step -> made.add(step.measure()));
        for (Measure measure : Measure.values()) {
            assertEquals(measure.isTimed(), made.contains(measure), measure::name);
        }
    }

    @Test
    void million_isForOursAndTheFloorInAFullRun() throws BenchException {
        assertEquals(Set.of("1000", "100000", "1000000"), values(plan(), Measure.SET_JOIN, "size"));
        assertEquals(Set.of("1000", "100000"), values(plan("--quick"), Measure.SET_JOIN, "size"));
        for (Step step : plan().steps()) {
            if (step.measure() == Measure.SET_JOIN
                    && "1000000".equals(step.parameters().get("size"))) {
                assertTrue(Set.of("OURS", "FLOOR").contains(step.parameters().get("contender")), step::label);
            }
        }
    }

    @Test
    void curves_goFromAThousandToTenMillion_andFromThreeToTenThousand() throws BenchException {
        Plan plan = plan("--curves");
        assertEquals(
                Set.of("1000", "10000", "100000", "1000000", "10000000"), values(plan, Measure.ELEMENTS_ADD, "size"));
        assertEquals(
                Set.of("3", "10", "100", "1000", "10000"), values(plan, Measure.REPLICAS_COUNTER_JOIN, "replicas"));
        assertEquals(Set.of("1024", "4096", "16384", "65536"), values(plan, Measure.VALUES_PUT, "bytes"));
    }

    @Test
    void page_isCoveredByItsParts_inUnderHalfAnHour() throws IOException, BenchException {
        PerformancePage page = PerformancePage.read();
        List<PerformancePage.Cell> cells = new ArrayList<>();
        double seconds = 0;
        for (PagePart part : PagePart.values()) {
            cells.addAll(part.cells(page));
            if (Request.parse(List.of("--page")).wants(part)) {
                seconds += Plan.seconds(part.steps(page, false), part.probes());
            }
        }
        assertEquals(Set.copyOf(page.cells()), Set.copyOf(cells));
        assertTrue(seconds < TEN_MINUTES * 3, "it takes " + Durations.text(seconds));
    }

    @Test
    void someParts_haveToBeNamed_andKeystrokesTakeAtMostFiveMinutes() throws BenchException {
        for (PagePart part : PagePart.values()) {
            assertEquals(
                    part != PagePart.KEYSTROKES
                            && part != PagePart.CONFIRMED
                            && part != PagePart.OPERATIONS
                            && part != PagePart.MEMORY
                            && part != PagePart.CHECKOUT
                            && part != PagePart.RESTART
                            && part != PagePart.PLAIN
                            && part != PagePart.RECEIVED
                            && part != PagePart.MEMBERS
                            && part != PagePart.REQUESTS
                            && part != PagePart.RECIPES
                            && part != PagePart.EVENTS
                            && part != PagePart.UPKEEP
                            && part != PagePart.BULK
                            && part != PagePart.SKETCH
                            && part != PagePart.SMALL
                            && part != PagePart.RECORDS
                            && part != PagePart.START
                            && part != PagePart.WRITES
                            && part != PagePart.WAYS
                            && part != PagePart.DOCUMENTS
                            && part != PagePart.SERVICE,
                    Request.parse(List.of("--page")).wants(part),
                    part::title);
            assertTrue(Request.parse(List.of("--page", "--only", part.title())).wants(part), part::title);
            assertTrue(Request.parse(List.of("--page", "--only", "all")).wants(part), part::title);
        }
        assertTrue(Plan.seconds(List.of(), PagePart.KEYSTROKES.probes()) <= TEN_MINUTES / 2);
    }

    @Test
    void readme_hasAStepForEachCell_inUnderTenMinutes() throws IOException {
        PerformancePage table = PerformancePage.readmeTable();
        List<Step> steps = Row.stepsOf(PagePart.allRows(table, false));
        assertEquals(table.cells().size(), steps.size());
        assertTrue(Plan.seconds(steps, List.of()) < TEN_MINUTES);
    }

    @Test
    void eachPublishedFigure_hasThreeForks_andIterationsOfASecond() throws IOException {
        for (Step step : Row.stepsOf(PagePart.allRows(PerformancePage.read(), false))) {
            Effort effort = step.effort();
            assertTrue(effort.forks() >= 3 && effort.warmups() >= 2 && effort.millis() >= 1_000, step::label);
        }
    }

    @Test
    void check_isShort_andLeavesOutPeers() throws BenchException {
        Plan plan = plan("--check");
        assertEquals(Set.of("OURS", "FLOOR"), values(plan, Measure.SET_JOIN, "contender"));
        assertEquals(Set.of("OURS"), values(plan, Measure.SERVICE_PUT, "contender"));
        assertTrue(plan.probes().isEmpty());
        assertTrue(plan.seconds() < TEN_MINUTES / 2, () -> "it takes " + Durations.text(plan.seconds()));
    }

    @Test
    void network_isThreePrograms_underSixMinutes() throws BenchException {
        Plan plan = plan("--network");
        assertTrue(plan.steps().isEmpty());
        assertEquals(List.of(Probe.PAIRS, Probe.CLUSTERS, Probe.CONFIRMED), plan.probes());
        assertTrue(plan.seconds() < TEN_MINUTES * 0.6, () -> "it takes " + Durations.text(plan.seconds()));
        assertEquals(List.of(Probe.PAIRS), plan("--network", "--only", "w11").probes());
    }

    @Test
    void spaces_takeUnderNinetySeconds_withoutTheMillion() throws BenchException {
        Plan plan = plan("--spaces");
        assertEquals(
                List.of("spaces", "100000 spaces"),
                plan.probes().stream().map(Probe::title).toList());
        assertTrue(plan.steps().isEmpty() && plan.seconds() < 90, () -> "it takes " + Durations.text(plan.seconds()));
        assertEquals(
                List.of(Probe.manySpaces(1_000_000, Measure.SPACES_MILLION, Measure.SPACES_MILLION_HEAP)),
                plan("--spaces", "--only", "million").probes());
        assertEquals(
                List.of(Probe.spaces(List.of("hot"))),
                plan("--spaces", "--only", "hot").probes());
    }

    @Test
    void changes_takeUnderFiveMinutes_besideTheRelease() throws BenchException {
        Plan plan = plan("--changes");
        assertEquals(Set.of("OURS", "LAST_RELEASE"), values(plan, Measure.CHANGE_NESTED_ADD, "contender"));
        assertEquals(Set.of("300000"), values(plan, Measure.CHANGE_KEYSTROKE_AMONG_MARKS, "size"));
        assertEquals(List.of(Probe.CHANGES), plan.probes());
        assertTrue(plan.seconds() < TEN_MINUTES / 2, () -> "it takes " + Durations.text(plan.seconds()));
    }

    @Test
    void smoke_startsNoProcess() throws BenchException {
        for (String task :
                List.of("--machine=x", "--curves", "--worst", "--replica", "--updates", "--changes", "--service")) {
            Plan plan = plan("--smoke", task);
            assertFalse(plan.steps().isEmpty());
            assertTrue(plan.probes().isEmpty());
            assertTrue(plan.steps().stream().allMatch(step -> step.effort().forks() == 0));
        }
    }

    @Test
    void editors_areMeasuredOnlyOnRequest() throws BenchException {
        assertEquals(List.of(Probe.EDITORS, Probe.KEYSTROKES), plan("--editors").probes());
        assertEquals(
                List.of(Probe.KEYSTROKES),
                plan("--editors", "--only", "keystrokes").probes());
        assertFalse(plan().probes().contains(Probe.EDITORS));
    }

    @Test
    void pattern_meansOneBenchmarkOnly() {
        for (Measure measure : Measure.values()) {
            if (measure.isTimed()) {
                String name = "org.crdt4j.benchmarks." + measure.key();
                Step step = new Step(measure, Map.of(), Effort.SMOKE);
                assertTrue(Pattern.compile(step.pattern()).matcher(name).find(), name);
                assertFalse(
                        Pattern.compile(step.pattern()).matcher(name + "More").find(), name);
            }
        }
    }
}
