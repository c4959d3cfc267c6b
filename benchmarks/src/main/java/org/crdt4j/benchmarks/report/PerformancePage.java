// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.crdt4j.benchmarks.report.Figure.Unit;

/**
 * A page on performance: a template whose cells name the figures, and so also decide what is measured for it.
 *
 * <p>A cell is {@code {{MEASURE CONTENDER SIZE}}}. The contender defaults to {@code OURS} and the size to 0; a final {@code /s} turns a time
 * into a rate. {@code {{origin}}} stands for the machine, the JDK, the commit and the date of the figures that the page shows.
 * {@code {{spread}}} stands for the greatest distance of a fork from its figure on the page, in percent.
 */
public final class PerformancePage {

    private static final String ORIGIN = "{{origin}}";
    private static final String SPREAD = "{{spread}}";
    private static final String WIDE = "†";
    private static final String NOT_MEASURED = "not measured";
    private static final Pattern PLACE = Pattern.compile("\\{\\{(.*?)}}");
    private static final Pattern CELL = Pattern.compile("(\\w+)(?: ([A-Z]\\w*))?(?: (\\d+))?( /s)?");

    /* Plain code does less work, and the last four are this library: in the Kryo of an application, with documents, with an archive of
     * classes, and with a table of cases. */
    private static final List<String> NO_RIVALS =
            List.of(Comparison.FLOOR, "PAUSING_FLOOR", "KRYO", "DOCUMENT", "ARCHIVE", "CASES");

    /**
     * A figure that the page shows.
     *
     * @param measure what is measured
     * @param contender the name of the contender in the benchmarks
     * @param size the size; 0 if the measure has none
     * @param isRate whether a time is shown as operations per second
     */
    public record Cell(Measure measure, String contender, int size, boolean isRate) {

        private static Cell parse(MatchResult place) {
            Matcher parts = CELL.matcher(place.group(1));
            if (!parts.matches()) {
                throw new IllegalArgumentException("the template has " + place.group() + ", which is no cell");
            }
            return new Cell(
                    Measure.valueOf(parts.group(1)),
                    Objects.requireNonNullElse(parts.group(2), Comparison.OURS),
                    Integer.parseInt(Objects.requireNonNullElse(parts.group(3), "0")),
                    parts.group(4) != null);
        }

        /** {@return its figure among some results} */
        public Optional<Figure> in(Results results) {
            return results.figures().stream()
                    .filter(figure -> figure.measure() == measure && figure.size() == size)
                    .filter(figure -> figure.contender().equals(contender))
                    .findFirst();
        }
    }

    private final String template;

    PerformancePage(String template) {
        this.template = template;
    }

    /** {@return the pages of the library and of the extensions as one} */
    public static PerformancePage read() throws IOException {
        return new PerformancePage(library().template + "\n" + extensions().template);
    }

    static PerformancePage library() throws IOException {
        return read("performance.md.in");
    }

    static PerformancePage extensions() throws IOException {
        return read("extensions.md.in");
    }

    /** Returns the table of the README, which repeats some cells of the page. */
    public static PerformancePage readmeTable() throws IOException {
        return read("readme-table.md.in");
    }

    private static PerformancePage read(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(PerformancePage.class.getResourceAsStream(name), name)) {
            return new PerformancePage(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** {@return the cells, in the order of the page} */
    public List<Cell> cells() {
        return PLACE.matcher(template.replace(ORIGIN, "").replace(SPREAD, ""))
                .results()
                .map(Cell::parse)
                .toList();
    }

    /** {@return the page with the figures of a result} A cell without a figure says so. */
    public String render(SuiteResult result) {
        List<Cell> cells = cells();
        String origin = result.source(run ->
                        cells.stream().anyMatch(cell -> cell.in(run.results()).isPresent()))
                .orElse(NOT_MEASURED);
        return PLACE.matcher(template)
                .replaceAll(place -> Matcher.quoteReplacement(
                        switch (place.group()) {
                            case ORIGIN -> origin;
                            case SPREAD -> widestSpread(result.results());
                            default -> text(Cell.parse(place), result.results());
                        }));
    }

    private String widestSpread(Results results) {
        return cells().stream()
                .flatMap(cell -> cell.in(results).stream())
                .flatMap(figure ->
                        results.spread(figure).map(spread -> spread.around(figure.value()) / figure.value()).stream())
                .max(Double::compare)
                .map(share -> (long) Math.ceil(100 * share) + " %")
                .orElse(NOT_MEASURED);
    }

    private static String text(Cell cell, Results results) {
        return cell.in(results).map(figure -> text(cell, figure, results)).orElse(NOT_MEASURED);
    }

    private static String text(Cell cell, Figure figure, Results results) {
        Optional<Spread> spread = results.spread(figure);
        double distance = spread.map(forks -> forks.around(figure.value())).orElse(0.0);
        String number = cell.isRate
                ? Rounded.of(1e9 / figure.value(), Unit.COUNT)
                : Rounded.of(figure.value(), distance, figure.unit());
        return (beatsOurs(figure, results) ? "**" + number + "**" : number)
                + (spread.filter(Spread::isWide).isPresent() ? WIDE : "");
    }

    /* All counts on the page are rates. */
    private static boolean beatsOurs(Figure figure, Results results) {
        return !NO_RIVALS.contains(figure.contender())
                && new Cell(figure.measure(), Comparison.OURS, figure.size(), false)
                        .in(results)
                        .filter(ours -> figure.unit() == Unit.COUNT
                                ? figure.value() > ours.value()
                                : range(figure, results).isBelow(range(ours, results)))
                        .filter(ours ->
                                !Rounded.of(ours.value(), ours.unit()).equals(Rounded.of(figure.value(), ours.unit())))
                        .isPresent();
    }

    private static Spread range(Figure figure, Results results) {
        return results.spread(figure).orElseGet(() -> new Spread(figure.value(), figure.value()));
    }
}
