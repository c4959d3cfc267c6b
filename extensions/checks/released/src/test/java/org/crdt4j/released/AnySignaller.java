// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;

/** A process with spaces that sends and hears signals, of a release or of today's version. */
public interface AnySignaller extends AutoCloseable {

    /** Opens the spaces, and returns when they listen. */
    void open(String database);

    /** Sends a signal. */
    void signal(String text);

    /** Changes a space, and returns when that is stored. */
    void change(String space);

    /** {@return the texts of the signals and the names of the changed spaces, also its own, in the order of their arrival} */
    List<String> heard();

    @Override
    void close();
}
