// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.yjs.endpoint.YLimits;

/**
 * Brings the documents of another Yjs server into the spaces of a {@link YServer}, which may be running. Immutable.
 *
 * <p>Each document is merged as one change, or refused by name. So an import can be repeated: it adds what is new at the source, and keeps
 * what was edited here. It {@linkplain Report#deleted skips} the names that were deleted here. The methods return when all is stored, and
 * throw the exceptions of {@link org.crdt4j.spaces.Space#confirm} if that fails.
 *
 * <p>The import refuses a document that is damaged, incomplete or in version 2 of the Yjs format. It also refuses one that has got its
 * content from the hook {@code firstContent} here, since the text would be there twice.
 */
public final class YImport {

    /* Rows are whole documents. */
    private static final int ROWS_AT_ONCE = 16;

    private final Spaces spaces;
    private final String prefix;
    private final boolean isKeeping;
    private final YLimits limits;

    private YImport(Spaces spaces, String prefix, boolean isKeeping, YLimits limits) {
        this.spaces = spaces;
        this.prefix = prefix;
        this.isKeeping = isKeeping;
        this.limits = limits;
    }

    /** Returns an import into spaces. */
    public static YImport into(Spaces spaces) {
        return new YImport(Objects.requireNonNull(spaces, "spaces"), "doc/", false, YLimits.defaults());
    }

    /** Returns an import for a server with another {@linkplain YServer.Builder#prefix prefix}. */
    public YImport withPrefix(String newPrefix) {
        Store.checkName(Objects.requireNonNull(newPrefix, "prefix") + "x");
        return new YImport(spaces, newPrefix, isKeeping, limits);
    }

    /** Returns an import for documents with {@code gc: false}, whose snapshots need their {@linkplain YServer.Builder#keepDeleted deleted content}. */
    public YImport keepingDeleted() {
        return new YImport(spaces, prefix, true, limits);
    }

    /** Returns an import for a server with other {@linkplain YServer.Builder#limits limits}. They only decide what is {@linkplain Report#full full}. */
    public YImport withLimits(YLimits newLimits) {
        return new YImport(spaces, prefix, isKeeping, Objects.requireNonNull(newLimits, "limits"));
    }

    /**
     * Imports a table or view with the columns {@code name} and {@code data}, such as {@code documents} of Hocuspocus. Rows with the same
     * name are updates of one document.
     *
     * @param source a connection to SQLite or PostgreSQL; it is only read, and stays open
     * @param table the exact name, without a schema
     * @throws SQLException if the table cannot be read; the documents before the failure are imported
     */
    public Report fromTable(Connection source, String table) throws SQLException {
        String query = "SELECT name, data FROM \"" + table.replace("\"", "\"\"") + "\" ORDER BY name";
        boolean wasAutoCommit = source.getAutoCommit();
        source.setAutoCommit(false); // otherwise the driver of PostgreSQL reads all rows at once
        try (Arrivals arrivals = new Arrivals(spaces, prefix, isKeeping, limits);
                Statement statement = source.createStatement()) {
            statement.setFetchSize(ROWS_AT_ONCE);
            try (ResultSet rows = statement.executeQuery(query)) {
                boolean hasRow = rows.next();
                while (hasRow) {
                    String name = name(rows);
                    List<Arrivals.Update> updates = new ArrayList<>();
                    for (; hasRow && name(rows).equals(name); hasRow = rows.next()) {
                        byte[] data = Objects.requireNonNullElse(rows.getBytes(2), new byte[0]);
                        updates.add(new Arrivals.Update("its data", data));
                    }
                    arrivals.add(name, updates);
                }
            }
            return arrivals.finish();
        } finally {
            if (!source.isClosed()) {
                source.setAutoCommit(wasAutoCommit);
            }
        }
    }

    private static String name(ResultSet row) throws SQLException {
        return Objects.requireNonNullElse(row.getString(1), "");
    }

