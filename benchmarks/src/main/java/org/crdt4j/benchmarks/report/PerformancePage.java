// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Generates the page on performance: a handwritten template with tables and missed targets from the newest runs. */
final class PerformancePage {

    private static final String TEMPLATE = "performance.md.in";
    private static final Pattern PLACE = Pattern.compile("\\{\\{([a-z ]+)}}");
    private static final String LINK = "link ";
    private static final String RESULTS = "../benchmarks/results/";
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
            case "workloads" -> newest(Section.WORKLOADS).map(this::workloads).orElse(NOT_YET);
            case "behind" ->
                newest(Section.WORKLOADS)
                        .map(this::updated)
                        .map(PerformancePage::behind)
                        .orElse(NOT_YET);
            case "delivery" -> table(Section.DELIVERY, OwnTables::delivery);
            case "objects" -> figures(Section.OBJECTS);
            case "updates" -> figures(Section.UPDATES);
            case "changes" -> table(Section.CHANGES, OwnTables::changes);
            case "storage" -> figures(Section.STORAGE);
            case "pair" -> table(Section.PAIR, NetworkTables::pair);
            case "cluster" -> table(Section.CLUSTER, NetworkTables::cluster);
            case "simulated" -> figures(Section.SIMULATED);
            case "networkbehind" ->
                newest(Section.CLUSTER).map(PerformancePage::behind).orElse(NOT_YET);
            default -> throw new IllegalArgumentException("the template asks for {{" + place + "}}, which is unknown");
        };
    }

    /** Links to the pages of the newest runs of a section, one for each JDK. */
    private String links(Section section) {
        List<String> links = new ArrayList<>();
        for (Run run : archive.newestOnEachJdk(section)) {
            links.add("[JDK " + run.jdkRelease() + ", " + run.date() + "](" + RESULTS + run.name() + ".md)");
        }
        return links.isEmpty() ? "not measured yet" : String.join(" and ", links);
    }

    private String workloads(Run whole) {
        Run run = updated(whole);
        StringBuilder text =
                new StringBuilder(new Table(RunPages.workloads(run)).summary().markdown());
        text.append('\n').append(source(whole));
        for (Run part : archive.partsAfter(whole)) {
            Set<String> workloads = new TreeSet<>();
            part.results()
                    .figures()
                    .forEach(figure -> workloads.add(figure.measure().workload()));
            text.append("\nRows ").append(String.join(", ", workloads)).append(" are from a later run. ");
            text.append(source(part));
        }
        return text + (run.failed().isEmpty() ? "" : "\nWithout a figure:\n\n" + RunPages.list(run.failed()));
    }

    /** Returns a complete run with the rows that were measured again later. */
    private Run updated(Run whole) {
        Run run = whole;
        for (Run part : archive.partsAfter(whole)) {
            run = run.updatedBy(part);
        }
        return run;
    }

    /** Formats machine, JDK and commit, with a link to the settings and all figures. */
    private static String source(Run run) {
        return "Machine: " + run.machine() + ". JDK " + run.jdk() + ". Commit " + run.commit() + ", " + run.date()
                + ", " + run.mode() + " run ([settings and all figures](" + RESULTS + run.name() + ".md)).\n";
    }

    private static String behind(Run run) {
        List<String> lines = RunPages.behind(run);
        return lines.isEmpty() ? "Nowhere in this run.\n" : RunPages.list(lines);
    }

    private String figures(Section section) {
        return table(section, results -> RunPages.figures(results, section));
    }

    private String table(Section section, Function<Results, Grid> maker) {
        return newest(section)
                .map(run -> maker.apply(run.results()).markdown() + "\n" + source(run))
                .orElse(NOT_YET);
    }

    /** Returns the newest run on the oldest JDK: the page shows one JDK, and links to the others. */
    private Optional<Run> newest(Section section) {
        return archive.newestOnEachJdk(section).stream().findFirst();
    }
}
