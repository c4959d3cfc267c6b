// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;

/** Sends and receives the first copy of a long text, with the classes of any release. */
public interface AnyLongText {

    /** Types some words at a replica, adds the messages for a new replica to a list, and returns the text. */
    String send(int words, int maxMessageBytes, List<byte[]> messages);

    /** Returns the text of a new replica that has received the messages. */
    String receive(int maxMessageBytes, List<byte[]> messages);
}
