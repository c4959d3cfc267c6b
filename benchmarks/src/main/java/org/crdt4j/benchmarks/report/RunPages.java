// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the page and the pictures of a result from its JSON. */
public final class RunPages {

    private RunPages() {}

    /** Returns file names and contents, including the JSON. */
    public static Map<String, String> files(SuiteResult result) {
        Map<String, String> files = new LinkedHashMap<>();
        files.put(result.name() + ".json", result.json());
        files.put(result.name() + ".md", page(result));
        if (!new Comparison(result.results().figures(Section.WORKLOADS)).rows().isEmpty()) {
            files.put(picture(result, Section.WORKLOADS), Chart.svg(workloads(result), result.origin()));
        }
        for (Section section : curves(result)) {
            files.put(
                    picture(result, section),
                    CurveChart.svg(section, result.results().figures(section), result.origin()));
        }
        return files;
    }

    /** Returns the sections of cost curves with figures in a result. */
    static List<Section> curves(SuiteResult result) {
        return List.of(Section.ELEMENTS, Section.REPLICAS, Section.VALUES, Section.HEAP, Section.SIMULATED).stream()
                .filter(section -> !result.results().figures(section).isEmpty())
                .toList();
    }

    /** Returns the file name of a section's picture. */
    static String picture(SuiteResult result, Section section) {
        String aspect = section.name().equals(section.kind().name())
                ? ""
                : "-" + section.name().toLowerCase(Locale.ROOT);
        return result.name() + aspect + ".svg";
    }

    static Comparison workloads(SuiteResult result) {
        return new Comparison(result.results().figures(Section.WORKLOADS));
    }

    /** Returns a line for each row in which ours misses a target or takes more than a peer. */
    public static List<String> behind(SuiteResult result) {
        List<String> lines = new ArrayList<>(new Table(workloads(result)).behind());
        lines.addAll(OwnTables.deliveryBehind(result.results()));
        lines.addAll(new Table(new Comparison(result.results().figures(Section.CLUSTER))).behind());
        lines.addAll(new Table(new Comparison(result.results().figures(Section.EDITORS))).behind());
        lines.addAll(new Table(new Comparison(result.results().figures(Section.KEYSTROKES))).behind());
        lines.addAll(spaces(result.results()).behind());
        lines.addAll(clients(result.results()).behind());
        return lines;
    }

    /** Returns the table of spaces, each row beside plain JDBC or collections. */
    static Table spaces(Results results) {
        return new Table(new Comparison(results.figures(Section.SPACES)));
    }

    private static Table clients(Results results) {
        return new Table(new Comparison(results.figures(Section.CLIENTS)));
    }

    /** Formats the main table for a terminal. */
    public static String text(Run run) {
        SuiteResult result = SuiteResult.of(run);
        StringBuilder text = new StringBuilder();
        Table table = new Table(workloads(result));
        section(text, "Workloads", plain(table.summary()));
        section(text, "Peers, as multiples of ours (below 1: the peer takes less)", plain(table.peers()));
        section(text, "Allocated bytes an operation", plain(table.allocation()));
        section(text, "Causal delivery (W9)", plain(OwnTables.delivery(result.results())));
        section(text, "Moves in a tree, a second", plain(OwnTables.tree(result.results())));
        section(text, Section.CHANGES.title(), plain(OwnTables.changes(result.results())));
        section(text, "Worst cases", plain(OwnTables.worst(result.results())));
        section(text, Section.PAIR.title() + " (W11)", plain(NetworkTables.pair(result.results())));
        section(text, Section.CLUSTER.title(), plain(NetworkTables.cluster(result.results())));
        section(text, Section.CONFIRMED.title(), plain(NetworkTables.confirmed(result.results())));
        section(text, Section.SPACES.title(), plain(spaces(result.results()).targets()));
        section(text, Section.CLIENTS.title(), plain(clients(result.results()).targets()));
        for (Section section : tables(result)) {
            section(text, section.title(), plain(figures(result.results(), section)));
        }
        section(
                text,
                "Allocated bytes an operation (W14)",
                plain(new Table(new Comparison(result.results().figures(Section.SERVICE))).allocation()));
        List<String> behind = behind(result);
        if (run.kind() == Section.Kind.WORKLOADS || run.kind() == Section.Kind.NETWORK) {
            section(
                    text,
                    "Where ours is behind",
                    behind.isEmpty() ? "nowhere in this run\n" : String.join("\n", behind) + "\n");
        }
        return text.toString();
    }

