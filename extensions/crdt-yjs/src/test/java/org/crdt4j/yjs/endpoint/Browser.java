// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;

/** The behaviour of y-websocket in a browser, over a connection that can be slow. */
final class Browser implements YConnection {

    final YDocument document;
    final Map<Long, String> present = new TreeMap<>();
    final List<String> denied = new ArrayList<>();
    final Deque<byte[]> sent = new ArrayDeque<>();
    private final Deque<byte[]> toServer = new ArrayDeque<>();
    boolean isReady = true;
    boolean isBroken;
    int closeCode;

    private YSession session;

    private Browser(YDocument document) {
        this.document = document;
    }

    static <U> Browser open(YEndpoint<U> endpoint, String name, U user) {
        return open(endpoint, name, user, new YDocument());
    }

    /** Connects a browser that has a copy of the document. */
    static <U> Browser open(YEndpoint<U> endpoint, String name, U user, YDocument copy) {
        Browser browser = new Browser(copy);
        browser.session = endpoint.open(name, user, browser);
        browser.toServer.add(Messages.sync(Messages.STATE_VECTOR, browser.document.stateVector()));
        browser.document.onChange(change -> {
            if (change.isLocal()) {
                browser.toServer.add(Messages.sync(Messages.UPDATE, change.update()));
            }
        });
        browser.talk();
        return browser;
    }

    YSession session() {
        return session;
    }

    @Override
    public void send(byte[] message) {
        if (isBroken) {
            throw new IllegalStateException("the socket is closing");
        }
        sent.add(message);
    }

    @Override
    public boolean isReady() {
        return isReady;
    }

    @Override
    public void close(int code, String reason) {
        closeCode = code;
    }

    /** Exchanges messages with the server until there are none left. */
    void talk() {
        while (!sent.isEmpty() || !toServer.isEmpty()) {
            if (!sent.isEmpty()) {
                take(new ByteInput(sent.remove()));
            } else {
                session.receive(toServer.remove());
            }
        }
    }

    private void take(ByteInput in) {
        switch ((int) in.number()) {
            case Messages.SYNC -> {
                long step = in.number();
                if (step == Messages.STATE_VECTOR) {
                    toServer.add(Messages.sync(Messages.ANSWER, document.updateSince(in.octets())));
                } else {
                    document.apply(in.octets());
                }
            }
            case Messages.PRESENCE -> {
                ByteInput states = in.part();
                for (int left = states.size(); left > 0; left--) {
                    long client = states.number();
                    states.number();
                    String state = states.string();
                    if (state.equals("null")) {
                        present.remove(client);
                    } else {
                        present.put(client, state);
                    }
                }
            }
            default -> {
                in.number();
                denied.add(in.string());
            }
        }
    }

    void say(long client, long clock, String state) {
        ByteOutput states =
                new ByteOutput().number(1).number(client).number(clock).string(state);
        session.receive(new ByteOutput().octet(Messages.PRESENCE).part(states).toBytes());
    }

    /** Does what the provider does when y-indexeddb has read a local copy after the socket has opened. */
    void load(YDocument copy) {
        document.apply(copy.encode());
        toServer.add(Messages.sync(Messages.UPDATE, copy.encode()));
        talk();
    }

    void type(String text) {
        document.text("notes").insert(document.text("notes").length(), text);
        talk();
    }

    String text() {
        talk();
        return document.text("notes").value().toString();
    }
}
