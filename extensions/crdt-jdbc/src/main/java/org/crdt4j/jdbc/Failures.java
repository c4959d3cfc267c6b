// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.threads.Shortage;

/** Turns what a driver throws into what a store throws. It has no static initializer, since its first use may come during a lack of heap. */
final class Failures {
    private static final String STATEMENT_EXISTS_TWICE = "42P05";
    private static final String STATEMENT_IS_MISSING = "26000";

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
        } else if (STATEMENT_EXISTS_TWICE.equals(failure.getSQLState())
                || STATEMENT_IS_MISSING.equals(failure.getSQLState())) {
            return failure.getMessage() + " (behind PgBouncer in transaction mode, add prepareThreshold=0 to the URL)";
        }
        return String.valueOf(failure.getMessage());
    }
}
