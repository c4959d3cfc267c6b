// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Log;
import org.jspecify.annotations.Nullable;

/** What the databases do differently. The methods that are named like those of the store have their meaning. */
interface Dialect {

    /**
     * What one attempt to commit expects of the row of its replica ID. The row must have this holder token, and a commit count from
     * {@code confirmed} to below {@code attempt}. A lower count shows a restore, and a higher one shows that this attempt was overtaken.
     *
     * @param lineage of the database when the lease was taken
     * @param confirmed the commit count after the last commit that is known to have succeeded
     * @param attempt the commit count that this attempt writes
     */
    record Claim(long replicaId, long holderToken, String lineage, long confirmed, long attempt) {}

    /** How many changed spaces get their numbers in the feed at a time. */
    int FEED_STEP = 1000;

    Database database();

    /** Does work that only runs queries. Each sees all that was committed before it, so a standby must not answer. */
    <R extends @Nullable Object> R read(Session.Work<R> work) throws SQLException;

    /** Does work in a durable transaction, in which each statement sees all that was committed before it. */
    <R extends @Nullable Object> R transaction(Session.Work<R> work) throws SQLException;

    /** Looks for the tables, and returns whether they exist. Further statements use the tables that were found first. */
    boolean findTables() throws SQLException;

    /** Creates the tables unless the application has some, and finds them. Any number of processes may do so at once. */
    void createTables() throws SQLException;

    /** Returns the tables for the followers of this store, which it creates if they are missing. */
    TableNames followerTables() throws SQLException;

    /** Returns SQL for the time of the database, in milliseconds. */
    String now();

    /** Returns a text that differs in a copy of the database, as far as the database can tell. Needs a transaction. */
    String lineage(Session session) throws SQLException;

    /** Returns an SQL condition for a row of {@code crdt_identity} whose holder has had its time to renew. */
    String expired();

    /** Returns whether the process of a lease is known to have ended. */
    default boolean hasEnded(long holderToken) {
        return false;
    }

    /** Notes that this process has taken or ended a lease. */
    default void hold(long holderToken, boolean held) {}

    /** Returns the new heads, or null if the claim does not hold. Tells other processes. */
    @Nullable
    Map<String, Head> append(Claim claim, List<Append> batch, long tag) throws SQLException;

    /** Notes that a claim did not hold. The database may have been restored, so what is kept of it has to be read again. */
    default void fenced() throws SQLException {}

    default Log readLog(String space, long after) throws SQLException {
        return read(session -> Logs.read(session, space, after));
    }

    Map<String, Head> heads(Collection<String> spaces) throws SQLException;

    boolean snapshot(String space, Head head, byte[] data, String mark, byte @Nullable [] expected) throws SQLException;

    boolean mark(
            String space, Head head, String name, byte @Nullable [] expected, Map<String, byte @Nullable []> writes)
            throws SQLException;

    /** Gives the next numbers of the feed to changed spaces, first to those that were reported longest ago. */
    void advanceFeed() throws SQLException;

    /** Removes what the files of the database still hold of a space that was deleted, if that is possible. */
    default void eraseDeleted() {}

    /** Gives the room of deleted data back to the file system, if the database does not do that by itself. */
    default void shrink() {}

    /** Tells other processes of a deletion that is committed, if that is possible. */
    default void announceDeletion(String space, long tag) {}

    /** Sends a signal to other processes. */
    default void signal(String space, byte[] data) throws SQLException {}

    /** Frees what this object holds. */
    default void close() {}
}
