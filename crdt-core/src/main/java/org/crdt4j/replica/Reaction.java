// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.VersionVector;
import org.jspecify.annotations.Nullable;

/**
 * The result of handling a message.
 *
 * @param grew whether the message was a pushed event that is new here, even if it has to wait for another one; the same bytes should then be
 * forwarded to other peers
 * @param replies messages for the sender; they are created on demand, so a long answer takes no memory
 * @param lacks whether the sender has something that is missing here. After a pushed event: an earlier event of its origin is late or lost, and a
 * digest to the sender fetches it. After a digest: the replies request it. If you are already waiting for the answer of another peer, you can skip
 * them and send this peer a digest later
 * @param unseen the number of local events that the sender has not seen, if the message contains its version
 */
public record Reaction(boolean grew, Iterator<byte[]> replies, boolean lacks, OptionalLong unseen) {

    /** The outcome of receiving a message. */
    public enum Outcome {
        /** All its content is applied, now or earlier. */
        APPLIED,

        /** Part of it waits for an earlier event, and may have to be received again after that. */
        WAITING,

        /** Part of it was refused, see {@link Reaction#refusals}. */
        REFUSED
    }

    /**
     * The versions of both replicas when a message was received.
     *
     * @param here the version of this replica
     * @param sender the sender's version when it created the message
     */
    public record Seen(VersionVector here, VersionVector sender) {

        /**
         * Returns how many events the sender lacked.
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
     * Creates the reaction to a message without the sender's version.
     *
     * @param grew whether the message was a pushed event that is new here
     * @param replies messages for the sender of the message
     * @param lacks whether the sender has something that is missing here
     */
    public Reaction(boolean grew, Iterator<byte[]> replies, boolean lacks) {
        this(grew, replies, lacks, OptionalLong.empty());
    }

    /**
     * Creates the reaction to a message after which nothing is known to be missing.
     *
     * @param grew whether the message was a pushed event that is new here
     * @param replies messages for the sender of the message
     */
    public Reaction(boolean grew, Iterator<byte[]> replies) {
        this(grew, replies, false);
    }

    /** Creates a reaction that also has an {@link #outcome}, the versions that were {@link #seen}, and {@link #refusals}. */
    public Reaction(
            boolean grew,
            Iterator<byte[]> replies,
            boolean lacks,
            boolean waits,
            Optional<Seen> seen,
            List<Refusal> refusals) {
        this(
                grew,
                new Replies(replies, List.copyOf(refusals), seen.orElse(null), waits, false),
                lacks,
                seen.isEmpty()
                        ? OptionalLong.empty()
                        : OptionalLong.of(seen.get().unseen()));
    }

    /**
     * Returns the refused parts of a message whose other parts were accepted. They arrive again with a later answer. If a whole message is
     * refused, an exception is thrown instead.
     *
     * <p>Objects whose type or values are not registered here are not refused. They are kept, and become readable once these are
     * registered; see {@link Replica#explain}.
     *
     * @return the refusals, usually none
     */
    public List<Refusal> refusals() {
        return replies instanceof Replies replying ? replying.refusals : List.of();
    }

    /**
     * Returns the outcome, for code that reads messages from a log and must know up to where all are applied.
     *
     * @return the outcome; if a whole message is refused, an exception is thrown instead
     */
    public Outcome outcome() {
        if (!(replies instanceof Replies replying)) {
            return Outcome.APPLIED;
        }
        return replying.refusals.isEmpty() ? replying.waits ? Outcome.WAITING : Outcome.APPLIED : Outcome.REFUSED;
    }

    /**
     * Returns the versions from which {@link #unseen} was computed.
     *
     * @return the versions of both replicas, if the message contains the sender's
     */
    public Optional<Seen> seen() {
        return replies instanceof Replies replying ? Optional.ofNullable(replying.seen) : Optional.empty();
    }

    /** {@return whether the message was a pull, and the replies are nothing but its answer} */
    @InternalApi
    public boolean answersPull() {
        return replies instanceof Replies replying && replying.answersPull;
    }

    /** {@return the same reaction, for which {@link #answersPull} is true} */
    @InternalApi
    public Reaction toPull() {
        Replies answer = new Replies(replies, refusals(), seen().orElse(null), outcome() == Outcome.WAITING, true);
        return new Reaction(grew, answer, lacks, unseen);
    }

    /* a record that is part of the API cannot get another component */
    private record Replies(
            Iterator<byte[]> messages,
            List<Refusal> refusals,
            @Nullable Seen seen,
            boolean waits,
            boolean answersPull) implements Iterator<byte[]> {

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
