// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Headline;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.PerformancePage;
import org.crdt4j.benchmarks.report.PerformancePage.Cell;
import org.crdt4j.benchmarks.report.Section;

/** The parts of the pages on performance. Each is measured and stored by itself, so that it can fail and be repeated alone. */
enum PagePart {
    OPERATIONS(Section.OPERATIONS),
    MEMORY(Section.MEMORY),
    PLAIN(Section.PLAIN),
    RECEIVED(Section.RECEIVED),
    MEMBERS(Section.MEMBERS),
    REQUESTS(Section.REQUESTS),
    RECIPES(Section.RECIPES),
    SERVICE(Section.SERVICE),
    EVENTS(Section.EVENTS),
    UPKEEP(Section.UPKEEP),
    BULK(Section.BULK),
    SKETCH(Section.SKETCH),
    SMALL(Section.SMALL_OBJECTS),
    RECORDS(Section.RECORDS),
    START(Section.START),
    CHECKOUT(Section.CHECKOUT),
    RESTART(Section.RESTART),
    DOCUMENTS(Section.DOCUMENTS),
    WAYS(Section.WAYS),
    OBJECTS(Section.OBJECTS, Section.STORAGE),
    NODES(Section.PAIR, Section.CLUSTER),
    WRITES(Section.WRITES),
    CONFIRMED(Section.CONFIRMED),
    /** The rows of the page that the README shows too. */
    README,
    /** A second run of the README's cells. It is stored apart from the first, and shows how well two runs agree. */
    REPEAT,
    LIBRARIES(Section.WORKLOADS),
    CACHE(Section.CACHE),
    SPACES(Section.SPACES),
    CLIENTS(Section.CLIENTS),
    EDITORS(Section.EDITORS),
    KEYSTROKES(Section.KEYSTROKES);

    private static final int OBJECT_COUNT = 100_000;

    @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
    private final Set<Section> sections;

    PagePart(Section... sections) {
        this.sections = Set.of(sections);
    }

    /** Returns its name for {@code --only}. */
    String title() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a run without {@code --only} measures it. Such a run keeps the stored figures of the other parts. */
    boolean isMeasuredByDefault() {
        return switch (this) {
            case OPERATIONS,
                    MEMORY,
                    PLAIN,
                    RECEIVED,
                    MEMBERS,
                    REQUESTS,
                    RECIPES,
                    SERVICE,
                    EVENTS,
                    UPKEEP,
                    BULK,
                    SKETCH,
                    SMALL,
                    RECORDS,
                    START,
                    CHECKOUT,
                    RESTART,
                    DOCUMENTS,
                    WAYS,
                    WRITES,
                    CONFIRMED,
                    KEYSTROKES -> false;
            case OBJECTS, NODES, README, REPEAT, LIBRARIES, CACHE, SPACES, CLIENTS, EDITORS -> true;
        };
    }

    /** Returns the result in which its figures are stored. */
    Section.Kind kind() {
        return this == REPEAT ? Section.Kind.REPEAT : Section.Kind.PAGE;
    }

    List<Cell> cells(PerformancePage page) {
        return page.cells().stream()
                .filter(cell -> this == REPEAT ? Headline.cells().contains(cell) : has(cell.measure()))
                .toList();
    }

    /* A part measures either the library or an extension, so that each page has its own origin. */
    private boolean has(Measure measure) {
        if (Headline.has(measure)) {
            return this == README;
        }
        return measure == Measure.SERVICE_SPACE_GET ? this == SPACES : sections.contains(measure.section());
    }

    /** Returns a step for each cell that JMH measures, in the rows of the page. */
    List<Row> rows(PerformancePage page, boolean isSmoke) {
        Set<Cell> own = Set.copyOf(cells(page));
        return page.rows().stream()
                .map(cells -> new Row(cells.stream()
                        .filter(cell -> own.contains(cell) && cell.measure().isTimed())
                        .map(cell -> new Step(
                                cell.measure(), parameters(cell), isSmoke ? Effort.SMOKE : PageEfforts.of(cell)))
                        .toList()))
                .filter(row -> !row.steps().isEmpty())
                .toList();
    }

    List<Step> steps(PerformancePage page, boolean isSmoke) {
        return Row.stepsOf(rows(page, isSmoke));
    }

    /** Returns the rows of all parts for the cells of a page, each once. */
    static List<Row> allRows(PerformancePage page, boolean isSmoke) {
        return Stream.of(values())
                .filter(part -> part != REPEAT)
                .flatMap(part -> part.rows(page, isSmoke).stream())
                .toList();
    }

    /** Returns the programs that measure the other cells. */
    List<Probe> probes() {
        return switch (this) {
            case PLAIN, RECEIVED, SERVICE, EVENTS, README, REPEAT, CACHE -> List.of();
            case OBJECTS ->
                List.of(
                        Probe.replicas(List.of("" + OBJECT_COUNT)).taking(12),
                        Probe.storage(OBJECT_COUNT).briefly(13));
            case NODES -> List.of(Probe.PAIRS.briefly(10), Probe.CLUSTERS.briefly(40));
            case OPERATIONS -> List.of(Probe.MESSAGES);
            case MEMORY -> List.of(Probe.ELEMENTS);
            case UPKEEP -> List.of(Probe.UPKEEP);
            case BULK -> List.of(Probe.BULK);
            case SKETCH -> List.of(Probe.SKETCH);
            case SMALL -> List.of(Probe.SMALL);
            case RECORDS -> List.of(Probe.RECORDS);
            case START -> List.of(Probe.START);
            case CHECKOUT -> List.of(Probe.checkout(1_000), Probe.checkout(10_000));
            case RESTART -> List.of(Probe.restart(1_000), Probe.restart(10_000));
            case DOCUMENTS -> List.of(Probe.DOCUMENTS);
            case WAYS -> List.of(Probe.WAYS);
            case MEMBERS -> List.of(Probe.members("OURS"), Probe.members("HAZELCAST"));
            case REQUESTS ->
                Stream.of("OURS", "HAZELCAST", "FLOOR", "CASES", "PEKKO")
                        .map(Probe::requests)
                        .toList();
            case RECIPES -> List.of(Probe.recipes("OURS"), Probe.recipes("REDIS"));
            case WRITES -> List.of(Probe.WRITES);
            case CONFIRMED -> List.of(Probe.CONFIRMED);
            case LIBRARIES -> List.of(Probe.SIZES.briefly(4));
            case CLIENTS -> List.of(Probe.CLIENTS);
            case EDITORS -> List.of(Probe.EDITORS);
            case KEYSTROKES -> List.of(Probe.KEYSTROKES);
            case SPACES ->
                List.of(
                        Probe.spaces(List.of("writes", "listener", "load", "heap")),
                        Probe.manySpaces(OBJECT_COUNT, Measure.SPACES_MANY, Measure.SPACES_MANY_HEAP));
        };
    }

    private static Map<String, String> parameters(Cell cell) {
        Map<String, String> parameters = new HashMap<>();
        if (!Set.of(Section.EVENTS, Section.CACHE).contains(cell.measure().section())) {
            parameters.put("contender", cell.contender());
        }
        if (cell.size() > 0) {
            parameters.put(cell.measure().section() == Section.SERVICE ? "threads" : "size", "" + cell.size());
        }
        return parameters;
    }
}
