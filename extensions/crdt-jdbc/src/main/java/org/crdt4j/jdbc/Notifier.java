// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends notifications to the other processes, always in a transaction that writes nothing. NOTIFY holds one lock of the whole server until
 * its transaction is durable, and fails when the server's queue is full. Inside a commit it would make all writers take turns, or stop them.
 */
final class Notifier {
    /**
     * Takes the {@link #parametersOf parameters} of a message, and returns how many pieces it has sent. It sends none while the queue is half
     * full, which leaves room for other applications. Asking for the usage also frees the part of the queue that all listeners have read.
     */
    static final String NOTIFY = """
            select count(pg_notify(?::text, piece)) from unnest((select ?::text[])) piece
            where (select set_config('synchronous_commit', 'off', true) <> '' and pg_notification_queue_usage() < 0.5)
            """;

    private final Connections connections;
    private final Channel channel;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile boolean isWorking;

    Notifier(Connections connections, Channel channel) {
        this.connections = connections;
        this.channel = channel;
    }

    /** Returns the parameters of {@link #NOTIFY} for the pieces of a message. */
    Object[] parametersOf(String[] pieces) throws SQLException {
        return new Object[] {channel.name(), pieces};
    }

    /** Sends a message, unless the queue is half full. */
    void send(String[] pieces) throws SQLException {
        Object[] values = parametersOf(pieces);
        sent(connections
                .send(Session.sizeOf(values), session -> session.query(NOTIFY, row -> row.getLong(1), values))
                .get(0));
    }

    /** Sends a message whose loss must not fail the caller, such as one about a commit. Returns whether it was sent. */
    boolean sendOrWarn(String[] pieces) {
        try {
            send(pieces);
        } catch (SQLException failure) {
            failed();
            warn(String.valueOf(failure.getMessage()));
        }
        return isWorking;
    }

    /** Returns whether the last notification was sent. Only then may the next share a request with a commit, whose result it could hide. */
    boolean isWorking() {
        return isWorking;
    }

    /** Records the result of {@link #NOTIFY}. */
    void sent(long pieces) {
        isWorking = pieces > 0;
        if (pieces > 0) {
            hasWarned.set(false);
        } else {
            warn("the queue of notifications is half full; end the session that listens and stays in a transaction");
        }
    }

    /** Records that a request with {@link #NOTIFY} in it has failed. */
    void failed() {
        isWorking = false;
    }

    private void warn(String reason) {
        if (!hasWarned.getAndSet(true)) {
            Listeners.LOG.log(
                    Level.WARNING,
                    "Other processes cannot be notified, so they see changes only at their next poll, and get no signals: "
                            + reason);
        }
    }
}
