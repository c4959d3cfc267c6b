// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Section;
import org.jspecify.annotations.Nullable;

/**
 * The parsed arguments of the command.
 *
 * @param task what to do
 * @param mode how thoroughly
 * @param only the only workloads or sections to measure, separated by commas
 * @param jdk the JDK to measure
 * @param machine the description of the machine
 * @param out the directory for the results
 * @param jdbc the URL of the database for spaces
 * @param warmup the factor for the length of each warm-up of JMH
 */
record Request(
        Task task,
        Mode mode,
        Optional<String> only,
        Optional<Path> jdk,
        Optional<String> machine,
        Optional<Path> out,
        Optional<String> jdbc,
        int warmup) {

    /** The tasks of the command. */
    enum Task {
        /** The figures of the page on performance. */
        PAGE,
        /** The table of the README, which is printed and not stored. */
        README,
        /** The table of workloads. */
        WORKLOADS,
        /** Cost by size. */
        CURVES,
        /** Worst cases. */
        WORST,
        /** A replica of many objects. */
        REPLICA,
        /** Single updates through a replica. */
        UPDATES,
        /** Small changes of large objects. */
        CHANGES,
        /** Reads and writes of request threads. */
        SERVICE,
        /** Nodes on real sockets. */
        NETWORK,
        /** Clients of spaces, and history. */
        CLIENTS,
        /** Spaces on PostgreSQL. */
        SPACES,
        /** Servers for Yjs editors. */
        EDITORS,
        /** Generates the page and the reports from the stored results. */
        DOCS,
        /** Compares with the stored result. */
        CHECK,
        /** The help text. */
        HELP;

        /** Returns the kind of run for this task. */
        Section.Kind kind() {
            return switch (this) {
                case PAGE, README -> Section.Kind.PAGE;
                case CURVES -> Section.Kind.CURVES;
                case WORST -> Section.Kind.WORST;
                case REPLICA -> Section.Kind.REPLICA;
                case UPDATES -> Section.Kind.UPDATES;
                case CHANGES -> Section.Kind.CHANGES;
                case SERVICE -> Section.Kind.SERVICE;
                case CLIENTS -> Section.Kind.CLIENTS;
                case NETWORK -> Section.Kind.NETWORK;
                case EDITORS -> Section.Kind.EDITORS;
                case SPACES -> Section.Kind.SPACES;
                default -> Section.Kind.WORKLOADS;
            };
        }
    }

    /** The thoroughness. */
    enum Mode {
        /** Two forks, a million elements, everything. */
        FULL,
        /** Under ten minutes. */
        QUICK,
        /** Everything once, with the smallest sizes, in this process: tests that it runs, not its speed. */
        SMOKE
    }

    private static final String ALL_PARTS = "all";
    private static final Map<String, Task> TASKS = Arrays.stream(Task.values())
            .filter(task -> task != Task.WORKLOADS)
            .collect(Collectors.toUnmodifiableMap(task -> "--" + task.name().toLowerCase(Locale.ROOT), task -> task));
    private static final Map<String, Mode> MODES = Map.of("--quick", Mode.QUICK, "--smoke", Mode.SMOKE);
    private static final Set<String> VALUED = Set.of("--only", "--jdk", "--machine", "--out", "--jdbc", "--warmup");

    static Request parse(List<String> arguments) throws BenchException {
        @Nullable Task task = null;
        @Nullable Mode mode = null;
        Map<String, String> values = new HashMap<>();
        for (int index = 0; index < arguments.size(); index++) {
            String argument = arguments.get(index).equals("-h") ? "--help" : arguments.get(index);
            int equals = argument.indexOf('=');
            String name = equals < 0 ? argument : argument.substring(0, equals);
            if (TASKS.containsKey(argument)) {
                task = once(argument, task, TASKS.get(argument));
            } else if (MODES.containsKey(argument)) {
                mode = once(argument, mode, MODES.get(argument));
            } else if (VALUED.contains(name)) {
                if (equals < 0 && ++index == arguments.size()) {
                    throw BenchException.usage(name + " needs a value");
                }
                String value = equals < 0 ? arguments.get(index) : argument.substring(equals + 1);
                if (values.put(name, value) != null) {
                    throw BenchException.usage(name + " was given twice");
                }
            } else {
                String shown = argument.replaceFirst("(?s):.*", ":..."); // a URL may have a password
                throw BenchException.usage("unknown option " + shown + "; see crdt bench --help");
            }
        }
        return new Request(
                        task == null ? Task.WORKLOADS : task,
                        mode == null ? Mode.FULL : mode,
                        Optional.ofNullable(values.get("--only")),
                        Optional.ofNullable(values.get("--jdk")).map(Path::of),
                        Optional.ofNullable(values.get("--machine")),
                        Optional.ofNullable(values.get("--out")).map(Path::of),
                        Optional.ofNullable(values.get("--jdbc")),
                        factor(values.getOrDefault("--warmup", "1")))
                .checked();
    }

    private static int factor(String value) throws BenchException {
        if (!value.matches("[1-9][0-9]?")) {
            throw BenchException.usage("--warmup needs a whole number from 1 to 99");
        }
        return Integer.parseInt(value);
    }

    private static <T> T once(String argument, @Nullable T before, T now) throws BenchException {
        if (before != null) {
            throw BenchException.usage(argument + " cannot be combined with the previous options");
        }
        return now;
    }

    private Request checked() throws BenchException {
        if (task == Task.README && (mode == Mode.QUICK || only.isPresent() || out.isPresent())) {
            throw BenchException.usage("--readme cannot be combined with --quick, --only or --out");
        }
        if (jdk.isPresent() && !Files.isExecutable(jdk.get().resolve("bin").resolve("java"))) {
            throw BenchException.usage("--jdk: there is no bin/java in " + jdk.get());
        }
        for (String name : selected()) {
            if (!selectable().contains(name.toLowerCase(Locale.ROOT))) {
                throw BenchException.usage(
                        "--only: there is no " + name + "; there are " + String.join(", ", selectable()));
            }
        }
        if (Set.of(Task.CHECK, Task.NETWORK, Task.CLIENTS, Task.SPACES, Task.EDITORS)
                        .contains(task)
                && mode != Mode.FULL) {
            throw BenchException.usage(
                    "--" + task.name().toLowerCase(Locale.ROOT) + " cannot be combined with --quick or --smoke");
        }
        if (task == Task.PAGE && mode == Mode.QUICK) {
            throw BenchException.usage("--page cannot be combined with --quick");
        }
        if (jdbc.isPresent() && task != Task.CLIENTS && task != Task.SPACES && task != Task.PAGE) {
            throw BenchException.usage("--jdbc needs --clients, --spaces or --page");
        }
        return this;
    }

    private List<String> selected() {
        return only.map(names -> List.of(names.split(",", -1))).orElse(List.of());
    }

    /** Returns the values that {@code --only} accepts for this task, in lower case. */
    private Set<String> selectable() {
        if (task == Task.PAGE) {
            return Stream.concat(
                            Stream.of(ALL_PARTS),
                            Arrays.stream(PagePart.values()).map(PagePart::title))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        return Arrays.stream(Measure.values())
                .filter(measure -> measure.section().kind() == task.kind())
                .flatMap(
                        measure -> List.of(measure.workload(), measure.section().name()).stream())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether {@code --only} names the workload of a measure. */
    boolean names(Measure measure) {
        return selected().stream().anyMatch(measure.workload()::equalsIgnoreCase);
    }

    /** Returns whether a part of the page was requested. */
    boolean wants(PagePart part) {
        return only.isEmpty()
                ? part.isMeasuredByDefault()
                : selected().stream()
                        .anyMatch(name -> name.equalsIgnoreCase(part.title()) || name.equalsIgnoreCase(ALL_PARTS));
    }

    /** Returns whether a measure was requested. */
    boolean wants(Measure measure) {
        return measure.section().kind() == task.kind()
                && (only.isEmpty()
                        || selected().stream()
                                .anyMatch(name -> name.equalsIgnoreCase(measure.workload())
                                        || name.equalsIgnoreCase(
                                                measure.section().name())));
    }
}
