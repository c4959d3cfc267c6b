// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;

/** A replica with a cart that has a time to live, of today's version or of a released one since 0.3.0. */
public interface AnyShop {

    /** Opens the replica at a time, with the snapshot and the records of {@link #stored}, or with none. */
    void open(int number, long millis, List<byte[]> stored);

    /** Returns the snapshot and then the records. */
    List<byte[]> stored();

    /** Appends a word to the note of the cart, and adds an amount to its total. */
    void buy(String word, long amount);

    void expireAt(long millis);

    List<byte[]> everything();

    void receive(byte[] message);

    /** Returns the words of the note, sorted, and the total. */
    String cart();
}
