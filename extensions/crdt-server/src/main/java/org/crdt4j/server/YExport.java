// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.crdt4j.error.CrdtException;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.jspecify.annotations.Nullable;

/**
 * Writes the documents of a {@link YServer} in the forms that {@link YImport} and other Yjs servers read. Immutable.
 *
 * <p>The server may be running. Each document is written whole, with all that was stored when its turn came. The history of its space is
 * left out. The methods throw a {@link org.crdt4j.spaces.store.StoreException} if the store does not answer.
 */
public final class YExport {

    private static final int PAGE = 500;

    /* On Windows these names, also with an extension, are devices that keep no bytes. */
    private static final Pattern DEVICE = Pattern.compile("(?i)(nul|con|prn|aux|(com|lpt)[0-9])(\\..*)?");

    /** Where the documents go. */
    private interface Target<E extends Exception> {
        /** Writes a document, and returns null or the reason why this target cannot take it. */
        @Nullable
        String write(String name, byte[] update) throws E;
    }

    private final Spaces spaces;
    private final String prefix;

    private YExport(Spaces spaces, String prefix) {
        this.spaces = spaces;
        this.prefix = prefix;
    }

    /** Returns an export from spaces. */
    public static YExport from(Spaces spaces) {
        return new YExport(Objects.requireNonNull(spaces, "spaces"), "doc/");
    }

    /** Returns an export for a server with another {@linkplain YServer.Builder#prefix prefix}. */
    public YExport withPrefix(String newPrefix) {
        Store.checkName(Objects.requireNonNull(newPrefix, "prefix") + "x");
        return new YExport(spaces, newPrefix);
    }

    /**
     * Writes a file for each document, which {@code Y.applyUpdate} reads. The name of the file is that of the document, encoded like a part
     * of a URL. In a name that Windows reserves, such as {@code nul}, the first letter is encoded too. A document is refused if the file
     * system cannot keep that name: it may be too long, or differ from another only in case.
     *
     * @param folder is created if it is missing
     * @throws IOException if the folder is not empty, or cannot be written
     */
    public Report toFolder(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(Files.createDirectories(folder))) {
            if (entries.findAny().isPresent()) {
                throw new IOException(folder + " is not empty: choose a new folder");
            }
        }
        return export((name, update) -> writeFile(folder.resolve(fileName(name)), update));
    }

    /* An import leaves out names that begin with a dot. Windows allows no asterisk, and drops a dot at the end. The names are the same on
     * all systems, so that a folder can be copied to Windows. */
    private static String fileName(String document) {
        String name = URLEncoder.encode(document, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replaceAll("^\\.|\\.$", "%2E");
        return DEVICE.matcher(name).matches()
                ? "%" + HexFormat.of().withUpperCase().toHexDigits((byte) name.charAt(0)) + name.substring(1)
                : name;
    }

    private static @Nullable String writeFile(Path file, byte[] update) throws IOException {
        try {
            Files.createFile(file);
        } catch (FileSystemException refusal) {
            return "its file cannot be created: "
                    + Objects.requireNonNullElse(
                            refusal.getReason(), refusal.getClass().getSimpleName());
        }
        try {
            Files.write(file, update, StandardOpenOption.WRITE);
            return null;
        } catch (IOException failure) {
            Files.deleteIfExists(file);
            throw failure;
        }
    }

    /**
     * Creates a table with the columns {@code name} and {@code data}, as Hocuspocus has it, and fills it in one transaction.
     *
     * @param target a connection to PostgreSQL, or to another file of SQLite than that of the spaces; it is committed, and stays open
     * @param table the exact name, without a schema
     * @throws SQLException if the table exists already, or cannot be written; nothing is changed
     */
    public Report toTable(Connection target, String table) throws SQLException {
        String quoted = "\"" + table.replace("\"", "\"\"") + "\"";
        String binary = target.getMetaData().getDatabaseProductName().equals("SQLite") ? "blob" : "bytea";
        boolean wasAutoCommit = target.getAutoCommit();
        target.setAutoCommit(false);
        try (Statement statement = target.createStatement()) {
            statement.execute("CREATE TABLE " + quoted + " (name text NOT NULL UNIQUE, data " + binary + " NOT NULL)");
            Report report = insertAll(target, quoted);
            target.commit();
            return report;
        } finally {
            if (!target.isClosed()) {
                target.rollback();
                target.setAutoCommit(wasAutoCommit);
            }
        }
    }

    private Report insertAll(Connection target, String table) throws SQLException {
        try (PreparedStatement insert = target.prepareStatement("INSERT INTO " + table + " VALUES (?, ?)")) {
            return export((name, update) -> {
                insert.setString(1, name);
                insert.setBytes(2, update);
                insert.executeUpdate();
                return null;
            });
        }
    }

    private <E extends Exception> Report export(Target<E> target) throws E {
        Map<String, String> refused = new TreeMap<>();
        int exported = 0;
        try (YEditors editors = YEditors.builder(spaces)
                .prefix(prefix)
                .access(request -> YGrant.none())
                .build()) {
            for (List<String> page = spaces.list(prefix, prefix, PAGE);
                    !page.isEmpty();
                    page = spaces.list(prefix, page.get(page.size() - 1), PAGE)) {
                for (String space : page) {
                    exported += exportOne(editors, space.substring(prefix.length()), target, refused) ? 1 : 0;
                }
            }
        }
        return new Report(exported, refused);
    }

    private static <E extends Exception> boolean exportOne(
            YEditors editors, String name, Target<E> target, Map<String, String> refused) throws E {
        Optional<byte[]> update;
        try {
            update = editors.stored(name);
        } catch (CrdtException unreadable) {
            refused.put(name, String.valueOf(unreadable.getMessage()));
            return false;
        }
        String refusal = update.isEmpty() ? null : target.write(name, update.orElseThrow());
        if (refusal != null) {
            refused.put(name, refusal);
        }
        return update.isPresent() && refusal == null;
    }

    /** What an export has done. Immutable. */
    public static final class Report {

        private final int exported;
        private final Map<String, String> refused;

        Report(int exported, Map<String, String> refused) {
            this.exported = exported;
            this.refused = Collections.unmodifiableMap(refused);
        }

        /** {@return how many documents were written} */
        public int exported() {
            return exported;
        }

        /** {@return the reason for each document that was left out, by name} */
        public Map<String, String> refused() {
            return refused;
        }

        @Override
        public String toString() {
            return exported + " exported, " + refused.size() + " refused";
        }
    }
}
