// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.examples.fleet.Arrival;
import org.crdt4j.examples.fleet.BrokerRun;
import org.crdt4j.examples.fleet.FleetJob;
import org.crdt4j.examples.fleet.FleetRun;
import org.crdt4j.examples.fleet.RunReport;
import org.crdt4j.examples.fleet.RunResult;
import org.crdt4j.examples.fleet.SiteStarter;
import org.crdt4j.examples.input.Table;
import org.jspecify.annotations.Nullable;

/**
 * The commands {@code crdt demo}, which runs on the bundled recorded movements and compares the results with the expected ones, and {@code
 * crdt run warehouse}, which runs on any file at full speed.
 */
public final class WarehouseCommand {

    /** The usage of {@link #run}. */
    public static final String RUN_USAGE = "run warehouse --input FILE --out DIR [--no-oversell | --reservations]";

    private static final String NO_OVERSELL = "--no-oversell";
    private static final String RESERVATIONS = "--reservations";
    private static final int CHARTS = 4;
    private static final int DEMO_SLICES = 120;
    private static final Duration DEMO_PACE = Duration.ofMillis(120);
    private static final int RUN_SLICES = 100;

    private WarehouseCommand() {}

    /**
     * Runs {@code crdt demo [--out DIR]}.
     *
     * @param arguments the arguments after the command
     * @param out receives the report
     * @param err receives progress and error messages
     * @return the exit code: 0 done, 1 the replicas differ from each other or from the expected result, or one failed, 2 wrong usage
     */
    public static int demo(List<String> arguments, PrintStream out, PrintStream err) {
        return Job.guarded("demo [--out DIR]", err, () -> {
            Options options = Options.parse(arguments, Set.of("--out"));
            Path directory = Job.directory(options.find("--out").orElse("out/demo"));
            List<Movement> movements = GroundTruth.WHOLE.movements();
            return demo(movements, GroundTruth.WHOLE, job(directory, processes(movements)), DEMO_PACE, out, err);
        });
    }

    static int demo(
            List<Movement> movements, GroundTruth truth, FleetJob job, Duration pace, PrintStream out, PrintStream err)
            throws IOException {
        var settings = new FleetRun.Settings(DEMO_SLICES, pace, WarehouseCommand::isWest);
        return run(movements, job, settings, Optional.of(truth), out, err);
    }

    private static int run(
            List<Movement> movements,
            FleetJob job,
            FleetRun.Settings settings,
            Optional<GroundTruth> truth,
            PrintStream out,
            PrintStream err)
            throws IOException {
        var history = new StockHistory(Showcase.pick(movements, CHARTS));
        var story = new WarehouseStory(movements, history);
        RunResult result = job.run(arrivals(movements), settings, story, err);
        return report(result, job, story, history, truth, out, err);
    }

    /** Runs the demo with regions that share a broker or a database, and kills one of them; returns the exit code. */
    static int demoWithKill(
            List<Movement> movements,
            GroundTruth truth,
            FleetJob job,
            BrokerRun.@Nullable Broker broker,
            PrintStream out,
            PrintStream err)
            throws IOException {
        var history = new StockHistory(Showcase.pick(movements, CHARTS));
        var story = new WarehouseStory(movements, history);
        RunResult result = job.run(arrivals(movements), broker, story, err);
        return report(result, job, story, history, Optional.of(truth), out, err);
    }

    /** Says how a run has ended, and writes the page about it; returns the exit code. */
    private static int report(
            RunResult result,
            FleetJob job,
            WarehouseStory story,
            StockHistory history,
            Optional<GroundTruth> truth,
            PrintStream out,
            PrintStream err)
            throws IOException {
        Path first = job.directory(SalesRegion.BRITISH_ISLES.label());
        Corrections corrections = Corrections.read(first);
        GroundTruth.Verdict verdict = truth.isPresent() ? truth.get().compare(first) : GroundTruth.Verdict.NONE;
        TextReport.print(result, story, corrections, out);
        TextReport.print(verdict, out);
        write(WarehousePage.html(result, story, corrections, verdict, history), job, out);
        return RunReport.conclude(result, job, verdict.comparisons(), out, err);
    }

