// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.CartsTable.FOLLOWER;
import static org.crdt4j.released.CartsTable.PREFIX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.spaces.Spaces;
import org.junit.jupiter.api.Test;

/** Today's follower goes on where that of 0.4.0 stopped in {@link FollowerProgram}. */
abstract class StoredFollowerCases {
    static final Set<String> PENDING = Set.of("user/failed", "user/queued", "user/changed", "user/new", "user/deleted");

    /** Returns the database that the release has written, as after an upgrade in place. */
    abstract CartsTable writtenByTheRelease() throws Exception;

    @Test
    void follower_handlesExactlyThePendingSpaces() throws Exception {
        CartsTable table = writtenByTheRelease();
        assertEquals(Map.of("user/done", 1, "user/changed", 3, "user/deleted", 4), table.rows());
        try (Spaces spaces = table.openSpaces()) {
            SpaceFollower.Builder otherPrefix =
                    SpaceFollower.builder(FOLLOWER, spaces, table.source()).prefix("other/");
            assertThrows(IllegalStateException.class, () -> otherPrefix.start(CartsTable::save));
        }

        assertEquals(PENDING, catchUp(table));
        assertEquals(Set.of(), catchUp(table), "the second start");
    }

    /** Runs today's follower until the table is right, and returns the spaces that it has handled. */
    static Set<String> catchUp(CartsTable table) throws SQLException {
        Set<String> handled = ConcurrentHashMap.newKeySet();
        try (Spaces spaces = table.openSpaces();
                SpaceFollower follower = SpaceFollower.builder(FOLLOWER, spaces, table.source())
                        .prefix(PREFIX)
                        .start((space, connection) -> {
                            handled.add(space.name());
                            CartsTable.save(space, connection);
                        })) {
            assertEquals(new SpaceFollower.Lag(0, 0, Duration.ZERO), follower.catchUp());
        }
        assertEquals(
                Map.of(
                        "user/done", 1,
                        "user/failed", 2,
                        "user/changed", 6,
                        "user/deleted", 0,
                        "user/queued", 5,
                        "user/new", 7),
                table.rows());
        return handled;
    }
}
