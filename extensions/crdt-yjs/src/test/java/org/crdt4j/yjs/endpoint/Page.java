// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.crdt4j.faults.Line;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;

/** A Hocuspocus provider with one document, and a new socket for each connection. It reads only within {@link #until}. */
final class Page {

    /** A kind of message that the protocol does not use. */
    static final int CUSTOM = 100;

    final YDocument document = new YDocument();
    final Map<Long, String> present = new TreeMap<>();
    final List<String> events = new ArrayList<>();
    SocketSession session;
    String token;
    int unsynced;
    boolean isSynced;
    volatile int closeCode;
    volatile long queuedBytes;

    /** Runs at the start of each call that the server makes of a socket of this page. */
    volatile Runnable beforeCall = () -> {};

    /** For each call of {@link Socket#sendTogether} that has ended, the number of its messages. */
    final Queue<Integer> groups = new ConcurrentLinkedQueue<>();

    private final String name;
    private final List<byte[]> queued = new ArrayList<>();
    private volatile Socket socket;
    private boolean isOffline;
    private YEditors editors;

    Page(YEditors editors, String name, String token) {
        this(editors, name, token, _ -> {});
    }

    /** Creates a page that changes its document before it connects. */
    Page(YEditors editors, String name, String token, Consumer<YDocument> preparation) {
        preparation.accept(document);
        this.name = name;
        this.token = token;
        document.onChange(change -> {
            if (change.isLocal()) {
                unsynced++;
                if (isOffline) {
                    queued.add(change.update());
                } else {
                    sync(Messages.UPDATE, change.update());
                }
            }
        });
        connect(editors);
    }

    void connect(YEditors to) {
        if (session != null) {
            session.closed();
        }
        synchronized (this) {
            socket = new Socket();
            closeCode = 0;
        }
        isSynced = false;
        unsynced = 1;
        editors = to;
        session = to.open(Handshake.of("/", Map.of(), null), socket);
        sendToken();
        sync(Messages.STATE_VECTOR, document.stateVector());
        isOffline = false;
        queued.forEach(update -> sync(Messages.UPDATE, update));
        queued.clear();
    }

    void leave() {
        isOffline = true;
        session.closed();
    }

    void sendToken() {
        session.receive(message(Messages.AUTHENTICATION)
                .octet(0)
                .string(token)
                .string("4.8.0")
                .toBytes());
    }

    private ByteOutput message(int kind) {
        return new ByteOutput().string(name).octet(kind);
    }

    void sync(int step, byte[] content) {
        session.receive(message(Messages.SYNC).octet(step).octets(content).toBytes());
    }

    void say(long client, long clock, String json) {
        ByteOutput states = Messages.states(Map.of(client, new ClientState(clock, json)));
        session.receive(message(Messages.PRESENCE).part(states).toBytes());
    }

    void sendStateless(String text) {
        session.receive(message(Messages.STATELESS).string(text).toBytes());
    }

    void sendCustom(int kind, String text) {
        session.receive(message(kind).string(text).toBytes());
    }

    /** Applies a local copy or a template while the page is connected. The provider sends that like an edit. */
    Page load(byte[] update) {
        document.apply(update);
        unsynced++;
        sync(Messages.UPDATE, update);
        return this;
    }

    void type(String text) {
        document.text("notes").insert(document.text("notes").length(), text);
    }

    String text() {
        return document.text("notes").value();
    }

    Page saved() {
        return until(() -> isSynced && unsynced == 0);
    }

    Page read() {
        return until(() -> true);
    }

    Page until(BooleanSupplier condition) {
        Line.until(this, () -> {
            editors.tick();
            for (byte[] next = socket.arrived.poll(); next != null; next = socket.arrived.poll()) {
                take(new ByteInput(next));
            }
            return condition.getAsBoolean();
        });
        return this;
    }

    private void take(ByteInput in) {
        String _ = in.string();
        switch (in.octet()) {
            case Messages.SYNC -> {
                int step = in.octet();
                if (step == Messages.STATE_VECTOR) {
                    sync(Messages.ANSWER, document.updateSince(in.octets()));
                } else {
                    document.apply(in.octets());
                    isSynced |= step == Messages.ANSWER;
                }
            }
            case Messages.PRESENCE ->
                Messages.statesOf(in.part())
                        .forEach((client, state) ->
                                present.compute(client, (same, before) -> state.isGone() ? null : state.json()));
            case Messages.AUTHENTICATION -> {
                if (in.octet() == 0) {
                    sendToken();
                } else {
                    events.add(in.string());
                }
            }
            case Messages.STATUS -> unsynced -= in.octet();
            case Messages.STATELESS -> events.add(in.string());
            case Messages.CLOSE -> events.add("closed: " + in.string());
            case CUSTOM -> events.add("custom: " + in.string());
            default -> events.add("asked for awareness");
        }
    }

    @Override
    public String toString() {
        return "the page of " + name + " with isSynced=" + isSynced + ", unsynced=" + unsynced + ", closeCode="
                + closeCode + ", events=" + events + ", present=" + present + " and " + socket.arrived.size()
                + " unread messages";
    }

    /** One connection. The server may still send to it or close it when the page has opened the next, which must not notice that. */
    private final class Socket implements SocketConnection {

        private final Queue<byte[]> arrived = new ConcurrentLinkedQueue<>();
        private final AtomicInteger sent = new AtomicInteger();

        @Override
        public void send(byte[] message) {
            beforeCall.run();
            if (closeCode == 0) {
                sent.incrementAndGet();
                arrived.add(message);
            }
        }

        @Override
        public void sendTogether(Runnable sending) {
            beforeCall.run();
            int before = sent.get();
            sending.run();
            if (this == socket) {
                groups.add(sent.get() - before);
            }
        }

        @Override
        public long queuedBytes() {
            beforeCall.run();
            return queuedBytes;
        }

        @Override
        public void close(int code, String reason) {
            beforeCall.run();
            synchronized (Page.this) {
                if (this == socket) {
                    closeCode = code;
                }
            }
        }
    }
}
