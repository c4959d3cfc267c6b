// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The letters that the service has decided to send, in a table of SQLite. Thread-safe.
 *
 * <p>An action can run twice, also at two nodes, and its key makes one letter of that. So all nodes have to use the same
 * table. On several machines, put it into a database that they all reach.
 */
public final class Outbox {

    private final String url;

    /**
     * A row of the table.
     *
     * @param key the key of the action
     * @param kind such as {@code receipt} or {@code apology}
     */
    public record Letter(String key, String kind, String text) {}

    /** Opens the file, and creates it and the table if they are missing. */
    public Outbox(Path file) throws SQLException {
        url = "jdbc:sqlite:" + file;
        update("create table if not exists outbox (id text primary key, kind text, body text, sent timestamp)");
        update("create index if not exists unsent on outbox (sent) where sent is null");
    }

    /** Adds a letter, unless the table has its key. */
    public void add(String key, String kind, String text) throws SQLException {
        update("insert into outbox (id, kind, body) values (?, ?, ?) on conflict do nothing", key, kind, text);
    }

    /**
     * Passes the unsent letters to a mailer, the oldest first. Call it periodically, in one process. A crash can repeat
     * the last letter, so give its key to a receiver that must not act twice, such as the bank.
     */
    public void send(Consumer<Letter> mailer) throws SQLException {
        for (Letter letter : unsent()) {
            mailer.accept(letter);
            update("update outbox set sent = current_timestamp where id = ?", letter.key());
        }
    }

    private List<Letter> unsent() throws SQLException {
        String sql = "select id, kind, body from outbox where sent is null order by rowid";
        List<Letter> letters = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement select = connection.prepareStatement(sql);
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                letters.add(new Letter(rows.getString(1), rows.getString(2), rows.getString(3)));
            }
        }
        return letters;
    }

    private void update(String sql, String... values) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int index = 0; index < values.length; index++) {
                statement.setString(index + 1, values[index]);
            }
            statement.executeUpdate();
        }
    }
}