    /**
     * Runs {@code crdt run warehouse --input FILE --out DIR [--no-oversell | --reservations]}.
     *
     * @param arguments the arguments after {@code warehouse}
     * @param out receives the report
     * @param err receives progress and error messages
     * @return the exit code: 0 done, 1 the replicas differ or one failed, 2 wrong usage or an unusable file
     */
    public static int run(List<String> arguments, PrintStream out, PrintStream err) {
        Set<String> modes = Set.of(NO_OVERSELL, RESERVATIONS);
        List<String> chosen = arguments.stream().filter(modes::contains).toList();
        List<String> others =
                arguments.stream().filter(argument -> !modes.contains(argument)).toList();
        return Job.guarded(RUN_USAGE, err, () -> {
            Options options = Options.parse(others, Set.of("--input", "--out"));
            String directory = options.get("--out");
            if (chosen.size() > 1) {
                throw new UsageException(NO_OVERSELL + " and " + RESERVATIONS + " exclude each other");
            }
            List<Movement> movements = MovementFile.read(Path.of(options.get("--input")));
            Path results = Job.directory(directory);
            if (chosen.contains(NO_OVERSELL)) {
                SiteStarter starter = SiteStarter.processes(RationedSite.class, movements.size());
                return runRationed(movements, rationedJob(results, starter), out, err);
            }
            if (chosen.contains(RESERVATIONS)) {
                SiteStarter starter = SiteStarter.processes(ReservingSite.class, movements.size());
                return runReserving(movements, reservingJob(results, starter), out, err);
            }
            return run(movements, job(results, processes(movements)), out, err);
        });
    }

    static int run(List<Movement> movements, FleetJob job, PrintStream out, PrintStream err) throws IOException {
        return run(movements, job, settings(), Optional.empty(), out, err);
    }

    private static FleetRun.Settings settings() {
        return new FleetRun.Settings(RUN_SLICES, Duration.ZERO, WarehouseCommand::isWest);
    }

    private static boolean isWest(String label) {
        return SalesRegion.labelled(label).side() == SalesRegion.Side.WEST;
    }

    static FleetJob rationedJob(Path directory, SiteStarter starter) {
        return new FleetJob(labels(), RationedSite.FILES, directory, starter, FleetJob.FAULTS);
    }

    static int runRationed(List<Movement> movements, FleetJob job, PrintStream out, PrintStream err)
            throws IOException {
        var story = new RationedStory(movements);
        RunResult result = job.run(arrivals(movements), settings(), story, err);
        Path first = job.directory(SalesRegion.BRITISH_ISLES.label());
        Table refusals = Table.read(
                first.resolve(RationedSite.REFUSALS),
                List.of("sku"),
                List.of("refused_sales", "refused_units", "transfers"));
        TextReport.print(result, refusals, out);
        long belowZero = Table.read(first.resolve(RegionFiles.OVERSELL), List.of("sku"), List.of("lowest_stock"))
                .rows()
                .values()
                .stream()
                .filter(lowest -> lowest.get(0).startsWith("-"))
                .count();
        write(RefusalPage.rationed(result, refusals, belowZero, story.refused()), job, out);
        return RunReport.conclude(result, job, List.of(), out, err);
    }

    static FleetJob reservingJob(Path directory, SiteStarter starter) {
        return new FleetJob(labels(), ReservingSite.FILES, directory, starter, FleetJob.FAULTS);
    }

    static int runReserving(List<Movement> movements, FleetJob job, PrintStream out, PrintStream err)
            throws IOException {
        var story = new ReservingStory(movements);
        RunResult result = job.run(arrivals(movements), settings(), story, err);
        Table sales = Table.read(
                job.directory(SalesRegion.BRITISH_ISLES.label()).resolve(ReservingSite.SALES),
                List.of("sku"),
                ReservingSite.COUNTS);
        TextReport.printSales(result, sales, out);
        write(RefusalPage.reserving(result, sales, story.refused()), job, out);
        return RunReport.conclude(result, job, List.of(), out, err);
    }

    private static void write(String html, FleetJob job, PrintStream out) throws IOException {
        Path page = job.out().resolve("report.html");
        Files.writeString(page, html);
        out.println("Report     " + page);
    }

    private static List<String> labels() {
        return Arrays.stream(SalesRegion.values()).map(SalesRegion::label).toList();
    }

    private static SiteStarter processes(List<Movement> movements) {
        return SiteStarter.processes(WarehouseSite.class, movements.size());
    }

    static FleetJob job(Path directory, SiteStarter starter) {
        return new FleetJob(labels(), RegionFiles.ALL, directory, starter, FleetJob.FAULTS);
    }

    static List<Arrival> arrivals(List<Movement> movements) {
        List<Arrival> arrivals = new ArrayList<>(movements.size());
        for (Movement movement : movements) {
            arrivals.add(new Arrival(
                    SalesRegion.of(movement.country()).label(),
                    movement.at().toInstant(ZoneOffset.UTC).toEpochMilli(),
                    List.of(
                            Integer.toString(arrivals.size()),
                            movement.sku(),
                            movement.country(),
                            Long.toString(movement.units()))));
        }
        return arrivals;
    }
}
