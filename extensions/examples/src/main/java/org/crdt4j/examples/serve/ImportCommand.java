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
import org.crdt4j.server.YImport;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.endpoint.YLimits;

/** Runs {@code crdt import editors}: a {@link YImport} into the database of {@code crdt serve editors}. */
public final class ImportCommand {

    /** The options. */
    public static final String USAGE =
            "editors --from URL|DIR [--table NAME] [--jdbc URL] [--keep-deleted] [--max-document SIZE] [--max-document-heap SIZE]";

    private static final String PROCESS = "import";

    private ImportCommand() {}

    /** Imports, and returns the exit code: 0 all is stored, 1 a document is refused or a database unusable, 2 wrong usage. */
    public static int run(List<String> arguments, PrintStream out, PrintStream err) {
        return Job.guarded("import " + USAGE, err, () -> {
            Options options = Documents.options(arguments, "--from", "--table", Limits.DOCUMENT, Limits.DOCUMENT_HEAP);
            YLimits limits = Limits.of(options);
            String from = options.get("--from");
            if (from.startsWith("jdbc:")) {
                String table = options.find("--table").orElse("documents");
                try (SqlDatabase source = SqlDatabase.at(from)) {
                    return Documents.with(
                            options,
                            PROCESS,
                            (spaces, into) ->
                                    print(table(source, table, importer(spaces, options, limits)), into, out, err));
                }
            }
            Path folder = Path.of(from);
            if (!Files.isDirectory(folder) || options.find("--table").isPresent()) {
                throw new UsageException(
                        "--from takes jdbc:sqlite:FILE, jdbc:postgresql://..., or a folder without --table");
            }
            return Documents.with(
                    options,
                    PROCESS,
                    (spaces, into) -> print(importer(spaces, options, limits).fromFolder(folder), into, out, err));
        });
    }

    private static YImport importer(Spaces spaces, Options options, YLimits limits) {
        YImport importer = YImport.into(spaces).withLimits(limits);
        return options.has(Documents.KEEP_DELETED) ? importer.keepingDeleted() : importer;
    }

    private static YImport.Report table(SqlDatabase source, String table, YImport importer) throws IOException {
        try (Connection connection = source.read()) {
            return importer.fromTable(connection, table);
        } catch (SQLException failure) {
            throw source.unusable(failure);
        }
    }

    private static int print(YImport.Report report, String database, PrintStream out, PrintStream err) {
        report.refused().forEach((name, why) -> err.println(PrintableText.escape("refused '" + name + "': " + why)));
        out.println(database + ": " + PrintableText.escape(report.toString()));
        return report.refused().isEmpty() ? Job.DONE : Job.FAILED;
    }
}
