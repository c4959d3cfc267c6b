// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.Iterator;
import org.crdt4j.net.message.LinkMessage;

/** The next item to write to a connection. */
sealed interface Outgoing {

    /** A message that is ready. */
    record Ready(LinkMessage message) implements Outgoing {}

    /** The replica's digest, to be created now. */
    record Digest() implements Outgoing {}

    /** The next part of an answer, to be created now; the rest is returned with {@link Engine#resume}. */
    record Part(Iterator<byte[]> parts) implements Outgoing {}

    /** A receipt, to be taken from {@link Receipts} now, before its token is taken from the replica. */
    record Receipt() implements Outgoing {}

    /** The end of writing, to be signalled to the other side. */
    record Finish() implements Outgoing {}
}
