// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.SqlDatabase;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.examples.fleet.RunReport;
import org.crdt4j.examples.fleet.SiteStarter;

/** The command {@code crdt demo sql}: the recorded movements, booked by four regions that keep their books in spaces of one database. */
public final class SqlWarehouseCommand {

    private static final String USAGE = "demo sql [--out DIR] [--jdbc URL]";
    private static final String FILE = "spaces.db";

    private SqlWarehouseCommand() {}

    /**
     * Runs {@code crdt demo sql [--out DIR] [--jdbc URL]}.
     *
     * @param arguments the arguments after the command
     * @param out receives the report
     * @param err receives progress and error messages
     * @return the exit code: 0 done, 1 the regions differ from each other or from the truth, or one or the database failed, 2 wrong usage
     */
    public static int demo(List<String> arguments, PrintStream out, PrintStream err) {
        return demo(arguments, GroundTruth.WHOLE, out, err);
    }

    static int demo(List<String> arguments, GroundTruth truth, PrintStream out, PrintStream err) {
        return Job.guarded(USAGE, err, () -> {
            Options options = options(arguments);
            String results = options.find("--out").orElse("out/demo-sql");
            Optional<String> url = options.find("--jdbc");
            try (SqlDatabase database = SqlDatabase.at(url.isPresent() ? url.get() : newFile(results))) {
                database.prepare();
                return run(truth.movements(), truth, Job.directory(results), database, out, err);
            }
        });
    }

    private static Options options(List<String> arguments) throws UsageException {
        try {
            return Options.parse(arguments, Set.of("--out", "--jdbc"));
        } catch (UsageException wrong) { // an unknown option may be a URL with a password
            throw new UsageException(String.valueOf(wrong.getMessage()).replaceFirst("(?s)([:=]).*", "$1..."));
        }
    }

    private static String newFile(String results) throws IOException, UsageException {
        Path directory = Job.directory(results);
        for (String suffix : List.of("", "-wal", "-shm")) {
            Files.deleteIfExists(directory.resolve(FILE + suffix));
        }
        return SqlDatabase.SQLITE + directory.resolve(FILE);
    }

    private static int run(
            List<Movement> movements,
            GroundTruth truth,
            Path directory,
            SqlDatabase database,
            PrintStream out,
            PrintStream err)
            throws IOException {
        String prefix = "demo-" + UUID.randomUUID().toString().substring(0, 8) + "/";
        new RunReport(out).line("Database", "%s; the spaces of this run begin with %s", database.name(), prefix);
        SiteStarter starter = SiteStarter.processes(SqlWarehouseSite.class, movements.size(), database.url(), prefix);
        return WarehouseCommand.demoWithKill(
                movements, truth, WarehouseCommand.job(directory, starter), null, out, err);
    }
}
