// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What two replicas send each other until both have seen the same. */
public final class Conversation {
    private static final int MANY = 10_000;
    private static final int FIRST_DIGESTS = 16;

    private Conversation() {}

    /**
     * Each sends its digest; then replies go to and fro until there are none.
     *
     * @return the messages that the second one received
     */
    public static List<byte[]> between(AnyReplica one, AnyReplica other) {
        return between(one.digest(), one::receive, other.digest(), other::receive);
    }

    /** Returns a digest in the steady state: the first ones of a replica with registered classes also ask for capabilities. */
    public static byte[] steady(Supplier<byte[]> digests) {
        return Stream.generate(digests).skip(FIRST_DIGESTS).findFirst().orElseThrow();
    }

    static List<byte[]> between(
            byte[] digestOfOne,
            Function<byte[], List<byte[]>> one,
            byte[] digestOfOther,
            Function<byte[], List<byte[]>> other) {
        List<byte[]> received = new ArrayList<>();
        Deque<byte[]> toOne = new ArrayDeque<>(List.of(digestOfOther));
        Deque<byte[]> toOther = new ArrayDeque<>(List.of(digestOfOne));
        while (!toOne.isEmpty() || !toOther.isEmpty()) {
            if (received.size() > MANY) {
                throw new IllegalStateException("they never stop replying");
            }
            if (!toOther.isEmpty()) {
                received.add(toOther.peek());
                toOne.addAll(other.apply(toOther.remove()));
            }
            if (!toOne.isEmpty()) {
                toOther.addAll(one.apply(toOne.remove()));
            }
        }
        return received;
    }
}
