// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A process with spaces, of today's version or of a released one. It is opened once, as a server or as a client. */
public interface AnySpaces extends AutoCloseable {
    /** The port for a client that has no network. */
    int OFFLINE = -1;

    /** The user who may only read. All others may write. */
    String READER = "reader";

    /**
     * Opens a server that keeps history, with clients at {@code /spaces} and editors at {@code /editors}.
     *
     * @param database the JDBC URL of a PostgreSQL schema, or the path of an SQLite file
     */
    AnySpaces serve(String name, String database);

    /** Opens a client of the server at a port of the loopback interface. */
    AnySpaces connect(String user, Path file, int port);

    /** Returns the port of this server. */
    int port();

    /** Stores a large object of each kind. */
    void fill(String space);

    /** Stores random changes of the objects that {@link #fill} has made. */
    void change(String space, long seed, int changes);

    /** Stores an addition to the set {@code words}. */
    void add(String space, String element);

    /** Writes until this process has replaced the log of the space by a snapshot. */
    void writeUntilSnapshot(String space);

    void delete(String space);

    /** Waits until this process has everything that its server or database has, and that has all changes of this process. */
    void sync(String space);

    /** Returns the value of each object as text. */
    Map<String, String> values(String space);

    /** Returns the sorted elements of the set {@code words}. */
    List<String> words(String space);

    /** Returns the names of the spaces, and the feed of their changes. */
    List<String> catalogue();

    void label(String space, String label);

    /** Returns the values at a label. */
    Map<String, String> valuesAt(String space, String label);

    /** Returns the labels and the revisions as text. */
    List<String> history(String space);

    /** Returns the state of a client's synchronisation, followed by {@code unsent} if it has such changes. */
    String status(String space);

    /** Returns the message with which each piece of a client's work was set aside. It needs 0.4.0. */
    List<String> reasonsOfSetAsideWork(String space);

    /** Shows this client to the others, and returns those that it sees now. */
    List<String> meet(String space);

    /** Returns the spaces and the reasons for which this process has reported lost changes. */
    List<String> losses();

    /** Returns a document of editors as a Yjs update. */
    byte[] document(String name);

    @Override
    void close();
}
