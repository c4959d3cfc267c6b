// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;

/** A stored replica of today's version or of a released one, with a tree and a counter. */
public interface AnyTree {

    /** Opens it on what {@link #close} has returned, or on an empty list. */
    void open(int number, List<byte[]> stored);

    /** Closes it, and returns its snapshot, which may be empty, and its records. */
    List<byte[]> close();

    byte[] digest();

    /** Receives a message, and returns the replies. */
    List<byte[]> receive(byte[] message);

    /** Adds, moves, renames and removes nodes without positions, and returns the pushes. */
    List<byte[]> edit(long seed);

    /** Drops the log, as a replica without peers may. */
    void compact();

    /** Returns the bytes of the state of the tree. */
    byte[] state();

    String tree();

    long count();
}
