// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

/** A binary message of a kind that the application has added to the protocol. It is no part of the document. Immutable. */
public final class YCustomMessage {

    private final YEditor sender;
    private final long kind;
    private final byte[] content;

    YCustomMessage(YEditor sender, long kind, byte[] content) {
        this.sender = sender;
        this.kind = kind;
        this.content = content;
    }

    /** {@return the page that has sent the message, to answer it} Readers can send messages too. */
    public YEditor sender() {
        return sender;
    }

    /** {@return the number that the page has written first, with {@code writeVarUint}} */
    public long kind() {
        return kind;
    }

    /** {@return a copy of the bytes that follow the kind} */
    public byte[] content() {
        return content.clone();
    }

    @Override
    public String toString() {
        return "YCustomMessage[" + sender.document() + ", kind " + kind + ", " + content.length + " bytes]";
    }
}
