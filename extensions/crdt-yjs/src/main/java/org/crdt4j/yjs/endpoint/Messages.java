// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.HashMap;
import java.util.Map;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;
import org.crdt4j.yjs.wire.StateVectors;

/** The messages of y-websocket, and those that Hocuspocus adds. There, each follows the address of its document. */
final class Messages {

    static final int SYNC = 0;
    static final int PRESENCE = 1;
    static final int DENIED = 2;
    static final int ASK_PRESENCE = 3;

    /** In Hocuspocus, the kind of {@link #DENIED} has a token, the request for one, and the answer. */
    static final int AUTHENTICATION = 2;

    static final int STATELESS = 5;
    static final int CLOSE = 7;
    static final int STATUS = 8;

    /** Within {@link #SYNC}: the sender's state vector; the receiver answers with the missing updates. */
    static final int STATE_VECTOR = 0;

    static final int ANSWER = 1;
    static final int UPDATE = 2;

    private static final int MAX_STATES = 10_000;

    private Messages() {}

    static byte[] sync(int step, byte[] content) {
        return new ByteOutput().octet(SYNC).octet(step).octets(content).toBytes();
    }

    static byte[] presence(Map<Long, ClientState> clients) {
        return new ByteOutput().octet(PRESENCE).part(states(clients)).toBytes();
    }

    /** Encodes an awareness update. */
    static ByteOutput states(Map<Long, ClientState> clients) {
        ByteOutput states = new ByteOutput().number(clients.size());
        clients.forEach(
                (client, state) -> states.number(client).number(state.clock()).string(state.json()));
        return states;
    }

    /** Decodes an awareness update. Of very many states, the first are enough. */
    static Map<Long, ClientState> statesOf(ByteInput in) {
        Map<Long, ClientState> states = new HashMap<>();
        for (int left = Math.min(in.size(), MAX_STATES); left > 0; left--) {
            states.put(in.number(), new ClientState(in.number(), in.string()));
        }
        return states;
    }

    static byte[] stateless(String text) {
        return new ByteOutput().octet(STATELESS).string(text).toBytes();
    }

    /** The answer of a Hocuspocus server to an update. */
    static byte[] status(boolean isStored) {
        return new byte[] {STATUS, (byte) (isStored ? 1 : 0)};
    }

    static byte[] denied(String reason) {
        return new ByteOutput().octet(DENIED).octet(0).string(reason).toBytes();
    }

    /** Returns a denial with a second text. The handler of y-websocket reads only the reason, and that of a page may read on. */
    static byte[] denied(String reason, String detail) {
        return new ByteOutput()
                .octet(DENIED)
                .octet(0)
                .string(reason)
                .string(detail)
                .toBytes();
    }

    /** Lowers a state vector to these clocks, for a peer that lacks everything from there on. */
    static byte[] lower(byte[] stateVector, Map<Long, Integer> clocks) {
        Map<Long, Integer> lowered = clocksOf(stateVector);
        ByteOutput out = new ByteOutput().number(lowered.size());
        lowered.forEach(
                (client, clock) -> out.number(client).number(Math.min(clock, clocks.getOrDefault(client, clock))));
        return out.toBytes();
    }

    /** Returns whether an update begins with an insertion that a state vector includes. */
    static boolean beginsWithin(byte[] update, byte[] stateVector) {
        ByteInput in = new ByteInput(update);
        if (in.size() == 0 || in.number() == 0) { // the clients, and the items of the first
            return false;
        }
        long client = in.number();
        long clock = in.number();
        ByteInput clocks = new ByteInput(stateVector);
        for (int left = clocks.size(); left > 0; left--) {
            long other = clocks.number();
            if (clocks.number() > clock && other == client) {
                return true;
            }
        }
        return false;
    }

    /** Decodes a state vector. */
    static Map<Long, Integer> clocksOf(byte[] stateVector) {
        return StateVectors.clocksOf(stateVector);
    }
}
