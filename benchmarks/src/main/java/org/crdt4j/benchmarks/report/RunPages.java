// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the page and the pictures of a run from its JSON. */
public final class RunPages {

    private RunPages() {}

    /** Returns file names and contents, including the JSON. */
    public static Map<String, String> files(Run run) {
        Map<String, String> files = new LinkedHashMap<>();
        files.put(run.name() + ".json", run.json());
        files.put(run.name() + ".md", page(run));
        if (!new Comparison(run.results().figures(Section.WORKLOADS)).rows().isEmpty()) {
            files.put(picture(run, Section.WORKLOADS), Chart.svg(workloads(run), run.origin()));
        }
        for (Section section : curves(run)) {
            files.put(
                    picture(run, section), CurveChart.svg(section, run.results().figures(section), run.origin()));
        }
        return files;
    }

    /** Returns the sections of cost curves with figures in a run. */
    static List<Section> curves(Run run) {
        return List.of(Section.ELEMENTS, Section.REPLICAS, Section.VALUES, Section.HEAP, Section.SIMULATED).stream()
                .filter(section -> !run.results().figures(section).isEmpty())
                .toList();
    }

    /** Returns the file name of a section's picture. */
    static String picture(Run run, Section section) {
        String aspect = section == Section.WORKLOADS ? "" : "-" + section.name().toLowerCase(Locale.ROOT);
        return run.name() + aspect + ".svg";
    }

    static Comparison workloads(Run run) {
        return new Comparison(run.results().figures(Section.WORKLOADS));
    }

    /** Returns a line for each row in which ours misses a target or takes more than a peer. */
    public static List<String> behind(Run run) {
        List<String> lines = new ArrayList<>(new Table(workloads(run)).behind());
        lines.addAll(OwnTables.deliveryBehind(run.results()));
        lines.addAll(new Table(new Comparison(run.results().figures(Section.CLUSTER))).behind());
        return lines;
    }

    /** Formats the main table for a terminal. */
    public static String text(Run run) {
        StringBuilder text = new StringBuilder();
        Table table = new Table(workloads(run));
        section(text, "Workloads", plain(table.summary()));
        section(text, "Peers, as multiples of ours (below 1: the peer takes less)", plain(table.peers()));
        section(text, "Allocated bytes an operation", plain(table.allocation()));
        section(text, "Causal delivery (W9)", plain(OwnTables.delivery(run.results())));
        section(text, "Moves in a tree, a second", plain(OwnTables.tree(run.results())));
        section(text, Section.CHANGES.title(), plain(OwnTables.changes(run.results())));
        section(text, "Worst cases", plain(OwnTables.worst(run.results())));
        section(text, Section.PAIR.title() + " (W11)", plain(NetworkTables.pair(run.results())));
        section(text, Section.CLUSTER.title(), plain(NetworkTables.cluster(run.results())));
        for (Section section : tables(run)) {
            section(text, section.title(), plain(figures(run.results(), section)));
        }
        List<String> behind = behind(run);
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
    private static List<Section> tables(Run run) {
        return Stream.concat(
                        curves(run).stream(),
                        Stream.of(Section.TEXT, Section.UPDATES, Section.OBJECTS, Section.STORAGE))
                .toList();
    }

    static Grid figures(Results results, Section section) {
        return new Table(new Comparison(results.figures(section))).figures();
    }

    private static String page(Run run) {
        StringBuilder text = new StringBuilder("# Benchmarks at " + run.commit() + "\n\n" + run.origin() + "; "
                + run.mode() + " run: " + run.settings()
                + ". Time an operation: the median of the iterations (smallest-largest); read the ratios, not"
                + " the nanoseconds.\n");
        Table table = new Table(workloads(run));
        append(text, "Ours, the floor, the nearest peer", markdown(table.summary()));
        append(text, "Peers, as multiples of ours", markdown(table.peers()));
        append(text, "All figures", markdown(table.figures()));
        append(text, "Bytes allocated an operation", markdown(table.allocation()));
        append(text, "Causal delivery (W9)", markdown(OwnTables.delivery(run.results())));
        append(text, "Moves in a tree, a second", markdown(OwnTables.tree(run.results())));
        append(text, Section.CHANGES.title(), markdown(OwnTables.changes(run.results())));
        append(text, "Worst cases", markdown(OwnTables.worst(run.results())));
        append(text, Section.PAIR.title() + " (W11)", markdown(NetworkTables.pair(run.results())));
        append(text, Section.CLUSTER.title(), markdown(NetworkTables.cluster(run.results())));
        for (Section section : tables(run)) {
            append(text, section.title(), markdown(figures(run.results(), section)));
        }
        append(text, "Where ours is behind", list(behind(run)));
        append(text, "Without a figure", list(run.failed()));
        append(text, "Charts", charts(run));
        return text.toString();
    }

    private static String charts(Run run) {
        List<Section> sections = new ArrayList<>(curves(run));
        if (!workloads(run).rows().isEmpty()) {
            sections.add(0, Section.WORKLOADS);
        }
        return sections.stream()
                .map(section -> "![" + section.title() + "](" + picture(run, section) + ")\n")
                .collect(Collectors.joining("\n"));
    }

    static String markdown(Grid grid) {
        return grid.isEmpty() ? "" : grid.markdown();
    }

    static String list(List<String> lines) {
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
