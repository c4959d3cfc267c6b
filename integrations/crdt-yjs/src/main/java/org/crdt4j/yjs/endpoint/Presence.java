// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.Json;
import org.jspecify.annotations.Nullable;

/** The users who have a document open, at this node or others, with the latest state of each of their clients. Guarded by its room. */
final class Presence {

    private static final int MAX_BYTES = 4_096;
    private static final int MAX_CLIENTS = 5;

    private final Map<Long, Entry> entries = new HashMap<>();

    /* The session is null if the client is connected to another node. */
    private record Entry(ClientState state, @Nullable YSession session) {}

    /**
     * Applies the awareness states that a browser sends. Browsers repeat the states of others; only those of their own clients count.
     *
     * @return the new states
     */
    Map<Long, ClientState> take(byte[] update, YSession sender) {
        Map<Long, ClientState> news = new HashMap<>();
        ByteInput in = new ByteInput(update);
        for (int left = in.size(); left > 0; left--) {
            long client = in.number();
            ClientState state = new ClientState(in.number(), in.string());
            if (isNews(state, entries.get(client), sender)) {
                check(state);
                news.put(client, state);
            }
        }
        checkCount(news.keySet(), sender);
        news.forEach((client, state) -> put(client, state, sender));
        return news;
    }

    private static boolean isNews(ClientState state, @Nullable Entry before, YSession sender) {
        if (before == null) {
            return !state.isGone();
        }
        if (before.session == null) { // the browser was connected to another node
            return !state.isGone() && state.clock() > before.state.clock();
        }
        return before.session == sender && state.isNewerThan(before.state);
    }

    private static void check(ClientState state) {
        if (state.json().length() > MAX_BYTES) {
            throw new LimitExceededException("a presence state has more than " + MAX_BYTES + " characters");
        }
        Json.read(state.json()); // invalid JSON would cause an exception in every other browser
    }

    private void checkCount(Collection<Long> news, YSession sender) {
        long known = entries.entrySet().stream()
                .filter(entry -> entry.getValue().session == sender && !news.contains(entry.getKey()))
                .count();
        if (known + news.size() > MAX_CLIENTS) {
            throw new LimitExceededException("more than " + MAX_CLIENTS + " clients in one connection");
        }
    }

    private void put(long client, ClientState state, @Nullable YSession session) {
        if (state.isGone()) {
            entries.remove(client);
        } else {
            entries.put(client, new Entry(state, session));
        }
    }

    /**
     * Applies the states of clients at other nodes.
     *
     * @param states the changed states
     * @param contradicted receives the states of clients that are connected here, although another node reports that they have left
     * @return the states that are new to the browsers here
     */
    Map<Long, ClientState> takeFromOthers(Map<Long, ClientState> states, Map<Long, ClientState> contradicted) {
        Map<Long, ClientState> news = new HashMap<>();
        states.forEach((client, state) -> {
            Entry before = entries.get(client);
            if (before == null ? state.isGone() : !state.isNewerThan(before.state)) {
                return;
            }
            if (before != null && before.session != null && state.isGone()) {
                contradicted.put(client, before.state);
            } else {
                put(client, state, null);
                news.put(client, state);
            }
        });
        return news;
    }

    /** Removes the clients of a session, and returns their final states. */
    Map<Long, ClientState> leave(YSession session) {
        Map<Long, ClientState> gone = new HashMap<>();
        entries.forEach((client, entry) -> {
            if (entry.session == session) {
                gone.put(client, entry.state.gone());
            }
        });
        entries.keySet().removeAll(gone.keySet());
        return gone;
    }

    /** Returns the states of all clients. */
    Map<Long, ClientState> all() {
        Map<Long, ClientState> all = new HashMap<>();
        entries.forEach((client, entry) -> all.put(client, entry.state));
        return all;
    }
}
