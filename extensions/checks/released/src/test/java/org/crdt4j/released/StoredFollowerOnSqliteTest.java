// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the file that {@link FollowerProgram} wrote with the jars of 0.4.0; never change it. */
final class StoredFollowerOnSqliteTest extends StoredFollowerCases {
    @TempDir
    Path directory;

    @Override
    CartsTable writtenByTheRelease() throws IOException, SQLException {
        return unpack(SqliteOrigin.UPGRADED_IN_PLACE);
    }

    @Test
    void followerOfARestoredFile_handlesAllSpacesAgain() throws IOException, SQLException {
        Set<String> all = new HashSet<>(PENDING);
        all.add("user/done");
        assertEquals(all, catchUp(unpack(SqliteOrigin.COPIED)));
    }

    private CartsTable unpack(SqliteOrigin origin) throws IOException, SQLException {
        Recordings.unzip("0.4.0-follower.zip", directory);
        Path file = directory.resolve("shop.db");
        origin.applyTo(file);
        return new CartsTable(file.toString());
    }
}
