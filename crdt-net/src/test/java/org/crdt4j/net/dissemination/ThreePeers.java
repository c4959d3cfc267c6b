// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.dissemination.Outbox.Capacity;
import org.crdt4j.net.dissemination.Outbox.Item;

/** A node with three peers: which deltas and messages it sends to them. */
abstract class ThreePeers {
    static final ReplicaId A = ReplicaId.of(1);
    static final ReplicaId B = ReplicaId.of(2);
    static final ReplicaId C = ReplicaId.of(3);
    static final ReplicaId SELF = new ReplicaId(2, 1);
    static final byte[] DELTA = {1, 2, 3};
    static final long ID = Recent.id(DELTA);

    long now;
    final List<ReplicaId> awake = new ArrayList<>();
    final Map<ReplicaId, Outbox> outboxes = new LinkedHashMap<>();
    private final List<String> said = new ArrayList<>();
    final Dissemination dissemination =
            new Dissemination(SELF, awake::add, (to, message) -> said.add(to.id() + " " + message), peer -> 0);

    ThreePeers() {
        for (ReplicaId peer : List.of(A, B, C)) {
            outboxes.put(peer, new Outbox(new Capacity(2, 100_000, 1, 5)));
            dissemination.linked(peer, outboxes.get(peer));
        }
    }

    /** Returns the peers that got a delta since the last call. */
    List<ReplicaId> got(byte[] body) {
        List<ReplicaId> got = new ArrayList<>();
        outboxes.forEach((peer, outbox) -> {
            Item item = outbox.poll();
            if (item != null) {
                assertSame(body, assertInstanceOf(Item.Push.class, item).body());
                got.add(peer);
            }
        });
        return got;
    }

    /** Returns the messages sent to peers since the last call. */
    List<String> said() {
        List<String> taken = List.copyOf(said);
        said.clear();
        return taken;
    }

    /** Has a peer push a known delta repeatedly. */
    void copies(int count, ReplicaId from) {
        for (int i = 0; i < count; i++) {
            now += Tree.REPEATS_NANOS / 2;
            dissemination.received(DELTA, from, false, now);
        }
    }
}
