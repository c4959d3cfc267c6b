// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;
import org.jspecify.annotations.Nullable;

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
    private final SocketLogin login;
    private final SocketConnection connection;
    private final Executor executor;
    private final Runnable admitted;

    /* An address stays until its queue is idle, so that a document that is closed and opened again keeps the order of its messages. */
    private final Map<String, Address> addresses = new HashMap<>();

    /* Stateless messages that came before the token. Other messages need not be kept: after its token a provider synchronises again. */
    private final List<Early> early = new ArrayList<>();
    private long earlyBytes;

    /* Version 2 of the provider sends no token if it has none. Once a socket has carried one, each of its documents needs one. */
    private boolean hasCarriedAToken;

    /**
     * Creates a socket without documents.
     *
     * @param executor runs the queues of the documents
     * @param admitted called when a document is granted
     */
    HocuspocusSocket(
            YEditors editors, SocketLogin login, SocketConnection connection, Executor executor, Runnable admitted) {
        this.editors = editors;
        this.login = login;
        this.connection = connection;
        this.executor = executor;
        this.admitted = admitted;
    }

    boolean mayWrite() {
        return addresses.values().stream().anyMatch(Address::mayWrite);
    }

    /** Returns whether a message is one with which a provider asks for a document: a token or a state vector. */
    static boolean asksForADocument(byte[] message) {
        try {
            ByteInput in = new ByteInput(message);
            ByteInput unusedAddress = in.part();
            long kind = in.number();
            long step = in.number();
            ByteInput unusedContent = in.part();
            return kind == Messages.AUTHENTICATION
                    ? step == TOKEN
                    : kind == Messages.SYNC && step == Messages.STATE_VECTOR && !in.hasMore();
        } catch (CorruptDataException somethingElse) {
            return false;
        }
    }

    /** Returns whether a message is for the access function or a hook. */
    boolean callsTheApplication(byte[] message) {
        try {
            ByteInput in = new ByteInput(message);
            ByteInput _ = in.part();
            long kind = in.number();
            return kind == Messages.AUTHENTICATION
                    || isForAHook(kind)
                    || (!hasCarriedAToken && asksForADocument(message));
        } catch (CorruptDataException pingOrInvalid) {
            return false;
        }
    }

    private static boolean isForAHook(long kind) {
        return kind == Messages.STATELESS || Hooks.isCustom(Protocol.HOCUSPOCUS, kind);
    }

    /** Returns what has to be done for a message that began to arrive at a time; null if there is nothing. */
    @Nullable
    Task route(byte[] message, long beganAt) {
        if (message.length == 1 && (message[0] == PING || message[0] == PONG)) {
            return null;
        }
        ByteInput in = new ByteInput(message);
        String name = in.string();
        if (name.length() > LONGEST_ADDRESS) {
            throw ByteInput.corrupt("an address of more than " + LONGEST_ADDRESS + " characters");
        }
        long kind = in.number();
        Address address = addresses.get(name);
        if (kind == Messages.AUTHENTICATION) {
            if (in.number() != TOKEN) {
                throw ByteInput.corrupt("an authentication message without a token");
            }
            hasCarriedAToken = true;
            String token = in.string();
            boolean knowsClose = token.isEmpty() || in.hasMore(); // version 4 appends its number
            return open(name, beganAt, opened -> opened.authenticate(token, knowsClose));
        } else if (address == null || !address.isOpen()) {
            if (kind == Messages.STATELESS) {
                keep(new Early(name, in.string()));
            } else if (!hasCarriedAToken && asksForADocument(message)) {
                return open(name, beganAt, opened -> {
                    opened.authenticateUnasked();
                    opened.receive(kind, in, beganAt);
                });
            }
            return null;
        } else if (kind == Messages.CLOSE) {
            return address.leave();
        }
        return new Task(address.queue, isForAHook(kind), () -> address.receive(kind, in, beganAt));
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

    private List<Early> takeEarly(String address) {
        List<Early> taken = early.stream()
                .filter(message -> message.address.equals(address))
                .toList();
        early.removeIf(message -> message.address.equals(address));
        earlyBytes -= taken.stream().mapToLong(HocuspocusSocket::bytesOf).sum();
        return taken;
    }

    private Task open(String name, long beganAt, Consumer<Address> authentication) {
        Address known = addresses.get(name);
        Address address = known == null ? new Address(name) : known;
        List<Early> texts = takeEarly(address.name);
        int limit = editors.rooms.limits.documentsPerSocket();
        if (!address.isOpen()) {
            addresses.values().removeIf(each -> each.queue.isIdle() && !each.isOpen());
            if (addresses.values().stream().filter(Address::isOpen).count() >= limit) {
                editors.rooms.logFullSocket();
                return new Task(
                        address.queue,
                        false,
                        () -> address.close(YSession.FORBIDDEN, "more than " + limit + " documents on one socket"));
            }
            addresses.put(address.name, address);
            address.hasLeft = false;
        }
        return new Task(address.queue, true, () -> {
            authentication.accept(address);
            for (Early message : texts) {
                address.receive(
                        Messages.STATELESS,
                        new ByteInput(new ByteOutput().string(message.text).toBytes()),
                        beganAt);
            }
        });
    }

    List<Task> closingTasks() {
        return addresses.values().stream().map(Address::leave).toList();
    }

    /** One provider on the socket. */
    private final class Address implements DocumentConnection.Channel {

        final String name;
        final SerialQueue queue = SerialQueue.on(executor);
        private final byte[] prefix;

        /* Whether the provider has sent no token since it closed the document. The thread of the web server owns it. */
        boolean hasLeft = true;

        /* Only the queue writes this. A token that follows a refusal or a close replaces it. */
        private volatile @Nullable DocumentConnection document;

        /* Whether the provider is known to be of version 3 or later. Version 2 throws an exception for the message that closes a document. */
        private volatile boolean knowsClose;

        /* whether the present document was granted */
        private volatile boolean isGranted;

        Address(String name) {
            this.name = name;
            this.prefix = new ByteOutput().string(name).toBytes();
        }

        /** Returns whether the document is open, or a queued token may open it. */
        boolean isOpen() {
            boolean isIdle = queue.isIdle(); // first, so that the document is the result of all tasks
            DocumentConnection present = document;
            return !hasLeft && (!isIdle || (present != null && !present.isClosed()));
        }

        boolean mayWrite() {
            DocumentConnection present = document;
            return present != null && present.mayWrite();
        }

        void authenticate(String token, boolean providerKnowsClose) {
            knowsClose = providerKnowsClose;
            openDocument().authenticate(token.isEmpty() ? tokenOfTheAddress() : token);
        }

        void authenticateUnasked() {
            openDocument().authenticateUnasked(tokenOfTheAddress());
        }

        private String tokenOfTheAddress() {
            return login.handshake().parameter("token").orElse("");
        }

        private DocumentConnection openDocument() {
            DocumentConnection present = document;
            if (present == null || present.isClosed()) {
                int end = name.indexOf('\0');
                present = new DocumentConnection(
                        editors, end < 0 ? name : name.substring(0, end), login, Protocol.HOCUSPOCUS, this, queue);
                document = present;
            }
            return present;
        }

        void receive(long kind, ByteInput in, long beganAt) {
            DocumentConnection present = document;
            if (present != null) {
                present.receive(kind, in, beganAt);
            }
        }

        Task leave() {
            hasLeft = true;
            return new Task(queue, false, () -> {
                DocumentConnection present = document;
                if (present != null) {
                    present.close();
                }
            });
        }

        @Override
        public void send(byte[] message) {
            byte[] addressed = Arrays.copyOf(prefix, prefix.length + message.length);
            System.arraycopy(message, 0, addressed, prefix.length, message.length);
            connection.send(addressed);
        }

        @Override
        public void sendTogether(Runnable sending) {
            connection.sendTogether(sending);
        }

        @Override
        public boolean isReady() {
            return EditorSocket.isReady(connection);
        }

        @Override
        public void granted(YAccess access) {
            isGranted = true;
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

        /*
         * A provider never opens a closed document again by itself. So a failure that may pass closes the whole socket. Version 2 hears a reason
         * only in a refusal, after which it ignores the messages for that document.
         */
        @Override
        public void close(int code, String reason) {
            if (code == YSession.FAILED || code == YSession.RECONNECT) {
                connection.close(code, reason);
                return;
            }
            boolean wasGranted = isGranted;
            isGranted = false;
            boolean isRefusal = code == YSession.FORBIDDEN || !knowsClose;
            if (isRefusal) {
                sendAuthentication(REFUSED, reason);
            }
            if (wasGranted || !isRefusal) {
                send(new ByteOutput().octet(Messages.CLOSE).string(reason).toBytes());
            }
        }
    }
}
