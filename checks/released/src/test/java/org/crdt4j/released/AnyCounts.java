// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;

/** A replica of any release with a counter map that counts partition 0 of the topic "sales". */
public interface AnyCounts {

    /** Receives a message, and returns the replies. */
    List<byte[]> receive(byte[] message);

    /** Returns the digest that begins anti-entropy. */
    byte[] digest();

    /** Opens the replica again from its storage. */
    void restart();

    /** Returns the totals, the position, and the number of waiting events. */
    List<Object> counted();
}
