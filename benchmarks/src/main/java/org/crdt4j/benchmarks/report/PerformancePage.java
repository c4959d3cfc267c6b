// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A page on performance: a template whose cells name the figures, and so also decide what is measured for it.
 *
 * <p>A cell is {@code {{MEASURE CONTENDER SIZE}}}. The contender defaults to {@code OURS} and the size to 0; a final {@code /s} turns a time
 * into a rate. A template can also have these places:
 *
 * <ul>
 *   <li>{@code {{ratio MEASURE CONTENDER SIZE}}} is the figure of that cell, divided by ours.
 *   <li>{@code {{origin}}} names the machine, the JDK, the commit and the date of the figures that the page shows.
 *   <li>{@code {{headline}}} and {@code {{agreement}}} are the sentences of {@link Headline}.
 *   <li>{@code {{recipes}}} is the sentence of {@link BesideRedis}.
 *   <li>{@code {{ways time}}}, {@code {{ways bytes}}} and {@code {{ways release}}} are the tables of {@link WayTables}.
 *   <li>{@code {{loss MEASURE SIZE: WORDS}}} is a sentence for each other library that has a lower figure than ours, and otherwise nothing.
 *       It keeps a loss on a page whose row is on another page. The words name the figure.
 *   <li>{@code {{warm-up}}} and {@code {{rotation}}} say how JMH ran; see {@link StoredMethod}.
 *   <li>{@code {{if PART before N}}...{{else}}...{{end}}} shows the first text while the stored figures of a part have a {@link Run#method}
 *       below N, and the second one otherwise.
 * </ul>
 */
public final class PerformancePage {

    static final String NOT_MEASURED = "not measured";

    private static final String RATIO = "ratio ";
    private static final String WAYS = "ways ";
    private static final String LOSS = "loss ";
    private static final Pattern PLACE = Pattern.compile("\\{\\{(.*?)}}");
    private static final Pattern NO_CELL = Pattern.compile(
            "origin|headline|agreement|recipes|warm-up|rotation|ways .*|ratio .*|loss .*|if .*|else|end");
    private static final Pattern CELL = Pattern.compile("(\\w+)(?: ([A-Z]\\w*))?(?: (\\d+))?( /s)?");
    private static final Pattern CHOICE =
            Pattern.compile("(?s)\\{\\{if (\\w+) before (\\d+)}}(.*?)(?:\\{\\{else}}(.*?))?\\{\\{end}}");

    /* A figure of a single run has no forks that would show its noise, so a peer has to win by this factor. */
    static final double MARGIN = 1.25;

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

        static Cell parse(String place) {
            Matcher parts = CELL.matcher(place);
            if (!parts.matches()) {
                throw new IllegalArgumentException("the template has {{" + place + "}}, which is no cell");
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

        /** Returns the cell of the same row for another contender. */
        Cell of(String other) {
            return new Cell(measure, other, size, isRate);
        }

        /** Returns its figure, divided by ours. */
        Optional<Double> ratioIn(Results results) {
            return in(results)
                    .flatMap(figure -> of(Comparison.OURS).in(results).map(ours -> figure.value() / ours.value()));
        }
    }

    private final String template;

    PerformancePage(String template) {
        this.template = template;
    }

    /** {@return all pages as one} */
    public static PerformancePage read() throws IOException {
        return new PerformancePage(
                String.join("\n", library().template, further().template, extensions().template, recipes().template));
    }

    static PerformancePage library() throws IOException {
        return read("performance.md.in");
    }

    static PerformancePage further() throws IOException {
        return read("figures.md.in");
    }

    static PerformancePage extensions() throws IOException {
        return read("extensions.md.in");
    }

    static PerformancePage recipes() throws IOException {
        return read("recipes.md.in");
    }

    /** Returns the sentences below the table of the README, which repeat some cells of other parts. */
    static PerformancePage readmeCosts() throws IOException {
        return read("readme-costs.md.in");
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
        return rows().stream().flatMap(List::stream).toList();
    }

    /** {@return the cells of each line that has any} */
    public List<List<Cell>> rows() {
        return template.lines()
                .map(line -> PLACE.matcher(line)
                        .results()
                        .map(place -> place.group(1))
                        .filter(place -> !NO_CELL.matcher(place).matches())
                        .map(Cell::parse)
                        .toList())
                .filter(cells -> !cells.isEmpty())
                .toList();
    }

    /** {@return the page with the figures of a result} A cell without a figure says so. */
    public String render(SuiteResult result) {
        return render(result, Optional.empty());
    }

    /** Returns the page with the figures of a result, and with a second run of the README's cells if there is one. */
    String render(SuiteResult result, Optional<SuiteResult> repeat) {
        StoredMethod method = new StoredMethod(result);
        String chosen = CHOICE.matcher(template).replaceAll(choice -> {
            boolean isEarlier = method.isBefore(choice.group(1), Integer.parseInt(choice.group(2)));
            return Matcher.quoteReplacement(Objects.requireNonNullElse(choice.group(isEarlier ? 3 : 4), ""));
        });
        return PLACE.matcher(chosen)
                .replaceAll(place -> Matcher.quoteReplacement(
                        switch (place.group(1)) {
                            case "origin" -> origin(result);
                            case "headline" ->
                                Headline.sentence(Stream.concat(Stream.of(result), repeat.stream())
                                        .map(SuiteResult::results)
                                        .toList());
                            case "recipes" -> BesideRedis.sentence(result.results());
                            case "agreement" -> Headline.agreement(result, repeat);
                            case "warm-up" -> method.warmUp();
                            case "rotation" -> method.rotation();
                            default -> text(place.group(1), result.results()).orElse(NOT_MEASURED);
                        }));
    }

    private String origin(SuiteResult result) {
        List<Cell> cells = cells();
        boolean hasWays = template.contains("{{" + WAYS);
        return result.source(run ->
                        (hasWays && !run.results().figures(Section.WAYS).isEmpty())
                                || cells.stream()
                                        .anyMatch(cell -> cell.in(run.results()).isPresent()))
                .orElse(NOT_MEASURED);
    }

    private static Optional<String> text(String place, Results results) {
        if (place.startsWith(RATIO)) {
            return Cell.parse(place.substring(RATIO.length())).ratioIn(results).map(ratio -> Rounded.of(ratio) + "×");
        }
        if (place.startsWith(WAYS)) {
            return new WayTables(results).named(place.substring(WAYS.length()));
        }
        if (place.startsWith(LOSS)) {
            String[] parts = place.substring(LOSS.length()).split(": ", 2);
            return Optional.of(Cell.parse(parts[0])
                    .in(results)
                    .map(ours -> losses(ours, parts[1], results))
                    .orElse(""));
        }
        Cell cell = Cell.parse(place);
        return cell.in(results).map(figure -> {
            String number = cell.isRate ? Rounded.of(1e9 / figure.value()) : Rounded.of(figure.value(), figure.unit());
            return isBold(cell, figure, results) ? "**" + number + "**" : number;
        });
    }

    private static String losses(Figure ours, String words, Results results) {
        String own = Rounded.of(ours.value(), ours.unit());
        return results.figures().stream()
                .filter(peer -> peer.measure() == ours.measure() && peer.size() == ours.size())
                .filter(peer -> !NO_RIVALS.contains(peer.contender()) && peer.value() < ours.value())
                .filter(peer -> !Rounded.of(peer.value(), peer.unit()).equals(own))
                .map(peer -> " " + Contenders.name(peer.contender()) + " has a lower " + words + ": "
                        + Rounded.of(peer.value(), peer.unit()) + ", where ours is " + own + ".")
                .collect(Collectors.joining());
    }

    private static boolean isBold(Cell cell, Figure figure, Results results) {
        return !NO_RIVALS.contains(cell.contender)
                && cell.of(Comparison.OURS)
                        .in(results)
                        .filter(ours -> beats(figure, ours, results))
                        .filter(ours ->
                                !Rounded.of(ours.value(), ours.unit()).equals(Rounded.of(figure.value(), ours.unit())))
                        .isPresent();
    }

    private static boolean beats(Figure peer, Figure ours, Results results) {
        return switch (peer.unit()) {
            case BYTES -> peer.value() < ours.value();
            case COUNT ->
                peer.measure() == Measure.QUIET_COLLECTIONS
                        ? MARGIN * peer.value() < ours.value()
                        : peer.value() > MARGIN * ours.value(); // the other counts of peers are rates
            case NANOSECONDS ->
                results.spread(peer)
                        .flatMap(forks -> results.spread(ours).map(forks::isBelow))
                        .orElse(MARGIN * peer.value() < ours.value());
        };
    }
}
