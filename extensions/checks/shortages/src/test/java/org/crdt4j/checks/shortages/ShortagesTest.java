// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * After a passing lack of heap or threads, each module works fully again, or says that it does not. The logs of each run are in {@code target/runs}. These
 * system properties begin with {@code crdt4j.}:
 *
 * <ul>
 *   <li>{@code runs}: the runs of each module, by default 5
 *   <li>{@code modules}: some of the names that the table prints, with commas
 *   <li>{@code seed}: the seed of each module's first run. It chooses the collector, and the kinds and times of the shortages. What they hit
 *       also depends on the scheduler, so a failure may need several runs to come again
 *   <li>{@code shortages}: the shortages in a run, by default 5. With 0, every run has to count as repaired
 *   <li>{@code kinds}: some of the names of {@link Shortage}, with commas
 *   <li>{@code parallel}: how many runs go on at once, by default 4
 *   <li>{@code patience}: the seconds after which a check fails, by default 180
 *   <li>{@code jars}: a folder with the jars of a release, on which the children then run
 * </ul>
 */
@Tag("long")
class ShortagesTest {

    // Surefire redirects System.err to a file, but passes on the error stream of the process.
    private static final PrintStream CONSOLE =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, Charset.defaultCharset());

    @Test
    void eachModuleIsRepairedOrReported() throws Exception {
        Settings settings = Settings.fromProperties();
        CONSOLE.println("The shortages run with -Dcrdt4j.seed=" + settings.seed());
        Path folder = Files.createTempDirectory(Files.createDirectories(Path.of("target", "runs")), "")
                .toAbsolutePath();
        List<Callable<Outcome>> runs = new ArrayList<>();
        for (long seed = settings.seed(); seed < settings.seed() + settings.runs(); seed++) {
            for (Subject subject : settings.subjects()) {
                Run run = new Run(subject, seed, settings, folder.resolve(subject + "-" + seed));
                runs.add(() -> printed(run.perform()));
            }
        }

        List<Outcome> outcomes = perform(runs, settings.parallel());

        CONSOLE.print(Outcome.table(outcomes));
        assertFalse(outcomes.isEmpty(), "there was no run");
        assertEquals(
                List.of(),
                outcomes.stream()
                        .filter(outcome -> outcome.kind() == Outcome.Kind.FAILED)
                        .toList());
    }

    private static Outcome printed(Outcome outcome) {
        CONSOLE.println(outcome);
        return outcome;
    }

    private static List<Outcome> perform(List<Callable<Outcome>> runs, int parallel) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(parallel);
        try {
            List<Outcome> outcomes = new ArrayList<>();
            for (Future<Outcome> run : threads.invokeAll(runs)) {
                outcomes.add(run.get());
            }
            return outcomes;
        } finally {
            threads.shutdownNow();
            Servers.stop();
        }
    }
}
