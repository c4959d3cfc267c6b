// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.fleet;

import static org.crdt4j.examples.page.Page.number;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.input.Comparison;
import org.crdt4j.examples.page.Page;
import org.crdt4j.testkit.proxy.FrameFaults;

/** The parts of a report that are common to all examples: lines for a terminal, and sections of a page. */
public final class RunReport {

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMM yyyy", Locale.ENGLISH);
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("d MMM yyyy HH:mm", Locale.ENGLISH);
    private static final long DAYS_MATTER = Duration.ofDays(4).toMillis();

    private static final int LONGEST_LIST = 10;

    /* Recordings with dates start after 1971; those without dates count from 0. */
    private static final long CALENDAR = Duration.ofDays(365).toMillis();

    private final PrintStream out;

    /** Creates a report. */
    public RunReport(PrintStream out) {
        this.out = out;
    }

    /**
     * Writes one line.
     *
     * @param label the label at its start
     * @param format the text, as {@link String#format} takes it
     * @param arguments the arguments of the format
     */
    public void line(String label, String format, Object... arguments) {
        out.println(String.format("%-11s", label) + String.format(Locale.ROOT, format, arguments));
    }

    /** Reports the cut and how long the sites took to converge afterwards. Writes nothing if the link was not cut. */
    public void cut(RunResult result, String events) {
        RunResult.Cut cut = result.cut();
        if (cut != null) {
            line("Link cut", "meanwhile the sites took %s %s%s", number(cut.events()), events, span(cut));
            line("Healed", "all sites knew the same after %s", seconds(cut.healing()));
        }
    }

    /** Reports how the run ended, and the faults of the network. */
    public void end(RunResult result) {
        String killed = result.killed();
        if (killed != null) {
            line("Killed", "%s, while it took events; it was started again, and got those events again", killed);
        }
        line(
                "At the end",
                "%s; they converged %s after the last event",
                result.agreed() ? "the files of all sites are identical" : "THE FILES OF THE SITES DIFFER",
                seconds(result.settled()));
        FrameFaults.Counts faults = result.faults();
        if (!faults.equals(FrameFaults.Counts.NONE)) { // with a broker, the sites send each other nothing
            line(
                    "Network",
                    "%s sent; of %s messages %s were lost, %s came twice, %s were overtaken",
                    megabytes(result.totalBytes()),
                    number(faults.messages()),
                    number(faults.lost()),
                    number(faults.twice()),
                    number(faults.overtaken()));
        }
        result.disagreements().forEach(difference -> line("DIFFERS", "%s", difference));
    }

    /** Reports the comparison with the expected result. */
    public void truth(Comparison comparison) {
        line(
                comparison.holds() ? "Truth: ok" : "TRUTH: NO",
                "%s: %s rows, %s differ",
                comparison.what(),
                number(comparison.rows()),
                number(comparison.differences().size()));
        comparison.differences().stream().limit(3).forEach(difference -> line("", "%s", difference));
    }

    /** Adds comparisons with the expected results to a page. Adds nothing if there are none. */
    public static void truth(Page page, List<Comparison> comparisons) {
        if (comparisons.isEmpty()) {
            return;
        }
        page.heading("Comparison with the expected results");
        page.table(
                List.of("compared", "rows", "differ"),
                comparisons.stream()
                        .map(comparison -> List.of(
                                comparison.what(),
                                number(comparison.rows()),
                                number(comparison.differences().size())))
                        .toList());
        comparisons.forEach(comparison -> comparison.differences().stream()
                .limit(LONGEST_LIST)
                .forEach(difference -> page.paragraph(comparison.what() + ": " + difference)));
    }

    /** Adds the sites and the faults of the network to a page. */
    public static void network(Page page, RunResult result) {
        if (result.faults().equals(FrameFaults.Counts.NONE)) {
            page.heading("Sites");
            page.paragraph(
                    "Each site is a process of its own. It stores its changes where the others read them. One was"
                            + " killed while it took events, and started again.");
            page.table(
                    List.of("site", "events"),
                    result.delivered().entrySet().stream()
                            .map(entry -> List.of(entry.getKey(), number(entry.getValue())))
                            .toList());
            result.disagreements().forEach(page::paragraph);
            return;
        }
        page.heading("Sites and network");
        page.paragraph(
                "One replica a site, each in a process of its own; they gossip over sockets, through proxies that"
                        + " lose, repeat and swap messages on purpose. What the files of a site have does not depend on"
                        + " any of this.");
        page.table(
                List.of("site", "events", "sent"),
                result.delivered().entrySet().stream()
                        .map(entry -> List.of(
                                entry.getKey(),
                                number(entry.getValue()),
                                megabytes(result.bytesSent().getOrDefault(entry.getKey(), 0L))))
                        .toList());
        FrameFaults.Counts faults = result.faults();
        page.table(
                List.of("messages", "number"),
                List.of(
                        List.of("sent", number(faults.messages())),
                        List.of("lost", number(faults.lost())),
                        List.of("repeated", number(faults.twice())),
                        List.of("overtaken", number(faults.overtaken()))));
        result.disagreements().forEach(page::paragraph);
    }

    /**
     * Prints where the results are, or that there are none.
     *
     * @param comparisons the comparisons with the expected results
     * @param out receives the paths
     * @param err receives the error message
     * @return the exit code
     */
    public static int conclude(
            RunResult result, FleetJob job, List<Comparison> comparisons, PrintStream out, PrintStream err) {
        if (!result.agreed()) {
            err.println("crdt: the replicas differ; the files of each are in "
                    + job.out().resolve("sites"));
            return Job.FAILED;
        }
        List<String> files = job.files().stream()
                .map(name -> job.out().resolve(name).toString())
                .toList();
        out.println("Results    " + String.join(", ", files));
        return comparisons.stream().allMatch(Comparison::holds) ? Job.DONE : Job.FAILED;
    }

    /* Returns the time of the cut; empty if the recording has an order but no clock. */
    private static String span(RunResult.Cut cut) {
        if (cut.from() < CALENDAR) {
            return "";
        }
        DateTimeFormatter format = cut.to() - cut.from() > DAYS_MATTER ? DAY : MINUTE;
        return ", " + format.format(Instant.ofEpochMilli(cut.from()).atOffset(ZoneOffset.UTC)) + " to "
                + format.format(Instant.ofEpochMilli(cut.to()).atOffset(ZoneOffset.UTC));
    }

    /** Formats a duration. */
    public static String seconds(Duration duration) {
        double seconds = duration.toNanos() / 1e9;
        if (seconds < 0.01) {
            return "less than 0.01 s";
        }
        return String.format(Locale.ROOT, seconds < 10 ? "%.2f s" : "%.0f s", seconds);
    }

    /** Formats an amount of data. */
    public static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
    }
}
