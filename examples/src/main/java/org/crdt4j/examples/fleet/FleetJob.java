// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.fleet;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.examples.console.Progress;
import org.crdt4j.testkit.proxy.FrameFaults;
import org.jspecify.annotations.Nullable;

/**
 * A complete job: starts the sites, runs them, compares their files, and copies the common result.
 *
 * @param sites the names of the sites
 * @param files the names of the files that each site writes
 * @param out the directory for the results: the files on which all sites agree, and in {@code sites} those of each site
 * @param starter starts a site
 * @param faults what happens to messages between the sites
 */
public record FleetJob(List<String> sites, List<String> files, Path out, SiteStarter starter, FrameFaults faults) {

    /** The network between the sites of an example: of a hundred messages, two are lost, two are repeated, and two are overtaken. */
    public static final FrameFaults FAULTS = new FrameFaults(20_100, 0.02, 0.02, 0.02);

    /**
     * Runs the job.
     *
     * @param arrivals all events in order of their arrival
     * @param story the steps specific to the example
     * @param err shows the progress
     * @return what happened; if the sites do not agree, {@code out} has no results
     * @throws IOException if a site fails or a file cannot be written
     */
    public RunResult run(List<Arrival> arrivals, FleetRun.Settings settings, Story story, PrintStream err)
            throws IOException {
        return run(
                directories -> Fleet.start(directories, starter, faults),
                (fleet, progress) -> FleetRun.run(arrivals, fleet, settings, story, progress),
                err);
    }

    /**
     * Does the job with sites that share their changes by a broker or a database. One of them is killed meanwhile.
     *
     * @param arrivals all events in order of their arrival
     * @param broker can be stopped and started; null if it cannot
     * @param story what is particular to the system
     * @param err shows how it goes on
     * @return what happened; the cut is the time without a broker
     * @throws IOException if a site fails or a file cannot be written
     */
    public RunResult run(List<Arrival> arrivals, BrokerRun.@Nullable Broker broker, Story story, PrintStream err)
            throws IOException {
        return run(
                directories -> Fleet.startApart(directories, starter),
                (fleet, progress) -> new BrokerRun(this, fleet, broker, story, progress).run(arrivals),
                err);
    }

    private interface Start {
        Fleet start(Map<String, Path> directories) throws IOException;
    }

    private interface Conductor {
        RunResult run(Fleet fleet, Progress progress) throws IOException;
    }

    private RunResult run(Start start, Conductor conductor, PrintStream err) throws IOException {
        Map<String, Path> directories = new LinkedHashMap<>();
        for (String site : sites) {
            directories.put(site, Files.createDirectories(directory(site)));
        }
        clear(directories.values());
        var progress = new Progress(err, Progress.isTerminal());
        progress.phase("starting");
        try (Fleet fleet = start.start(directories)) {
            RunResult result = conductor.run(fleet, progress);
            List<Path> compared = List.copyOf(directories.values());
            List<String> differences = Agreement.differences(compared, files);
            if (differences.isEmpty()) {
                handOut(compared.get(0));
            }
            return result.withDisagreements(differences);
        } finally {
            progress.clear();
        }
    }

    /**
     * Returns the directory of a site.
     *
     * @param site its name
     * @return the directory for its files
     */
    public Path directory(String site) {
        return out.resolve("sites").resolve(plain(site));
    }

    /** Encodes the name of a site in ASCII, since directories and command lines accept nothing else in some environments. */
    static String plain(String site) {
        return URLEncoder.encode(site, StandardCharsets.UTF_8).replace('+', ' ').replace("%2B", "+");
    }

    private void clear(Collection<Path> directories) throws IOException {
        for (String name : files) {
            Files.deleteIfExists(out.resolve(name));
            for (Path directory : directories) {
                Files.deleteIfExists(directory.resolve(name));
            }
        }
    }

    private void handOut(Path directory) throws IOException {
        for (String name : files) {
            Files.copy(directory.resolve(name), out.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
