// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * The tables {@code shops} and {@code due}, which say without loading a space which shops exist and which have work. They are two
 * tables so that the follower never waits for the lock of a shop. Their times are milliseconds. Thread-safe.
 */
final class ShopTables {

    /* The lock is needed since PostgreSQL fails if two instances create a table at the same moment. */
    private static final String SCHEMA = """
            select pg_advisory_xact_lock(hashtext('shops and due'));
            create table if not exists shops (shop text primary key, complete bigint not null);
            create index if not exists shops_complete on shops (complete);
            create table if not exists due (shop text primary key, at bigint not null);
            create index if not exists due_at on due (at)""";

    /* The limit spreads the daily visits over many rounds, so that they do not delay orders. */
    private static final String WITH_WORK = """
            select shop from shops join due using (shop) where at < ?
            union select shop from shops join inbox on queue = shop where refused is null
            union (select shop from shops where complete < ? order by complete limit 10)""";

    private static final String OWED = """
            with letters as (
              select kind, letter::json ->> 'order' as id, letter::json ->> 'charge' as charge from outbox where shop = ?)
            select id from (
              select id, charge from letters where kind = 'RECEIPT'
              except select id, charge from letters where kind in ('REFUND', 'CHARGEBACK')) as kept
            except select id from letters where kind = 'PARCEL'""";

    private final DataSource pool;

    /** Work on a shop that no other instance visits or deletes meanwhile. */
    interface Visit {

        /** Gets the time up to which the space has the events of its queue, and returns the new value of that time. */
        Instant run(Instant complete) throws SQLException, IOException, InterruptedException;
    }

    /** Creates the tables if they are missing. The pool has to roll back what a closed connection has not committed. */
    ShopTables(DataSource pool) throws SQLException {
        this.pool = pool;
        try (Connection connection = pool.getConnection()) {
            begin(connection);
            // Even "create index if not exists" needs the owner of the table, and waits for all who write to it.
            if (execute(connection, "select 1 where to_regclass('due_at') is not null")
                    .isEmpty()) {
                execute(connection, SCHEMA);
            }
            connection.commit();
        }
    }

    void add(String shop, Instant complete) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            begin(connection);
            execute(
                    connection,
                    "insert into shops values (?, ?) on conflict do nothing",
                    shop,
                    complete.toEpochMilli());
            connection.commit();
        }
    }

    /** Waits for a running visit of a shop, and prevents further ones. */
    void remove(String shop) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            begin(connection);
            execute(connection, "delete from shops where shop = ?", shop);
            connection.commit();
        }
    }

    /** Returns the shops that are due or have events, and a few of those that have had no visit for a day. */
    List<String> withWork(Instant complete) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return execute(
                    connection,
                    WITH_WORK,
                    complete.toEpochMilli(),
                    complete.minus(Duration.ofDays(1)).toEpochMilli());
        }
    }

    /** Returns the orders of a shop that have a receipt in the outbox, but neither a parcel nor their money back. */
    List<String> owedOrders(String shop) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return execute(connection, OWED, shop);
        }
    }

    /** Runs a visit under the lock of a shop, unless the shop is removed or another instance has that lock. */
    void ifFree(String shop, Visit visit) throws SQLException, IOException, InterruptedException {
        try (Connection connection = pool.getConnection()) {
            begin(connection);
            List<String> row =
                    execute(connection, "select complete from shops where shop = ? for update skip locked", shop);
            if (!row.isEmpty()) {
                long complete = visit.run(Instant.ofEpochMilli(Long.parseLong(row.get(0))))
                        .toEpochMilli();
                execute(
                        connection,
                        "update shops set complete = ? where shop = ? and complete < ?",
                        complete,
                        shop,
                        complete);
            }
            connection.commit();
        }
    }

    /** Notes when a shop is due, in the transaction of the follower. */
    static void setDue(Connection connection, String shop, Optional<Instant> time) throws SQLException {
        execute(connection, "delete from due where shop = ?", shop);
        if (time.isPresent()) {
            execute(
                    connection,
                    "insert into due values (?, ?)",
                    shop,
                    time.get().toEpochMilli());
        }
    }

    /* The timeout frees the lock of an instance that hangs or is cut off. */
    private static void begin(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        execute(connection, "set local idle_in_transaction_session_timeout = '5min'");
    }

    /** Runs a statement, and returns the first column of its rows if it has any. */
    private static List<String> execute(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int index = 0; index < values.length; index++) {
                statement.setObject(index + 1, values[index]);
            }
            List<String> column = new ArrayList<>();
            if (statement.execute()) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        column.add(rows.getString(1));
                    }
                }
            }
            return column;
        }
    }
}
