// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Generates the page on performance: a handwritten template with tables and missed targets from the stored results. */
final class PerformancePage {

    private static final String TEMPLATE = "performance.md.in";
    private static final Pattern PLACE = Pattern.compile("\\{\\{([a-z ]+)}}");
    private static final String LINK = "link ";
    private static final String RESULTS = "../../benchmarks/results/";
    private static final String NOT_YET = "No run of this has been kept yet.\n";

    private final Archive archive;

    private PerformancePage(Archive archive) {
        this.archive = archive;
    }

    /** Generates the page. */
    static String render(Archive archive) throws IOException {
        try (var in = PerformancePage.class.getResourceAsStream(TEMPLATE)) {
            if (in == null) {
                throw new IllegalStateException("no " + TEMPLATE + " beside " + PerformancePage.class);
            }
            return render(new String(in.readAllBytes(), StandardCharsets.UTF_8), archive);
        }
    }

    /** Fills the placeholders of a template. */
    static String render(String template, Archive archive) {
        PerformancePage page = new PerformancePage(archive);
        return PLACE.matcher(template)
                .replaceAll(place ->
                        Matcher.quoteReplacement(page.fill(place.group(1)).stripTrailing()));
    }

    private String fill(String place) {
        if (place.startsWith(LINK)) {
            return links(Section.valueOf(place.substring(LINK.length()).toUpperCase(Locale.ROOT)));
        }
        return switch (place) {
            case "workloads" ->
                shown(Section.WORKLOADS).map(PerformancePage::workloads).orElse(NOT_YET);
            case "behind" ->
                shown(Section.WORKLOADS).map(PerformancePage::behind).orElse(NOT_YET);
            case "delivery" -> table(Section.DELIVERY, OwnTables::delivery);
            case "objects" -> figures(Section.OBJECTS);
            case "updates" -> figures(Section.UPDATES);
            case "changes" -> table(Section.CHANGES, OwnTables::changes);
            case "storage" -> figures(Section.STORAGE);
            case "pair" -> table(Section.PAIR, NetworkTables::pair);
            case "cluster" -> table(Section.CLUSTER, NetworkTables::cluster);
            case "simulated" -> figures(Section.SIMULATED);
            case "spaces" ->
                table(Section.SPACES, results -> RunPages.spaces(results).targets());
            case "networkbehind" ->
                shown(Section.CLUSTER).map(PerformancePage::behind).orElse(NOT_YET);
            default -> throw new IllegalArgumentException("the template asks for {{" + place + "}}, which is unknown");
        };
    }

    /** Links to the pages of a section, one for each JDK. */
    private String links(Section section) {
        List<String> links = new ArrayList<>();
        for (SuiteResult result : archive.onEachJdk(section)) {
            links.add("[JDK " + result.jdkRelease() + ", " + result.dates() + "](" + RESULTS + result.name() + ".md)");
        }
        return links.isEmpty() ? "not measured yet" : String.join(" and ", links);
    }

    private static String workloads(SuiteResult result) {
        return new Table(RunPages.workloads(result)).summary().markdown()
                + sources(result, Section.WORKLOADS)
                + (result.failed().isEmpty() ? "" : "\nWithout a figure:\n\n" + RunPages.list(result.failed()));
    }

    /** Formats machine, JDK and commit of each run with figures of a section, with a link to the settings and all figures. */
    private static String sources(SuiteResult result, Section section) {
        List<Run> runs = result.runs().stream()
                .map(run -> run.keeping(measure -> measure.section() == section))
                .filter(run -> !run.results().figures().isEmpty())
                .toList();
        StringBuilder text = new StringBuilder();
        for (Run run : runs) {
            text.append("\n" + (runs.size() == 1 ? "" : run.rows()) + "Machine: " + run.machine() + ". JDK " + run.jdk()
                    + ". Commit " + run.commit() + ", " + run.date() + ", " + run.mode()
                    + " run ([settings and all figures](" + RESULTS + result.name() + ".md)).\n");
        }
        return text.toString();
    }

    private static String behind(SuiteResult result) {
        List<String> lines = RunPages.behind(result);
        return lines.isEmpty() ? "Nowhere in this run.\n" : RunPages.list(lines);
    }

    private String figures(Section section) {
        return table(section, results -> RunPages.figures(results, section));
    }

    private String table(Section section, Function<Results, Grid> maker) {
        return shown(section)
                .map(result -> maker.apply(result.results()).markdown() + sources(result, section))
                .orElse(NOT_YET);
    }

    /** Returns the result on the oldest JDK: the page shows one JDK, and links to the others. */
    private Optional<SuiteResult> shown(Section section) {
        return archive.onEachJdk(section).stream().findFirst();
    }
}
