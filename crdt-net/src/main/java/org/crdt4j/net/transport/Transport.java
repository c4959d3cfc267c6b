// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Connects nodes. A transport moves bytes, in order and without loss while a connection lasts, and does not interpret them. All methods
 * block; the node calls them on its own threads. Thread-safe.
 */
public interface Transport {

    /**
     * Starts to accept connections.
     *
     * @param address the address to listen on; with port 0 the system chooses a port
     * @return the open endpoint
     * @throws IOException if the address is in use or not one of this machine
     * @throws IllegalStateException if this transport must not be used with the address, see {@link #check}
     */
    Endpoint bind(PeerAddress address) throws IOException;

    /**
     * Opens a connection.
     *
     * @param address the address of another node
     * @param timeout how long to wait for the connection
     * @throws IOException if the connection fails, or is not open in time
     * @throws IllegalStateException if this transport must not be used with the address, see {@link #check}
     */
    Connection connect(PeerAddress address, Duration timeout) throws IOException;

    /**
     * Resolves a host name. It may lead to several nodes, and to different ones over time. By default returns the address unchanged.
     *
     * @param address an address to dial
     * @return the addresses to dial instead, one for each node that may be there; the address itself if it needs no resolution
     * @throws IOException if the name cannot be resolved now
     * @throws IllegalStateException if this transport must not be used with the address, see {@link #check}
     */
    default List<PeerAddress> lookUp(PeerAddress address) throws IOException {
        return List.of(address);
    }

    /**
     * Refuses addresses that this transport must not be used with, such as those of other machines if it does not encrypt.
     *
     * @param address an address to listen on or to dial
     * @throws IllegalStateException if the address is refused; the message says what to do
     */
    void check(PeerAddress address);

    /** An address on which connections are accepted. */
    interface Endpoint extends AutoCloseable {

        /**
         * Returns the address on which it listens.
         *
         * @return the address with the actual port
         */
        PeerAddress address();

        /**
         * Waits for the next connection.
         *
         * @throws IOException if the endpoint was closed, or the connection failed at once
         */
        Connection accept() throws IOException;

        /**
         * Accepts no further connections; {@link #accept()} fails from now on. Accepted connections stay open. Closing again does nothing.
         *
         * @throws IOException if the system reports an error
         */
        @Override
        void close() throws IOException;
    }

    /** A connection, with bytes in both directions. One thread may read while another writes and a third one closes. */
    interface Connection extends AutoCloseable {

        /**
         * Returns the address of the other end, for display.
         *
         * @return the address; if the other end dialed, its port is not the one on which it listens
         */
        PeerAddress remote();

        /**
         * Proves the identity of this end to the other, and verifies that of the other. Called once at both ends, before anything is read
         * or written, and not on the accepting thread: it may block as long as the other end likes, until the connection is closed.
         *
         * <p>A connection without authentication returns {@link Credentials#none()} at once, which is the default.
         *
         * @param introduction the bytes with which this end will identify itself in its greeting
         * @return what was verified about the other end
         * @throws AuthenticationException if one end refuses the other
         * @throws IOException if the connection is broken or was closed at this end
         */
        default Credentials authenticate(byte[] introduction) throws IOException {
            return Credentials.none();
        }

        /**
         * Reads bytes; waits until there are some.
         *
         * @param buffer receives the bytes
         * @return the number of bytes, at least one; -1 after the last byte of the other side
         * @throws AuthenticationException if the bytes are not those that the other end wrote, or the other end refuses this one
         * @throws IOException if the connection is broken or was closed at this end
         */
        int read(byte[] buffer) throws IOException;

        /**
         * Writes bytes; waits while the other side does not accept any.
         *
         * @param bytes the array that contains them
         * @param offset the index of the first one
         * @param length their number
         * @throws IOException if the connection is broken or was closed at this end
         */
        void write(byte[] bytes, int offset, int length) throws IOException;

        /**
         * Ends writing. The other side still receives what was written, and may continue to write.
         *
         * @throws IOException if the connection is broken
         */
        void finish() throws IOException;

        /**
         * Closes both directions at once; threads that wait in {@link #read} or {@link #write} get an exception. Closing again does
         * nothing.
         *
         * @throws IOException if the system reports an error
         */
        @Override
        void close() throws IOException;
    }
}
