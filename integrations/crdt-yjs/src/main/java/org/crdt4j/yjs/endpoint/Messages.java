// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.HashMap;
import java.util.Map;
import org.crdt4j.yjs.wire.ByteInput;
import org.crdt4j.yjs.wire.ByteOutput;

/** The message types of y-websocket. */
final class Messages {

    static final int SYNC = 0;
    static final int PRESENCE = 1;
    static final int DENIED = 2;
    static final int ASK_PRESENCE = 3;

    /** Within {@link #SYNC}: the sender's state vector; the receiver answers with the missing updates. */
    static final int STATE_VECTOR = 0;

    static final int ANSWER = 1;
    static final int UPDATE = 2;

    private Messages() {}

    static byte[] sync(int step, byte[] content) {
        return new ByteOutput().octet(SYNC).octet(step).octets(content).toBytes();
    }

    static byte[] presence(Map<Long, ClientState> clients) {
        ByteOutput states = new ByteOutput().number(clients.size());
        clients.forEach(
                (client, state) -> states.number(client).number(state.clock()).string(state.json()));
        return new ByteOutput().octet(PRESENCE).part(states).toBytes();
    }

    static byte[] denied(String reason) {
        return new ByteOutput().octet(DENIED).octet(0).string(reason).toBytes();
    }

    /** Lowers a state vector to these clocks, for a peer that lacks everything from there on. */
    static byte[] lower(byte[] stateVector, Map<Long, Integer> clocks) {
        Map<Long, Integer> lowered = clocksOf(stateVector);
        ByteOutput out = new ByteOutput().number(lowered.size());
        lowered.forEach(
                (client, clock) -> out.number(client).number(Math.min(clock, clocks.getOrDefault(client, clock))));
        return out.toBytes();
    }

    /** Decodes a state vector. */
    static Map<Long, Integer> clocksOf(byte[] stateVector) {
        ByteInput in = new ByteInput(stateVector);
        Map<Long, Integer> clocks = new HashMap<>();
        for (int left = in.size(); left > 0; left--) {
            clocks.put(in.number(), in.count());
        }
        return clocks;
    }
}
