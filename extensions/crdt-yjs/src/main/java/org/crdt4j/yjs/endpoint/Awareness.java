// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.Json;
import org.jspecify.annotations.Nullable;

/**
 * The users who have a document open, at this node or others, with the latest state of each of their clients. The lock of its room guards it.
 *
 * <p>y-websocket repeats every state that it receives. So a client belongs to the connection that has sent its highest clock, and those who
 * have left are remembered for a while.
 */
final class Awareness {

    private static final int BYTES_OF_A_CLIENT = 200;
    private static final int REMEMBERED = 1_000;

    private final int maxBytes;
    private final Map<Long, Entry> entries = new HashMap<>();
    private final Map<YSession, Member> members = new HashMap<>();
    private final Map<Long, Departure> departed = new LinkedHashMap<>();
    private long departures;
    private boolean hasIgnoredALargeState;

    /* The member is null if the client is connected to another node. */
    private record Entry(ClientState state, @Nullable Member member) {}

    private record Departure(long clock, long number) {}

    /** The first message of a browser, which names its client. That is known if it is or has been here. */
    record Introduction(long client, boolean isKnown) {}

    private static final class Member {
        final YSession session;
        final long departuresBefore;
        long bytes;
        boolean hasSpoken;

        /* the browser's own client; it may also speak for other tabs */
        @Nullable
        Long client;

        Member(YSession session, long departuresBefore) {
            this.session = session;
            this.departuresBefore = departuresBefore;
        }
    }

    /** @param maxBytes the size of all states of one connection */
    Awareness(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    void enter(YSession session) {
        members.put(session, new Member(session, departures));
    }

    /**
     * Applies the awareness states that a browser sends. Those beyond its limit are ignored.
     *
     * @param stale receives the state of a client that has returned with the clock at which the others have removed it
     * @param introductions receives the first message of a browser
     * @return the new states
     */
    Map<Long, ClientState> take(
            byte[] update, YSession session, Map<Long, ClientState> stale, Consumer<Introduction> introductions) {
        Member sender = members.get(session);
        if (sender == null) {
            return Map.of();
        }
        Map<Long, ClientState> sent = Messages.statesOf(new ByteInput(update));
        boolean isIntroduction = !sender.hasSpoken && sent.size() == 1; // a browser begins with its own state
        sender.hasSpoken = true;
        if (isIntroduction) {
            Long own = sent.keySet().iterator().next();
            sender.client = own;
            introductions.accept(new Introduction(own, entries.containsKey(own) || departed.containsKey(own)));
        }
        ClientState.Origin user = session.origin();
        sent.replaceAll((client, state) -> state.from(user));
        sent.entrySet().removeIf(each -> !isNews(each.getKey(), each.getValue(), sender, isIntroduction));
        sent.values().forEach(state -> Json.read(state.json())); // invalid JSON would throw in every other browser
        Map<Long, ClientState> news = new HashMap<>();
        sent.forEach((client, state) -> {
            Entry before = entries.get(client);
            long replaced = before != null && before.member == sender ? bytesOf(before.state) : 0;
            if (state.isGone() || sender.bytes - replaced + bytesOf(state) <= maxBytes) {
                Departure left = departed.get(client);
                if (isIntroduction && left != null && state.clock() == left.clock) {
                    stale.put(client, state.gone());
                }
                put(client, state, sender);
                news.put(client, state);
            } else {
                hasIgnoredALargeState = true;
            }
        });
        return news;
    }

    boolean hasIgnoredALargeState() {
        return hasIgnoredALargeState;
    }

    private boolean isNews(long client, ClientState state, Member sender, boolean isIntroduction) {
        Entry before = entries.get(client);
        if (state.isGone()) {
            return before != null && before.member == sender && state.isNewerThan(before.state);
        } else if (bytesOf(state) > maxBytes) {
            hasIgnoredALargeState = true;
            return false;
        } else if (before == null) {
            Departure left = departed.get(client);
            return left == null || state.clock() > left.clock || left.number <= sender.departuresBefore;
        } else if (before.member != sender && !state.mayReplace(before.state)) {
            return false;
        }
        return state.clock() > before.state.clock()
                || (isIntroduction
                        && state.clock() == before.state.clock()
                        && state.json().equals(before.state.json()));
    }

    private static long bytesOf(ClientState state) {
        return (long) state.json().length() + BYTES_OF_A_CLIENT;
    }

    private void put(long client, ClientState state, @Nullable Member member) {
        Entry before = state.isGone() ? entries.remove(client) : entries.put(client, new Entry(state, member));
        if (before != null && before.member != null) {
            before.member.bytes -= bytesOf(before.state);
        }
        departed.remove(client);
        if (state.isGone()) {
            departed.put(client, new Departure(state.clock(), ++departures));
            if (departed.size() > REMEMBERED) {
                departed.remove(departed.keySet().iterator().next());
            }
        } else if (member != null) {
            member.bytes += bytesOf(state);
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
            if (before == null ? state.isGone() : !state.isNewerThan(before.state) || !state.mayReplace(before.state)) {
                return;
            }
            if (before != null && before.member != null && state.isGone()) {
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
        Member member = members.get(session);
        Map<Long, ClientState> gone = new HashMap<>();
        entries.forEach((client, entry) -> {
            if (member != null && entry.member == member) {
                gone.put(client, entry.state.gone());
            }
        });
        gone.forEach((client, state) -> put(client, state, null));
        members.remove(session); // last, so that a call which lacks heap can be repeated
        return gone;
    }

    /** Returns for each browser here the removal of its own client, which makes it raise its clock. */
    Map<YSession, Map<Long, ClientState>> removals() {
        Map<YSession, Map<Long, ClientState>> removals = new HashMap<>();
        entries.forEach((client, entry) -> {
            if (entry.member != null && client.equals(entry.member.client)) {
                removals.put(entry.member.session, Map.of(client, entry.state.gone()));
            }
        });
        return removals;
    }

    /** Returns the states of all clients. */
    Map<Long, ClientState> all() {
        Map<Long, ClientState> all = new HashMap<>();
        entries.forEach((client, entry) -> all.put(client, entry.state));
        return all;
    }
}
