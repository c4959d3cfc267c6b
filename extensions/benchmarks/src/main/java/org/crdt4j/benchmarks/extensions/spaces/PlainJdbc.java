// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/** The floor: a row for each write, in a table with a primary key. Writers share no lock. Thread-safe. */
final class PlainJdbc {

    static final String CHANNEL = "crdt_bench";

    private static final String INSERT = "insert into plain values (?, ?, ?)";
    private static final byte[] DATA = new byte[40];
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final DataSource pool;

    PlainJdbc(DataSource pool) {
        this.pool = pool;
    }

    static String table(String schema) {
        return "create table " + schema
                + ".plain (space text collate \"C\", number bigint, data bytea, primary key (space, number))";
    }

    /** Inserts a row for each name, in one round trip and one commit. */
    void insert(List<String> spaces) throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            if (spaces.size() == 1) {
                fill(insert, spaces.get(0)).executeUpdate();
                return;
            }
            connection.setAutoCommit(false);
            for (String space : spaces) {
                fill(insert, space).addBatch();
            }
            insert.executeBatch();
            connection.commit();
        }
    }

    /** Inserts a row and notifies the listeners of {@link #CHANNEL}, in one statement. */
    void insertAndNotify(String space) throws SQLException {
        String sql =
                "with added as (" + INSERT + " returning space) select pg_notify('" + CHANNEL + "', space) from added";
        try (Connection connection = pool.getConnection();
                PreparedStatement insert = connection.prepareStatement(sql)) {
            fill(insert, space).execute();
        }
    }

    private static PreparedStatement fill(PreparedStatement insert, String space) throws SQLException {
        insert.setString(1, space);
        insert.setLong(2, NUMBERS.incrementAndGet());
        insert.setBytes(3, DATA);
        return insert;
    }

    /** Reads the rows of a name, and returns their bytes. */
    int select(String space) throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement select = connection.prepareStatement("select data from plain where space = ?")) {
            select.setString(1, space);
            int bytes = 0;
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    bytes += rows.getBytes(1).length;
                }
            }
            return bytes;
        }
    }
}
