// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;

/** A server for editors with the one document {@code notes}, with the classes of any release from 1.2.0 on. It is started once. */
public interface AnyEditors extends AutoCloseable {

    /** Starts the server on spaces in a PostgreSQL schema. */
    void serveSpaces(String name, String url);

    /** Starts the server on a replica. */
    void serveReplica(String name);

    int port();

    /** Applies an update from Java, and waits until it is stored. */
    void apply(byte[] update);

    /** Deletes the document, and waits until that is stored. */
    void delete();

    /** Returns the text {@code notes}, with all that the database has. */
    String text();

    /** Returns the messages with all that the replica has. */
    List<byte[]> messages();

    /** Gives the replica the messages of a peer. */
    void receive(List<byte[]> messages);

    @Override
    void close();
}
