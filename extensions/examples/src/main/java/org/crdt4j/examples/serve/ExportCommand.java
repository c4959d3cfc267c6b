// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.examples.console.Job;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.SqlDatabase;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.server.YExport;

/** Runs {@code crdt export editors}: a {@link YExport} from the database of {@code crdt serve editors}. */
public final class ExportCommand {

    /** The options. */
    public static final String USAGE = "editors --to URL|DIR [--table NAME] [--jdbc URL]";

    private static final String PROCESS = "export";

    private ExportCommand() {}

    /** Exports, and returns the exit code: 0 all is written, 1 a document is refused or a database unusable, 2 wrong usage. */
    public static int run(List<String> arguments, PrintStream out, PrintStream err) {
        return Job.guarded("export " + USAGE, err, () -> {
            Options options = Documents.options(arguments, "--to", "--table");
            String to = options.get("--to");
            checkFiles(Documents.url(options), to);
            if (to.startsWith("jdbc:")) {
                String table = options.find("--table").orElse("documents");
                try (SqlDatabase target = SqlDatabase.at(to)) {
                    return Documents.with(
                            options,
                            PROCESS,
                            (spaces, from) -> print(table(YExport.from(spaces), target, table), from, out, err));
                }
            } else if (options.find("--table").isPresent()) {
                throw new UsageException(
                        "--to takes jdbc:sqlite:FILE, jdbc:postgresql://..., or a folder without --table");
            }
            Path folder = Path.of(to);
            return Documents.with(
                    options,
                    PROCESS,
                    (spaces, from) -> print(YExport.from(spaces).toFolder(folder), from, out, err));
        });
    }

    /* A mistyped file would be created, and give an empty export. A table in the same file would lock the server out until the end. */
    private static void checkFiles(String from, String to) throws IOException, UsageException {
        if (from.startsWith(SqlDatabase.SQLITE)) {
            Path source = fileOf(from);
            if (!Files.isRegularFile(source)) {
                throw new UsageException(source + " does not exist: name the database of the server with --jdbc");
            } else if (to.startsWith(SqlDatabase.SQLITE)
                    && Files.exists(fileOf(to))
                    && Files.isSameFile(source, fileOf(to))) {
                throw new UsageException("--to needs another file than that of the server");
            }
        }
    }

    private static Path fileOf(String url) {
        return Path.of(url.substring(SqlDatabase.SQLITE.length()));
    }

    private static YExport.Report table(YExport export, SqlDatabase target, String table) throws IOException {
        try (Connection connection = target.write()) {
            return export.toTable(connection, table);
        } catch (SQLException failure) {
            throw target.unusable(failure);
        }
    }

    private static int print(YExport.Report report, String database, PrintStream out, PrintStream err) {
        report.refused().forEach((name, why) -> err.println(PrintableText.escape("refused '" + name + "': " + why)));
        out.println(database + ": " + report);
        return report.refused().isEmpty() ? Job.DONE : Job.FAILED;
    }
}
