// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.util.Set;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.threads.Shortage;

/** Turns what a driver throws into what a store throws. */
final class Failures {
    /** A prepared statement exists twice, or not at all. */
    private static final Set<String> OF_POOLERS = Set.of("42P05", "26000");

    /** SQLite's driver replaces an {@link OutOfMemoryError} by an exception that has only this text. */
    private static final String NO_HEAP_IN_SQLITE = "Out of memory";

    private Failures() {}

    static StoreException of(String action, SQLException failure) {
        if (NO_HEAP_IN_SQLITE.equals(failure.getMessage()) && failure.getCause() == null) {
            return new StoreException(
                    "cannot " + action + ": " + NO_HEAP_IN_SQLITE, new OutOfMemoryError(NO_HEAP_IN_SQLITE));
        }
        return new StoreException("cannot " + action + ": " + describe(failure), failure);
    }

    /** Returns whether a failure may have struck anywhere, also within the driver or before a rollback. */
    static boolean leavesConnectionInDoubt(Throwable failure) {
        return failure instanceof VirtualMachineError || Shortage.isCauseOf(failure);
    }

    private static String describe(SQLException failure) {
        if (PoolConnections.isReadOnly(failure)) {
            return "the connections lead to a standby or a read-only database, but spaces need the primary;"
                    + " if the URL has several hosts, add targetServerType=primary (" + failure.getMessage() + ")";
        } else if (OF_POOLERS.contains(String.valueOf(failure.getSQLState()))) {
            return failure.getMessage() + " (behind PgBouncer in transaction mode, add prepareThreshold=0 to the URL)";
        }
        return String.valueOf(failure.getMessage());
    }
}
