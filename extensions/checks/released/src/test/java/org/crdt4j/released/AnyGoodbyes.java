// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

/** A server that ends connections, or a client of it, of today's version or of the last release. */
public interface AnyGoodbyes extends AutoCloseable {
    /** The token that the server does not accept. */
    String WRONG = "wrong";

    /** The token at which the authenticator of the server throws. */
    String FAILING = "failing";

    /** Opens a server, and returns its port. */
    int serve();

    /** Closes the endpoint of the server, whose port stays open. */
    void closeEndpoint();

    /** Opens a client. */
    void connect(int port, String token);

    /** Lets the client use another token from now on. */
    void logIn(String token);

    /** Returns the kind and the message of the client's reason, or its state if it has none. */
    String report();

    @Override
    void close();
}
