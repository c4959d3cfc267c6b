// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.fuzz;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.Replica;

/** Reads messages that a member sends to a replica. Any message is accepted or refused; a refused one changes nothing. */
public final class ReplicaTarget {
    /** The limit that {@link org.crdt4j.codec.Limits} guarantees for decoding, and as much again for joining the decoded state. */
    private static final long ALLOCATED_A_BYTE = 800;

    private static final int MAX_REPLIES = 100;
    private static final List<byte[]> CONVERSATION = conversation();

    private ReplicaTarget() {}

    /** Called by the fuzzer. */
    public static void fuzzerTestOneInput(byte[] input) {
        try (Replica victim = replica("victim", 1)) {
            victim.set("tags").add("here");
            CONVERSATION.subList(0, 4).forEach(victim::receive);
            byte[] before = victim.digest();
            try {
                Allocation.bounded(input, ALLOCATED_A_BYTE * Allocation.expansion(input), () -> {
                    Iterator<byte[]> replies = victim.receive(input).replies();
                    for (int i = 0; i < MAX_REPLIES && replies.hasNext(); i++) {
                        replies.next();
                    }
                });
            } catch (CrdtException refusal) {
                if (!Arrays.equals(before, victim.digest())) {
                    throw new IllegalStateException("refused, and yet something has changed", refusal);
                }
            }
            victim.digest();
            victim.names();
        }
    }

    private static Replica replica(String name, long id) {
        return Replica.builder(name)
                .parts()
                .id(ReplicaId.of(id))
                .time(() -> Instant.ofEpochSecond(1_700_000_000))
                .ticker(() -> 0)
                .open();
    }

    /** Returns valid inputs to start with. */
    static List<byte[]> seeds() {
        return CONVERSATION;
    }

    /* Returns all messages that two replicas exchange until they are equal; the changes of the first come first. */
    private static List<byte[]> conversation() {
        List<byte[]> said = new ArrayList<>();
        try (Replica author = replica("author", 2);
                Replica other = replica("other", 3)) {
            author.onPush(said::add);
            author.set("tags").add("new");
            author.counter("stock").increment(5);
            author.map("prices").put("sku", 7);
            author.register("owner").assign(List.of("a", 1L, true));
            author.boundedCounter("rights").increment(3);
            author.update(tx -> {
                tx.counter("stock").decrement();
                tx.set("tags").remove("new");
            });
            other.flag("open").enable();
            Deque<byte[]> toOther = new ArrayDeque<>(List.of(author.digest()));
            Deque<byte[]> toAuthor = new ArrayDeque<>(List.of(other.digest()));
            while (!toOther.isEmpty() || !toAuthor.isEmpty()) {
                talk(toOther, other, toAuthor, said);
                talk(toAuthor, author, toOther, said);
            }
        }
        return List.copyOf(said);
    }

    private static void talk(Deque<byte[]> from, Replica to, Deque<byte[]> back, List<byte[]> said) {
        while (!from.isEmpty()) {
            byte[] message = from.remove();
            said.add(message);
            to.receive(message).replies().forEachRemaining(back::add);
        }
    }
}
