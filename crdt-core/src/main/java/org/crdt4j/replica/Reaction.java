// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * What follows from a message.
 *
 * @param grew whether the message was a fresh event that is news here, though it may have to wait for another one: the same bytes are worth passing
 *     on to other peers
 * @param replies messages for the sender of the message; each is made when it is asked for, so a long answer takes no memory
 * @param lacks whether something is missing here that the sender has. After a fresh event: one of its origin before it has not come; it is
 * late or was lost, and a digest to the sender brings it. After a digest: the replies request it. If you already wait for the answer of
 * another peer, you can leave them out and send this peer a digest later
 * @param unseen how many events that are here the sender has not seen, if the message says what it has seen
 */
public record Reaction(boolean grew, Iterator<byte[]> replies, boolean lacks, OptionalLong unseen) {

    /** What has become of a message. */
    public enum Outcome {
        /** All that it brought is in place, or was before. */
        APPLIED,

        /** Some of it takes effect only when something has come that was made before it. It may have to be received again then. */
        WAITING,

        /** Some of it was refused, see {@link Reaction#refusals}. */
        REFUSED
    }

    /**
     * What two replicas had seen when a message was received.
     *
     * @param here what this replica had seen
     * @param sender what the sender had seen when it made the message
     */
    public record Seen(VersionVector here, VersionVector sender) {

        /**
         * What the sender lacked.
         *
         * @return the number of events that this replica had seen and the sender had not
         */
        public long unseen() {
            long[] events = new long[1];
            here.forEach((origin, event) -> events[0] += Math.max(0, event - sender.get(origin)));
            return events[0];
        }
    }

    /**
     * A reaction to a message that does not say what its sender has seen.
     *
     * @param grew whether the message was a fresh event that is new here
     * @param replies messages for the sender of the message
     * @param lacks whether something is missing here that the sender has
     */
    public Reaction(boolean grew, Iterator<byte[]> replies, boolean lacks) {
        this(grew, replies, lacks, OptionalLong.empty());
    }

    /**
     * A reaction to a message after which nothing is known to be missing.
     *
     * @param grew whether the message was a fresh event that is new here
     * @param replies messages for the sender of the message
     */
    public Reaction(boolean grew, Iterator<byte[]> replies) {
        this(grew, replies, false);
    }

    /**
     * What was not taken of a message of which the rest was taken: it comes again with a later answer. A message of which nothing was taken
     * is refused by an exception instead.
     *
     * <p>Objects whose type or values are not registered here are not among these. They are taken, and can be read as soon as that is
     * registered; see {@link Replica#explain}.
     *
     * @return the refusals, as a rule none
     */
    public List<Refusal> refusals() {
        return replies instanceof Replies replying ? replying.refusals : List.of();
    }

    /**
     * What has become of the message. For those who read messages from a log, and have to know up to where all of them are in place.
     *
     * @return the outcome; a message of which nothing was taken is refused by an exception instead
     */
    public Outcome outcome() {
        if (!(replies instanceof Replies replying)) {
            return Outcome.APPLIED;
        }
        return replying.refusals.isEmpty() ? replying.waits ? Outcome.WAITING : Outcome.APPLIED : Outcome.REFUSED;
    }

    /**
     * What {@link #unseen} was counted from.
     *
     * @return the versions of both replicas, if the message says what its sender had seen
     */
    public Optional<Seen> seen() {
        return replies instanceof Replies replying ? Optional.ofNullable(replying.seen) : Optional.empty();
    }

    /** The response to a message of which some parts were refused. */
    static Reaction of(Response response, List<Refusal> refusals) {
        VersionVector here = response.here();
        VersionVector sender = response.sender();
        Seen seen = here == null || sender == null ? null : new Seen(here, sender);
        boolean isPlain = seen == null && refusals.isEmpty() && !response.waits();
        return new Reaction(
                response.grew(),
                isPlain ? response.replies() : new Replies(response.replies(), refusals, seen, response.waits()),
                response.lacks(),
                seen == null ? OptionalLong.empty() : OptionalLong.of(seen.unseen()));
    }

    /* a record that is part of the API cannot get another component */
    private record Replies(
            Iterator<byte[]> messages,
            List<Refusal> refusals,
            @Nullable Seen seen,
            boolean waits) implements Iterator<byte[]> {

        @Override
        public boolean hasNext() {
            return messages.hasNext();
        }

        @Override
        public byte[] next() {
            return messages.next();
        }
    }
}
