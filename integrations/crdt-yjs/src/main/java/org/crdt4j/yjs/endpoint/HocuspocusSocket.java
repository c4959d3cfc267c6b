// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;

/**
 * The documents on the socket of a Hocuspocus provider. Each message begins with an address: the name of a document, perhaps followed by NUL
 * and the ID of a provider. The web server calls it from one thread at a time.
 */
final class HocuspocusSocket {

    /* within an authentication message */
    private static final int TOKEN = 0;
    private static final int REFUSED = 1;
    private static final int GRANTED = 2;

    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int LONGEST_ADDRESS = 2_000;
    private static final int EARLY_BYTES = 256 << 10;
    private static final int BYTES_OF_AN_EARLY_MESSAGE = 200;

    private record Early(String address, String text) {}

    private final YEditors editors;
    private final Handshake handshake;
    private final SocketConnection connection;
    private final Runnable admitted;
    private final Map<String, Address> open = new ConcurrentHashMap<>();

    /* Stateless messages that came before the token. Other messages need not be kept: after its token a provider synchronises again. */
    private final List<Early> early = new ArrayList<>();
    private long earlyBytes;

    /** @param admitted called when a document is granted */
    HocuspocusSocket(YEditors editors, Handshake handshake, SocketConnection connection, Runnable admitted) {
        this.editors = editors;
        this.handshake = handshake;
        this.connection = connection;
        this.admitted = admitted;
    }

    boolean mayWrite() {
        return open.values().stream().anyMatch(address -> address.visit.mayWrite());
    }

    /** Returns whether a message is for the access function or the listener for stateless messages. */
    static boolean callsTheApplication(byte[] message) {
        try {
            ByteInput in = new ByteInput(message);
            ByteInput unused = in.part();
            long kind = in.number();
            return kind == Messages.AUTHENTICATION || kind == Messages.STATELESS;
        } catch (CorruptDataException pingOrInvalid) {
            return false;
        }
    }

    void receive(byte[] message) {
        if (message.length == 1 && (message[0] == PING || message[0] == PONG)) {
            return;
        }
        ByteInput in = new ByteInput(message);
        String name = in.string();
        if (name.length() > LONGEST_ADDRESS) {
            throw ByteInput.corrupt("an address of more than " + LONGEST_ADDRESS + " characters");
        }
        long kind = in.number();
        Address address = open.get(name);
        if (kind == Messages.AUTHENTICATION) {
            if (in.number() != TOKEN) {
                throw ByteInput.corrupt("an authentication message without a token");
            }
            authenticate(address == null ? new Address(name) : address, in.string());
        } else if (address == null) {
            if (kind == Messages.STATELESS) {
                keep(new Early(name, in.string()));
            }
        } else if (kind == Messages.CLOSE) {
            address.leave();
        } else {
            address.visit.receive(kind, in);
        }
    }

    private void keep(Early message) {
        if (earlyBytes + bytesOf(message) <= EARLY_BYTES) {
            earlyBytes += bytesOf(message);
            early.add(message);
        }
    }

    private static long bytesOf(Early message) {
        return (long) BYTES_OF_AN_EARLY_MESSAGE + message.address.length() + message.text.length();
    }

    private void authenticate(Address address, String token) {
        int limit = editors.rooms.limits.documentsPerSocket();
        if (open.putIfAbsent(address.name, address) == null && open.size() > limit) {
            address.close(YSession.FORBIDDEN, "more than " + limit + " documents on one socket");
        } else {
            address.visit.authenticate(
                    token.isEmpty() ? handshake.parameter("token").orElse("") : token);
        }
        for (Early message : early) {
            if (message.address.equals(address.name)) {
                earlyBytes -= bytesOf(message);
                address.visit.receive(
                        Messages.STATELESS,
                        new ByteInput(new ByteOutput().string(message.text).toBytes()));
            }
        }
        early.removeIf(message -> message.address.equals(address.name));
    }

    void closed() {
        open.values().forEach(Address::leave);
    }

    /** One provider on the socket. Thread-safe. */
    private final class Address implements Visit.Channel {

        final String name;
        final Visit visit;
        private final byte[] prefix;

        Address(String name) {
            this.name = name;
            this.prefix = new ByteOutput().string(name).toBytes();
            int end = name.indexOf('\0');
            this.visit =
                    new Visit(editors, end < 0 ? name : name.substring(0, end), handshake, Protocol.HOCUSPOCUS, this);
        }

        @Override
        public void send(byte[] message) {
            byte[] addressed = Arrays.copyOf(prefix, prefix.length + message.length);
            System.arraycopy(message, 0, addressed, prefix.length, message.length);
            connection.send(addressed);
        }

        @Override
        public boolean isReady() {
            return EditorSocket.isReady(connection);
        }

        @Override
        public void granted(YAccess access) {
            admitted.run();
            sendAuthentication(GRANTED, access == YAccess.WRITE ? "read-write" : "readonly");
        }

        @Override
        public void askForToken() {
            send(new byte[] {Messages.AUTHENTICATION, TOKEN});
        }

        private void sendAuthentication(int kind, String text) {
            send(new ByteOutput()
                    .octet(Messages.AUTHENTICATION)
                    .octet(kind)
                    .string(text)
                    .toBytes());
        }

        /* A provider never opens a closed document again by itself. So what is worth another try closes the whole socket. */
        @Override
        public void close(int code, String reason) {
            leave();
            if (code == YSession.FAILED || code == YSession.RECONNECT) {
                connection.close(code, reason);
                return;
            }
            if (code == YSession.FORBIDDEN) {
                sendAuthentication(REFUSED, reason);
            }
            send(new ByteOutput().octet(Messages.CLOSE).string(reason).toBytes());
        }

        void leave() {
            open.remove(name, this);
            visit.close();
        }
    }
}
