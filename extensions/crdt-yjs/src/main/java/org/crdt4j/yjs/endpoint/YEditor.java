// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Objects;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.yjs.wire.ByteOutput;

/**
 * A page that has a document open. A user with two tabs is two editors, and a page that reconnects is a new one. The hooks get the same object
 * from the connect to the disconnect, so it can be the key of a map. Thread-safe.
 */
public final class YEditor {

    private final String document;
    private final Handshake handshake;
    private final Protocol protocol;
    private final YSession session;
    private volatile YGrant grant;

    YEditor(String document, Handshake handshake, Protocol protocol, YSession session, YGrant grant) {
        this.document = document;
        this.handshake = handshake;
        this.protocol = protocol;
        this.session = session;
        this.grant = grant;
    }

    /** {@return the name of the document} */
    public String document() {
        return document;
    }

    /** {@return the name of the user} */
    public String user() {
        return grant.user();
    }

    /** {@return the user and the rights, as the access function has last granted them} */
    public YGrant grant() {
        return grant;
    }

    void setGrant(YGrant newGrant) {
        grant = newGrant;
    }

    /** {@return the HTTP request of the socket, with its parameters and cookies} */
    public Handshake handshake() {
        return handshake;
    }

    /** Sends a stateless message to this page, if it uses the Hocuspocus provider and is still connected. */
    public void sendStateless(String text) {
        session.sendStateless(Messages.stateless(Objects.requireNonNull(text, "text")));
    }

    /**
     * Sends a message of the application's own kind to this page, if it is still connected. The page needs a handler for that kind.
     *
     * @param kind 4 or more for y-websocket, 11 or more for Hocuspocus
     * @param content the bytes that follow the kind
     * @throws IllegalArgumentException if the protocol of the page uses that kind
     */
    public void send(long kind, byte[] content) {
        if (!Hooks.isCustom(protocol, kind)) {
            throw new IllegalArgumentException("the kind " + kind + " belongs to the protocol: choose 11 or more");
        }
        ByteOutput message = new ByteOutput().number(kind);
        for (byte each : content) {
            message.octet(each);
        }
        session.sender.send(message.toBytes());
    }

    @Override
    public String toString() {
        return "YEditor[" + document + ", " + grant + "]";
    }
}
