// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.postgresql.ds.PGSimpleDataSource;
import org.sqlite.SQLiteDataSource;

/** The table that the follower of {@link FollowerProgram} fills, in the database of its spaces. */
final class CartsTable {
    static final String FOLLOWER = "carts";
    static final String PREFIX = "user/";

    private final String database;

    /** Takes the JDBC URL of a PostgreSQL schema, or the path of an SQLite file. */
    CartsTable(String database) {
        this.database = database;
    }

    private boolean isPostgres() {
        return database.startsWith("jdbc:postgresql:");
    }

    DataSource source() {
        if (isPostgres()) {
            PGSimpleDataSource source = new PGSimpleDataSource();
            source.setUrl(database);
            return source;
        }
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + database + "?busy_timeout=120000");
        return source;
    }

    Spaces openSpaces() {
        return Spaces.builder("shop")
                .store(isPostgres() ? JdbcStore.of(source()).createSchema() : JdbcStore.file(Path.of(database)))
                .open();
    }

    void create() throws SQLException {
        try (Connection connection = source().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("create table carts (space text primary key, items integer)");
        }
    }

    static void save(Space space, Connection connection) throws SQLException {
        String upsert = "insert into carts values (?, ?) on conflict (space) do update set items = excluded.items";
        try (PreparedStatement statement = connection.prepareStatement(upsert)) {
            statement.setString(1, space.name());
            statement.setLong(2, space.counter("items").value());
            statement.executeUpdate();
        }
    }

    /** Returns the number of items by the name of the space. */
    Map<String, Integer> rows() throws SQLException {
        Map<String, Integer> rows = new TreeMap<>();
        try (Connection connection = source().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select space, items from carts")) {
            while (row.next()) {
                rows.put(row.getString(1), row.getInt(2));
            }
        }
        return rows;
    }
}
