// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.sql.SQLException;

/**
 * Gives the room of deleted data in a file of SQLite back to the file system, and takes deleted spaces out of its write-ahead log. A failure
 * is only logged, since the data is right without this work. The caller keeps the other writers of this process out.
 */
final class FreePages {

    /* Free pages below both limits stay, since the next changes use them. */
    private static final long LEAST_BYTES = 32 << 10;
    private static final int LEAST_SHARE = 4;

    /* Rewriting a file with more data than this would hold up its writers for seconds. */
    private static final long MOST_REWRITTEN_BYTES = 256 << 20;

    /* Pages are given back in steps, so that the writers of other processes get their turn. */
    private static final int PAGES_OF_A_STEP = 4_096;

    private static final int READER_PATIENCE_MILLIS = 250;
    private static final int INCREMENTAL = 2;

    private final Connections connections;

    /* whether the write-ahead log may still have pages that are to leave the disk */
    private boolean isLogStale;

    FreePages(Connections connections) {
        this.connections = connections;
    }

    /** Prepares a file that has no pages yet. Later, the same setting needs a rewrite of the file. */
    static void prepare(Session session) throws SQLException {
        if (number(session, "page_count") == 0) {
            session.execute("pragma auto_vacuum = incremental");
        }
    }

    /** Shrinks the file if much of it is free. */
    void release() {
        attempt(session -> !shrink(session) || emptyLog(session, READER_PATIENCE_MILLIS));
    }

    /** Like {@link #release}, and leaves no copy of what was deleted. In the file itself, SQLite has overwritten that with zeros. */
    void erase() {
        isLogStale = true;
        attempt(FreePages::shrink);
        attempt(session -> emptyLog(session, READER_PATIENCE_MILLIS));
    }

    /** Finishes what a reader has prevented, without waiting for one. */
    void catchUp() {
        if (isLogStale) {
            attempt(session -> emptyLog(session, 0));
        }
    }

    private void attempt(Session.Work<Boolean> work) {
        try {
            connections.use(true, work);
        } catch (SQLException failure) {
            Listeners.LOG.log(Level.DEBUG, "the file cannot be made smaller now", failure);
        }
    }

    private static boolean shrink(Session session) throws SQLException {
        long pageBytes = number(session, "page_size");
        long all = number(session, "page_count");
        long free = number(session, "freelist_count");
        if (free * pageBytes < LEAST_BYTES || free < all / LEAST_SHARE) {
            return false;
        } else if (number(session, "auto_vacuum") == INCREMENTAL) {
            for (long left = free; left > 0; left -= PAGES_OF_A_STEP) {
                session.executeAllSteps("pragma incremental_vacuum(" + PAGES_OF_A_STEP + ")");
            }
            return true;
        } else if ((all - free) * pageBytes > MOST_REWRITTEN_BYTES) {
            return false;
        }
        session.execute("pragma auto_vacuum = incremental"); // release 0.3.0 has made the file
        session.close(); // the driver keeps a result of each insert open, and SQLite refuses to vacuum beside one
        session.execute("vacuum");
        return true;
    }

    private boolean emptyLog(Session session, int patienceMillis) throws SQLException {
        isLogStale = true;
        session.execute("pragma busy_timeout = " + patienceMillis);
        isLogStale = number(session, "wal_checkpoint(truncate)") != 0;
        session.execute("pragma busy_timeout = " + FileConnections.BUSY_MILLIS); // a failure ends the connection
        return !isLogStale;
    }

    private static long number(Session session, String pragma) throws SQLException {
        return Long.parseLong(session.text("pragma " + pragma));
    }
}
