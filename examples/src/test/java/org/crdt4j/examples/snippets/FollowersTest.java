// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** The code of docs/guide/followers.md. */
final class FollowersTest {

    @Test
    void table_followsTheSpaces(@TempDir Path folder) throws SQLException {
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
                assertEquals(0, follower.catchUp().waiting());
            }

            try (ResultSet row = sql.executeQuery("select items from carts where space = 'user/ann'")) {
                assertTrue(row.next());
                assertEquals(1, row.getInt(1));
            }
        }
    }

    private static SpaceFollower follow(Spaces spaces, DataSource database) {
        // snippet: follower-start
        String upsert = "insert into carts values (?, ?) on conflict (space) do update set items = excluded.items";
        SpaceFollower follower = SpaceFollower.builder("carts", spaces, database)
                .prefix("user/")
                .start((space, connection) -> {
                    try (PreparedStatement statement = connection.prepareStatement(upsert)) {
                        statement.setString(1, space.name());
                        statement.setInt(2, space.set("cart").size());
                        statement.executeUpdate();
                    }
                });
        // end
        return follower;
    }
}
