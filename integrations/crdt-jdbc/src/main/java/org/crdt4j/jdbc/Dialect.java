// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Head;
import org.jspecify.annotations.Nullable;

/** What the databases do differently. The methods that are named like those of the store have their meaning. */
interface Dialect {

    /**
     * The claim of one attempt to commit. It holds if the row of the identity has this life, and a beat from {@code confirmed} to below
     * {@code beat}: a lower one shows a restore, and a higher one that this attempt was overtaken.
     */
    record Claim(long identity, long life, long confirmed, long beat) {}

    /** How many changed spaces get their numbers in the feed at a time. */
    int FEED_STEP = 1000;

    Database database();

    /** Does work that is one statement. */
    <R extends @Nullable Object> R statement(Session.Work<R> work) throws SQLException;

    /** Does work in a durable transaction, in which each statement sees all that was committed before it. */
    <R extends @Nullable Object> R transaction(Session.Work<R> work) throws SQLException;

    /** Returns whether the tables exist. */
    boolean hasTables(Session session) throws SQLException;

    /** Keeps others from creating the tables until the transaction ends. */
    void lockSchema(Session session) throws SQLException;

    /** Returns SQL for the time of the database, in milliseconds. */
    String now();

    /** Returns a text that differs in a copy of the database, as far as the database can tell. */
    String lineage(Session session) throws SQLException;

    /** Returns an SQL condition for a row of {@code crdt_identity} whose holder has had its time to renew. */
    String expired();

    /** Returns whether the process of a lease is known to have ended. */
    default boolean hasEnded(long life) {
        return false;
    }

    /** Notes that this process holds a lease, or no longer does. */
    default void hold(long life, boolean held) {}

    /** Returns the new heads, or null if the claim does not hold. Tells other processes. */
    @Nullable
    Map<String, Head> append(Claim claim, List<Append> batch, long tag) throws SQLException;

    Map<String, Head> heads(Collection<String> spaces) throws SQLException;

    boolean snapshot(String space, Head head, byte[] data) throws SQLException;

    boolean mark(
            String space,
            int generation,
            String name,
            byte @Nullable [] expected,
            Map<String, byte @Nullable []> writes)
            throws SQLException;

    /** Gives the next numbers of the feed to changed spaces, first to those that were reported longest ago. */
    void advanceFeed() throws SQLException;

    /** Tells other processes of a deletion when the transaction commits. */
    default void announceDeletion(Session session, String space, long tag) throws SQLException {}

    /** Sends a signal to other processes. */
    default void signal(String space, byte[] data) throws SQLException {}

    /** Frees what this object holds. */
    default void close() {}
}
