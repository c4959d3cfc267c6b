// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.cache;

import java.util.List;
import java.util.function.Function;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.jspecify.annotations.Nullable;

/** Gives the messages of a log to a replica. */
public final class Replay {

    private static final byte COMPRESSED = (byte) 128;

    private Replay() {}

    /**
     * Applies what can be applied, whatever its timestamps are: a wrong clock must not hide confirmed changes.
     *
     * @return why something was not applied, or null. A reader must not pass such messages, since they may be taken later
     */
    public static @Nullable String apply(Replica replica, List<byte[]> messages) {
        Function<byte[], Reaction> receiver = ReplicaHost.of(replica).log()::replayOne;
        String problem = null;
        for (byte[] message : messages) {
            String reason = apply(receiver, message);
            problem = problem == null ? reason : problem;
        }
        return problem;
    }

    /** Passes one message to a receiver. Returns why it was not applied, or null. */
    public static @Nullable String apply(Function<byte[], Reaction> receiver, byte[] message) {
        try {
            Reaction reaction = receiver.apply(message);
            return switch (reaction.outcome()) {
                case APPLIED -> null;
                case WAITING -> "it builds on a change that has not come";
                case REFUSED ->
                    String.valueOf(reaction.refusals().get(0).reason().getMessage());
            };
        } catch (Exception refusal) { // also from a type of the application
            return refusal.toString();
        }
    }

    /** Returns the size of messages as they are without compression. */
    public static long size(List<byte[]> messages) {
        long bytes = 0;
        for (int index = 0; index < messages.size(); index++) {
            bytes += size(messages.get(index));
        }
        return bytes;
    }

    /** Like the other form, for one message. A compressed one begins with its length, seven bits in each byte. */
    public static long size(byte[] message) {
        long length = 0;
        if (message.length > Long.BYTES && message[0] == COMPRESSED) {
            int index = 0;
            do {
                length |= (message[index + 1] & 0x7FL) << (7 * index);
            } while (message[++index] < 0 && index < Integer.BYTES);
        }
        return Math.max(length, message.length);
    }
}
