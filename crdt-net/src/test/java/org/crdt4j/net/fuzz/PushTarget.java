// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.LinkMessage.Data;
import org.crdt4j.net.message.PushPacker;
import org.crdt4j.net.message.PushUnpacker;
import org.crdt4j.net.message.RefusedException;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.replica.Replica;

/** Unpacks an input, which a member can send, and packs it, as a node does with a push that it forwards. */
public final class PushTarget {
    private static final ReplicaId SENDER = ReplicaId.of(7);
    private static final long ALLOCATED_A_BYTE = 200;

    private PushTarget() {}

    /** Called by the fuzzer. */
    public static void fuzzerTestOneInput(byte[] input) {
        Allocation.bounded(input, ALLOCATED_A_BYTE, () -> unpack(input));
        unpack(input).forEach(push -> checkRestored(push.body()));
        checkRestored(input);
    }

    private static List<Data> unpack(byte[] input) {
        try {
            return PushUnpacker.unpack(new LinkMessage.Pushes(input), SENDER);
        } catch (RefusedException e) {
            if (e.reason() != RejectReason.MALFORMED && e.reason() != RejectReason.OVERSIZE) {
                throw new IllegalStateException("refused as " + e.reason(), e);
            }
            return List.of();
        }
    }

    private static void checkRestored(byte[] body) {
        PushPacker packer = new PushPacker(SENDER);
        boolean hasFirst = packer.add(body);
        if (hasFirst && packer.add(body)) {
            List<Data> pushes = unpack(packer.take().body());
            if (pushes.size() != 2 || !pushes.stream().allMatch(push -> Arrays.equals(body, push.body()))) {
                throw new IllegalStateException("a push is restored as " + pushes);
            }
        }
    }

    /** Returns valid inputs to start with: pushes, and the same packed. */
    static List<byte[]> seeds() {
        List<byte[]> pushes = new ArrayList<>();
        for (long id = 7; id <= 8; id++) {
            try (Replica replica =
                    Replica.builder("seed").parts().id(ReplicaId.of(id)).open()) {
                replica.onPush(pushes::add);
                replica.counter("sold").increment();
                replica.counter("sold").increment();
                replica.set("tags").addAll(List.of("new", "cheap"));
                replica.counter("sold").increment();
            }
        }
        List<byte[]> seeds = new ArrayList<>(pushes);
        PushPacker packer = new PushPacker(SENDER);
        for (int count = 1; count <= pushes.size(); count++) {
            pushes.subList(0, count).forEach(packer::add);
            seeds.add(packer.take().body());
        }
        return seeds;
    }
}
