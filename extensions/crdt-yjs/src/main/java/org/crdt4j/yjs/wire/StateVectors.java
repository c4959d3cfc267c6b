// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

import java.util.HashMap;
import java.util.Map;

/** Decodes state vectors. */
public final class StateVectors {

    private StateVectors() {}

    /** Returns the clock of each client, in a map that the caller may change. */
    public static Map<Long, Integer> clocksOf(byte[] stateVector) {
        ByteInput in = new ByteInput(stateVector);
        Map<Long, Integer> clocks = new HashMap<>();
        for (int left = in.size(); left > 0; left--) {
            clocks.put(in.number(), in.count());
        }
        return clocks;
    }
}
