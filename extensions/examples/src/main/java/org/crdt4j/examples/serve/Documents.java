// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.SqlDatabase;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.StoreException;

/** What the commands share: the word {@code editors}, and the database of the documents. */
final class Documents {

    static final String KEEP_DELETED = "--keep-deleted";

    private static final String JDBC = "--jdbc";

    /** Work on the open spaces, which returns an exit code. */
    interface Work {
        int run(Spaces spaces, String database) throws IOException;
    }

    private Documents() {}

    static Options options(List<String> arguments, String... others) throws UsageException {
        if (arguments.isEmpty() || !arguments.get(0).equals("editors")) {
            throw new UsageException("the word editors is missing");
        }
        List<String> rest = arguments.subList(1, arguments.size());
        Set<String> known = new HashSet<>(List.of(others));
        known.add(JDBC);
        return Options.parse(rest, known, Set.of(KEEP_DELETED));
    }

    static String url(Options options) {
        return options.find(JDBC).orElse(SqlDatabase.SQLITE + "editors.db");
    }

    static int with(Options options, String process, Work work) throws IOException, UsageException {
        SpacesBuilder builder = Spaces.builder(process);
        Limits.size(options, Limits.MEMORY).ifPresent(builder::memory);
        try (SqlDatabase database = SqlDatabase.at(url(options))) {
            database.prepare();
            try (Spaces spaces = builder.store(database.store()).open()) {
                return work.run(spaces, database.name());
            } catch (StoreException | LostChangesException failure) {
                throw database.unusable(failure);
            }
        }
    }
}