    private static String plain(Grid grid) {
        return grid.isEmpty() ? "" : grid.text();
    }

    /** Returns the sections whose figures are shown as a plain table. */
    private static List<Section> tables(SuiteResult result) {
        return Stream.concat(
                        curves(result).stream(),
                        Stream.of(
                                Section.TEXT,
                                Section.SERVICE,
                                Section.UPDATES,
                                Section.OBJECTS,
                                Section.STORAGE,
                                Section.EDITORS,
                                Section.KEYSTROKES))
                .toList();
    }

    private static Grid figures(Results results, Section section) {
        return new Table(new Comparison(results.figures(section))).figures();
    }

    private static String page(SuiteResult result) {
        StringBuilder text = new StringBuilder("# Benchmarks: " + result.name() + "\n\n");
        for (Run run : result.runs()) {
            text.append((result.runs().size() == 1 ? "" : run.rows()) + run.origin() + "; " + run.mode() + " run: "
                    + run.settings() + ".\n\n");
        }
        text.append(
                "Time an operation: the median of the iterations (smallest-largest); read the ratios, not the nanoseconds.\n");
        Table table = new Table(workloads(result));
        append(text, "Ours, the floor, the nearest peer", markdown(table.summary()));
        append(text, "Peers, as multiples of ours", markdown(table.peers()));
        append(text, "All figures", markdown(table.figures()));
        append(text, "Bytes allocated an operation", markdown(table.allocation()));
        append(text, "Causal delivery (W9)", markdown(OwnTables.delivery(result.results())));
        append(text, "Moves in a tree, a second", markdown(OwnTables.tree(result.results())));
        append(text, Section.CHANGES.title(), markdown(OwnTables.changes(result.results())));
        append(text, "Worst cases", markdown(OwnTables.worst(result.results())));
        append(text, Section.PAIR.title() + " (W11)", markdown(NetworkTables.pair(result.results())));
        append(text, Section.CLUSTER.title(), markdown(NetworkTables.cluster(result.results())));
        append(text, Section.CONFIRMED.title(), markdown(NetworkTables.confirmed(result.results())));
        append(text, Section.SPACES.title(), markdown(spaces(result.results()).targets()));
        append(text, Section.CLIENTS.title(), markdown(clients(result.results()).targets()));
        for (Section section : tables(result)) {
            append(text, section.title(), markdown(figures(result.results(), section)));
        }
        append(text, "Where ours is behind", list(behind(result)));
        append(text, "Without a figure", list(result.failed()));
        append(text, "Charts", charts(result));
        return text.toString();
    }

    private static String charts(SuiteResult result) {
        List<Section> sections = new ArrayList<>(curves(result));
        if (!workloads(result).rows().isEmpty()) {
            sections.add(0, Section.WORKLOADS);
        }
        return sections.stream()
                .map(section -> "![" + section.title() + "](" + picture(result, section) + ")\n")
                .collect(Collectors.joining("\n"));
    }

    private static String markdown(Grid grid) {
        return grid.isEmpty() ? "" : grid.markdown();
    }

    private static String list(List<String> lines) {
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append("- ").append(line).append('\n'));
        return text.toString();
    }

    private static void section(StringBuilder text, String title, String content) {
        if (!content.isEmpty()) {
            text.append(text.isEmpty() ? "" : "\n").append(title).append("\n\n").append(content);
        }
    }

    private static void append(StringBuilder text, String title, String content) {
        if (!content.isEmpty()) {
            text.append('\n');
            if (!title.isEmpty()) {
                text.append("## ").append(title).append("\n\n");
            }
            text.append(content);
        }
    }
}
