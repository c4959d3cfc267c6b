// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

/** A server for editors that can revoke access, with the classes of today or of the last release. It is started once. */
public interface AnyRevoker extends AutoCloseable {

    /** Starts the server on spaces in a PostgreSQL schema, and returns its port. */
    int serve(String name, String url);

    /** Lets the access function of this server refuse all users. */
    void refuseAll();

    /** Tells all servers that the access to a document has changed; an empty name stands for all. */
    void accessChangedEverywhere(String document);

    int sessions(String document);

    @Override
    void close();
}
