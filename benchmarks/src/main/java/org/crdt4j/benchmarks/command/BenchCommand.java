// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.recipes.RedisServer;
import org.crdt4j.benchmarks.report.AllocationLimits;
import org.crdt4j.benchmarks.report.Archive;
import org.crdt4j.benchmarks.report.BesideRedis;
import org.crdt4j.benchmarks.report.Docs;
import org.crdt4j.benchmarks.report.PerformancePage;
import org.crdt4j.benchmarks.report.PerformancePage.Cell;
import org.crdt4j.benchmarks.report.Regression;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.Run;
import org.crdt4j.benchmarks.report.RunPages;
import org.crdt4j.benchmarks.report.Section;
import org.crdt4j.benchmarks.report.SuiteResult;
import org.crdt4j.benchmarks.spaces.Postgres;

/** Runs {@code crdt bench}: measures, stores the results, and compares them. */
public final class BenchCommand {

    static final int EXIT_DONE = 0;
    static final int EXIT_FAILED = 1;
    static final int EXIT_USAGE = 2;

    private static final Path RAW_RESULTS = Docs.REPORTS.resolve("raw");

    private final Path repository;
    private final PrintStream out;
    private final PrintStream err;

    BenchCommand(Path repository, PrintStream out, PrintStream err) {
        this.repository = repository;
        this.out = out;
        this.err = err;
    }

