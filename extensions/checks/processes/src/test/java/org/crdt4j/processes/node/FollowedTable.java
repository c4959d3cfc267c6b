// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.processes.model.Content;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.StoreException;

/** Keeps a table with a follower that all servers share, on the pool of the spaces. At rest, each row must describe its space. Thread-safe. */
final class FollowedTable {
    private final DataSource pool;
    private final SpaceFollower follower;

    FollowedTable(Spaces spaces, DataSource pool) {
        this.pool = pool;
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("create table if not exists journals (space text primary key, changes text not null)");
        } catch (SQLException failure) {
            throw new StoreException("cannot create the table of the follower", failure);
        }
        follower = SpaceFollower.builder("journals", spaces, pool)
                .pollEvery(Duration.ofMillis(200))
                .timeout(Node.SHORT_WAIT)
                .start(FollowedTable::save);
    }

    private static void save(Space space, Connection connection) throws SQLException {
        String upsert =
                "insert into journals values (?, ?) on conflict (space) do update set changes = excluded.changes";
        try (PreparedStatement statement = connection.prepareStatement(upsert)) {
            statement.setString(1, space.name());
            statement.setString(2, describe(Content.JOURNAL.ids(space)));
            statement.executeUpdate();
        }
    }

    private static String describe(Set<String> ids) {
        return ids.size() + " changes #"
                + Integer.toHexString(new TreeSet<>(ids).toString().hashCode());
    }

    /** Returns how the row of a space differs from its content. A space without changes needs no row. */
    Optional<String> difference(SpaceName space, Content content) {
        try (Connection connection = pool.getConnection();
                PreparedStatement statement =
                        connection.prepareStatement("select changes from journals where space = ?")) {
            statement.setString(1, space.name());
            try (ResultSet row = statement.executeQuery()) {
                String stored = row.next() ? row.getString(1) : describe(Set.of());
                return stored.equals(describe(content.ids()))
                        ? Optional.empty()
                        : Optional.of("the follower's table has " + stored);
            }
        } catch (SQLException failure) {
            return Optional.of("the follower's table cannot be read");
        }
    }

    void close() {
        follower.close();
    }
}
