// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.sqlite.SQLiteDataSource;

public class CartTable {
    // snippet: follower-start
    static SpaceFollower follow(Spaces spaces, DataSource database) {
        String upsert = "insert into carts values (?, ?) on conflict (space) do update set items = excluded.items";
        return SpaceFollower.builder("carts", spaces, database)
                .prefix("user/") // only the spaces whose names begin with this
                .start((space, connection) -> {
                    try (PreparedStatement statement = connection.prepareStatement(upsert)) {
                        statement.setString(1, space.name());
                        statement.setInt(2, space.set("cart").size());
                        statement.executeUpdate();
                    }
                });
    }
    // end

    public static void main(String[] arguments) throws SQLException {
        Path folder = Path.of(arguments[0]); // the argument is a directory
        SQLiteDataSource reports = new SQLiteDataSource();
        reports.setUrl("jdbc:sqlite:" + folder.resolve("reports.db") + "?busy_timeout=120000");
        try (Connection connection = reports.getConnection();
                Statement sql = connection.createStatement();
                Spaces spaces = Spaces.builder("shop")
                        .store(JdbcStore.file(folder.resolve("spaces.db")))
                        .open()) {
            sql.execute("create table carts (space text primary key, items integer)");
            Space ann = spaces.space("user/ann");
            ann.confirm(() -> ann.<String>set("cart").add("milk")).join();

            try (SpaceFollower follower = follow(spaces, reports)) {
                follower.catchUp(); // only this example waits: a follower works in the background
            }
            try (ResultSet row = sql.executeQuery("select space, items from carts")) {
                row.next();
                System.out.println(row.getString(1) + " " + row.getInt(2)); // prints user/ann 1
            }
        }
    }
}
