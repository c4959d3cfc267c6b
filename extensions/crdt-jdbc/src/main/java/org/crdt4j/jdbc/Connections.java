// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Where sessions come from. */
interface Connections {

    /**
     * Lends a session for some work.
     *
     * @param writes false if the work only reads
     */
    <R extends @Nullable Object> R use(boolean writes, Session.Work<R> work) throws SQLException;

    /** Lends a session for work that sends about this many bytes. The work fails if the database stops taking them. */
    default <R extends @Nullable Object> R send(long bytes, Session.Work<R> work) throws SQLException {
        return use(true, work);
    }

    /** Closes the connections that are not the application's. */
    void close();
}