    /**
     * Imports a folder. Each file in it is a document, from {@code Y.encodeStateAsUpdate}. Each folder in it is a document too, and holds
     * its updates as files in any order. The name of the document is that of the file or folder, decoded like a part of a URL:
     * {@code team%2Fnotes} is {@code team/notes}. Names that begin with a dot are left out.
     *
     * <p>The names in the LevelDB of y-websocket are encoded already, so name the file of such a document {@code
     * name.replaceAll('/', '%2F')}. Importing a file takes as much direct memory as the file is large.
     *
     * @throws IOException if the folder cannot be listed
     */
    public Report fromFolder(Path folder) throws IOException {
        try (Arrivals arrivals = new Arrivals(spaces, prefix, isKeeping, limits)) {
            for (Path entry : entries(folder)) {
                String file = entry.getFileName().toString();
                try {
                    arrivals.add(decoded(file), updates(entry));
                } catch (IOException unreadable) {
                    arrivals.refuse(file, "cannot be read: " + unreadable);
                } catch (IllegalArgumentException invalid) {
                    arrivals.refuse(file, "its name has invalid escapes; a percent sign is %25");
                }
            }
            return arrivals.finish();
        }
    }

    private static String decoded(String file) {
        return Handshake.of("/" + file.replace("?", "%3F"), Map.of(), null).path();
    }

    private static List<Arrivals.Update> updates(Path entry) throws IOException {
        List<Arrivals.Update> updates = new ArrayList<>();
        for (Path file : Files.isDirectory(entry) ? entries(entry) : List.of(entry)) {
            if (!Files.isRegularFile(file) || Files.size(file) > Arrivals.LARGEST_UPDATE) {
                throw new IOException(file.getFileName() + " is no plain file of at most 64 MiB");
            }
            updates.add(new Arrivals.Update(file.getFileName().toString(), Files.readAllBytes(file)));
        }
        return updates;
    }

    /* Shorter names first, so that numbered updates are in order and need not wait for each other. */
    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .sorted(Comparator.comparingInt(
                                    (Path entry) -> entry.toString().length())
                            .thenComparing(Path::toString))
                    .toList();
        }
    }

    /** What an import has done. Immutable. */
    public static final class Report {

        private final int imported;
        private final int unchanged;
        private final Map<String, String> refused;
        private final Set<String> full;
        private final Set<String> deleted;

        Report(int imported, int unchanged, Map<String, String> refused, Set<String> full, Set<String> deleted) {
            this.imported = imported;
            this.unchanged = unchanged;
            this.refused = Collections.unmodifiableMap(new TreeMap<>(refused));
            this.full = Collections.unmodifiableSet(new TreeSet<>(full));
            this.deleted = Collections.unmodifiableSet(new TreeSet<>(deleted));
        }

        /** {@return how many documents were new or had something new} */
        public int imported() {
            return imported;
        }

        /** {@return how many documents had nothing new} */
        public int unchanged() {
            return unchanged;
        }

        /** {@return the reason for each document that was left as it was, by name} */
        public Map<String, String> refused() {
            return refused;
        }

        /** {@return the names of the documents that are stored, but so large that editors can add nothing until the limits are raised} */
        public Set<String> full() {
            return full;
        }

        /**
         * Returns the names that were skipped, because a document of that name was deleted here. To import one nevertheless, call
         * {@link org.crdt4j.yjs.endpoint.YEditors#forgetDeletions} and repeat the import.
         *
         * @since 2.0.0
         */
        public Set<String> deleted() {
            return deleted;
        }

        @Override
        public String toString() {
            return imported + " imported, " + unchanged + " unchanged, " + refused.size() + " refused"
                    + (deleted.isEmpty() ? "" : "; skipped because they were deleted here: " + deleted)
                    + (full.isEmpty() ? "" : "; too large to edit without higher limits: " + full);
        }
    }
}
