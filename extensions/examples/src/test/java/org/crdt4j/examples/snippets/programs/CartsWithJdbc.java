// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.codec.Codec;
import org.crdt4j.set.AddWinsSet;

/** Keeps carts in a table, and merges the cart of a guest into that of a user. It needs {@code com.h2database:h2}. */
public final class CartsWithJdbc {

    private CartsWithJdbc() {}

    public static void main(String[] arguments) throws SQLException {
        var carts = Codec.standard().column(AddWinsSet.<String>type(), "eu-database");
        try (Connection db = DriverManager.getConnection("jdbc:h2:mem:");
                var setup = db.createStatement()) {
            setup.execute("CREATE TABLE cart (id VARCHAR(40) PRIMARY KEY, items BYTEA)");
            setup.execute("INSERT INTO cart VALUES ('ann', NULL), ('guest', NULL)");
            db.setAutoCommit(false);

            // snippet: embedding-jdbc
            byte[] row = lock(db, "ann"); // SELECT items FROM cart WHERE id = ? FOR UPDATE
            store(db, "ann", carts.update(row, cart -> cart.add("tea"))); // UPDATE cart SET items = ? ...
            db.commit();
            // end

            store(db, "guest", carts.update(lock(db, "guest"), cart -> cart.add("milk")));
            db.commit();

            store(db, "ann", carts.merge(lock(db, "ann"), lock(db, "guest")));
            db.commit();

            Set<String> items = carts.read(lock(db, "ann")).value();
            System.out.println(new TreeSet<>(items)); // prints [milk, tea]
        }
    }

    private static byte[] lock(Connection db, String id) throws SQLException {
        try (var select = db.prepareStatement("SELECT items FROM cart WHERE id = ? FOR UPDATE")) {
            select.setString(1, id);
            try (ResultSet found = select.executeQuery()) {
                if (!found.next()) {
                    throw new SQLException("there is no cart " + id);
                }
                return found.getBytes(1);
            }
        }
    }

    private static void store(Connection db, String id, byte[] row) throws SQLException {
        try (var update = db.prepareStatement("UPDATE cart SET items = ? WHERE id = ?")) {
            update.setBytes(1, row);
            update.setString(2, id);
            update.executeUpdate();
        }
    }
}