    /**
     * Runs the command and ends the process: 0 done, 1 failed or slower than before, 2 wrong usage.
     *
     * @param arguments the root of the repository, then the arguments of the command
     */
    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        List<String> typed = List.of(arguments).subList(1, arguments.length);
        System.exit(new BenchCommand(Path.of(arguments[0]), out, err).run(typed));
    }

    int run(List<String> typed) {
        try {
            return run(Request.parse(typed));
        } catch (BenchException e) {
            err.println("crdt bench: " + e.getMessage());
            return e.exitCode();
        } catch (IOException | IllegalArgumentException e) {
            err.println("crdt bench: " + e.getMessage());
            return EXIT_FAILED;
        }
    }

    private int run(Request request) throws BenchException, IOException {
        return switch (request.task()) {
            case HELP -> {
                out.print(Help.TEXT);
                yield EXIT_DONE;
            }
            case DOCS -> {
                docs();
                yield EXIT_DONE;
            }
            case PAGE -> page(request);
            case README -> readme(request);
            case CHECK -> check(request);
            case WORKLOADS, CURVES, WORST, REPLICA, UPDATES, CHANGES, SERVICE, NETWORK, EDITORS -> measure(request);
            case SPACES, CLIENTS -> {
                Postgres.check(request.jdbc());
                yield measure(request);
            }
        };
    }

    private void docs() throws IOException {
        List<Path> written = new Docs(repository).write();
        written.forEach(file -> out.println("written: " + file));
        if (written.isEmpty()) {
            out.println("the page and the reports are up to date");
        }
    }

    private int measure(Request request) throws BenchException, IOException {
        Run run = run(request, Plan.of(request));
        out.println();
        out.print(RunPages.text(run));
        out.println();
        keep(request, run);
        run.failed().forEach(failure -> err.println("crdt bench: no figure for " + failure));
        return run.failed().isEmpty() ? EXIT_DONE : EXIT_FAILED;
    }

    private int readme(Request request) throws BenchException, IOException {
        PerformancePage table = PerformancePage.readmeTable();
        List<Row> rows = PagePart.allRows(table, request.mode() == Request.Mode.SMOKE);
        Run run = run(request, Section.Kind.PAGE, "", Checkout.commit(repository), rows, List.of());
        out.print(table.render(SuiteResult.of(run)));
        if (!run.failed().isEmpty()) {
            throw BenchException.failure("no figure for " + String.join("; ", run.failed()));
        }
        return EXIT_DONE;
    }

    private int page(Request request) throws BenchException, IOException {
        PerformancePage page = PerformancePage.read();
        boolean isSmoke = request.mode() == Request.Mode.SMOKE;
        String commit = Checkout.commit(repository);
        List<String> incomplete = new ArrayList<>();
        List<PagePart> parts =
                Stream.of(PagePart.values()).filter(request::wants).toList();
        if (!isSmoke && parts.size() > 1) {
            double seconds = parts.stream()
                    .mapToDouble(part -> Plan.seconds(
                            part.steps(page, false).stream()
                                    .map(step -> step.withWarmupTimes(request.warmup()))
                                    .toList(),
                            part.probes()))
                    .sum();
            err.printf("%d parts, about %s on an idle machine%n", parts.size(), Durations.text(seconds));
        }
        for (PagePart part : parts) {
            err.println("part " + part.title());
            try {
                if (part == PagePart.SPACES && !isSmoke) {
                    Postgres.check(request.jdbc());
                }
                if (part == PagePart.RECIPES && !isSmoke) {
                    RedisServer.check();
                }
                List<Probe> probes = isSmoke ? List.of() : part.probes();
                Run run = run(request, part.kind(), part.title(), commit, part.rows(page, isSmoke), probes);
                if (!run.results().figures().isEmpty()) {
                    keep(request, run);
                }
                BesideRedis.aims(run.results()).forEach(out::println);
                List<Cell> missing = part.cells(page).stream()
                        .filter(cell -> !isSmoke || cell.measure().isTimed())
                        .filter(cell -> cell.in(run.results()).isEmpty())
                        .toList();
                if (!missing.isEmpty()) {
                    throw new IOException("no figure for " + missing);
                }
                if (!run.failed().isEmpty()) {
                    throw new IOException("no figure for " + String.join("; ", run.failed()));
                }
            } catch (IOException e) {
                err.println("crdt bench: " + e.getMessage());
                incomplete.add(part.title());
            }
        }
        if (!incomplete.isEmpty()) {
            throw BenchException.failure(
                    "some parts are incomplete; repeat them with --page --only " + String.join(",", incomplete));
        }
        return EXIT_DONE;
    }

    private Run run(Request request, Plan plan) throws BenchException {
        String only = request.only().orElse("").toLowerCase(Locale.ROOT);
        List<Row> rows =
                plan.steps().stream().map(step -> new Row(List.of(step))).toList();
        return run(request, request.task().kind(), only, Checkout.commit(repository), rows, plan.probes());
    }

    private Run run(
            Request request, Section.Kind kind, String only, String commit, List<Row> planned, List<Probe> probes)
            throws BenchException {
        List<Row> rows = planned.stream()
                .map(row -> row.withWarmupTimes(request.warmup()))
                .toList();
        List<Step> steps = Row.stepsOf(rows);
        String jdk =
                request.jdk().isPresent() ? Checkout.version(request.jdk().get()) : System.getProperty("java.version");
        err.printf(
                "%d measurements and %d counts on JDK %s, about %s on an idle machine%n",
                steps.size(), probes.size(), jdk, Durations.text(Plan.seconds(steps, probes)));
        Session session = new Session(request.jdk(), err);
        session.run(rows);
        for (Probe probe : probes) {
            session.probe(
                    probe, Map.of(Postgres.URL_VARIABLE, request.jdbc().orElse("")), repository.resolve(RAW_RESULTS));
        }
        err.printf("done in %s%n", Durations.text(session.seconds()));
        ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
        return new Run(
                kind,
                request.task() == Request.Task.CHECK
                        ? "check"
                        : request.mode().name().toLowerCase(Locale.ROOT),
                Run.METHOD,
                only,
                commit,
                now.toString(),
                request.machine().orElseGet(Checkout::machine),
                jdk,
                List.copyOf(session.failed()),
                new Results(session.entries()));
    }

    /** Only what the page and {@code --check} need goes under version control. */
    private void keep(Request request, Run run) throws IOException {
        if (request.mode() == Request.Mode.SMOKE && request.out().isEmpty()) {
            return;
        }
        boolean isPage = run.kind().isForThePages();
        boolean isVersioned = request.out().isEmpty() && (isPage || run.kind() == Section.Kind.WORKLOADS);
        Path folder = request.out().orElse(repository.resolve(isVersioned ? Docs.RESULTS : Docs.REPORTS));
        Files.createDirectories(folder);
        Path stored = folder.resolve(run.name() + ".json");
        SuiteResult result = Files.exists(stored) ? SuiteResult.read(stored).updatedBy(run) : SuiteResult.of(run);
        if (isVersioned) {
            write(stored, result.json());
            docs();
        } else if (isPage) {
            write(stored, result.json());
            if (run.kind() == Section.Kind.PAGE) {
                write(folder.resolve(run.name() + ".md"), PerformancePage.read().render(result));
            }
        } else {
            for (Map.Entry<String, String> file : RunPages.files(result).entrySet()) {
                write(folder.resolve(file.getKey()), file.getValue());
            }
        }
    }

    private void write(Path file, String content) throws IOException {
        Files.writeString(file, content);
        out.println("written: " + file);
    }

    private int check(Request request) throws BenchException, IOException {
        Run now = run(request, Plan.of(request));
        Optional<SuiteResult> before =
                Archive.read(repository.resolve(Docs.RESULTS)).find(Section.Kind.WORKLOADS, now.jdkRelease());
        if (before.isEmpty()) {
            throw BenchException.failure("no result on JDK " + now.jdkRelease() + " is kept to compare with");
        }
        Regression regression = new Regression(before.get(), now);
        out.println();
        out.print(regression.text());
        if (!now.failed().isEmpty()) {
            throw BenchException.failure("no figure for " + String.join("; ", now.failed()));
        }
        List<String> exceeded = AllocationLimits.exceededIn(now.results());
        if (!exceeded.isEmpty()) {
            throw BenchException.failure(String.join("; ", exceeded));
        }
        if (regression.compared() == 0) {
            throw BenchException.failure("nothing that " + before.get().name() + " has was measured");
        }
        if (!regression.slower().isEmpty()) {
            throw BenchException.failure(
                    "slower than " + before.get().name() + ": " + String.join("; ", regression.slower()));
        }
        return EXIT_DONE;
    }
}
