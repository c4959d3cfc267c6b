// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.CartsTable.FOLLOWER;
import static org.crdt4j.released.CartsTable.PREFIX;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

/**
 * Leaves a follower with spaces that are done, failed, queued, and changed after its position. It calls only the public API of 0.4.0. With
 * the jars of that release it wrote {@code 0.4.0-follower.zip}; it was started like {@link DevicesProgram}, with the path of the SQLite file.
 */
public final class FollowerProgram implements Consumer<String> {

    public static void main(String[] arguments) {
        new FollowerProgram().accept(arguments[0]);
    }

    /** Writes to a database, which is named as for {@link CartsTable}. */
    @Override
    public void accept(String database) {
        CartsTable table = new CartsTable(database);
        try (Spaces spaces = table.openSpaces()) {
            table.create();
            add(spaces, "user/done", 1);
            add(spaces, "user/failed", 2);
            add(spaces, "user/changed", 3);
            add(spaces, "user/deleted", 4);
            followWithOneFailure(spaces, table);

            add(spaces, "user/queued", 5);
            followUntilTheFirstCall(spaces, table);

            add(spaces, "user/changed", 3);
            add(spaces, "user/new", 7);
            add(spaces, "other/ignored", 8);
            spaces.space("user/deleted").delete();
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static void followWithOneFailure(Spaces spaces, CartsTable table) {
        try (SpaceFollower follower = SpaceFollower.builder(FOLLOWER, spaces, table.source())
                .prefix(PREFIX)
                .start((space, connection) -> {
                    if (space.name().equals("user/failed")) {
                        throw new SQLException("the handler fails for this space");
                    }
                    CartsTable.save(space, connection);
                })) {
            follower.catchUp();
        }
    }

    /** The follower queues what has changed, and then loses its database. So it records neither a success nor a failure. */
    private static void followUntilTheFirstCall(Spaces spaces, CartsTable table) {
        AtomicBoolean isCutOff = new AtomicBoolean();
        SpaceFollower.Transactions transactions = work -> {
            if (isCutOff.get()) {
                throw new SQLException("the database cannot be reached");
            }
            try (Connection connection = table.source().getConnection()) {
                connection.setAutoCommit(false);
                work.run(connection);
                connection.commit();
            }
        };
        SpaceFollower follower = SpaceFollower.builder(FOLLOWER, spaces, transactions)
                .prefix(PREFIX)
                .start((space, connection) -> {
                    isCutOff.set(true);
                    throw new SQLException("the connection is lost");
                });
        try (follower) {
            Waiting.until("the first call of the handler", isCutOff::get);
        }
    }

    private static void add(Spaces spaces, String name, int items) {
        Space space = spaces.space(name);
        Waiting.forResult(space.confirm(() -> space.counter("items").increment(items)));
    }
}
