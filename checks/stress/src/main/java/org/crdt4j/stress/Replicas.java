// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;

/** Small replicas, of which jcstress makes a new one for each meeting. */
final class Replicas {

    private Replicas() {}

    static Replica open(long number) {
        return Replica.builder("replica-" + number).id(ReplicaId.of(number)).open();
    }

    /** What a replica tells its peers about its first change. */
    static byte[] pushOf(long number, Consumer<Replica> change) {
        try (Replica peer = open(number)) {
            List<byte[]> pushed = new ArrayList<>();
            peer.onPush(pushed::add);
            change.accept(peer);
            return pushed.get(0);
        }
    }
}
