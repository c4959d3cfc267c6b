// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.Optional;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.jspecify.annotations.Nullable;

/**
 * Tells writers that a replica has refused their events. The notice has the form of a request for a range of a scan that no replica
 * has started.
 *
 * @param by the replica that refused the events
 * @param object the name of their object
 * @param events the latest refused event of each writer
 * @param kind the kind of the exception
 * @param reason the beginning of its message
 */
public record RefusalNotice(ReplicaId by, String object, VersionVector events, Kind kind, String reason) {

    private static final ReplicaId MARK = new ReplicaId(0x6372_6474_346A_0001L, Integer.MAX_VALUE);
    private static final int MAX_REASON = 500;

    /** The refusals that a writer has to act on. Replicas resolve those about replica IDs themselves. */
    public enum Kind {
        LIMIT(2),
        INCOMPATIBLE(3),
        CORRUPT(4);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        /** Returns the kind of a refusal; empty if writers need not know of it. */
        public static Optional<Kind> of(CrdtException refusal) {
            if (refusal instanceof LimitExceededException) {
                return Optional.of(LIMIT);
            } else if (refusal instanceof IncompatibleTypeException) {
                return Optional.of(INCOMPATIBLE);
            }
            return refusal instanceof CorruptDataException ? Optional.of(CORRUPT) : Optional.empty();
        }

        /* a kind of a later version is an incompatibility here */
        private static Kind of(long code) {
            for (Kind kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            return INCOMPATIBLE;
        }

        /** Creates an exception of this kind. */
        public CrdtException exception(String message) {
            return switch (this) {
                case LIMIT -> new LimitExceededException(message);
                case INCOMPATIBLE -> new IncompatibleTypeException(message);
                case CORRUPT -> new CorruptDataException(message);
            };
        }
    }

    public RefusalNotice {
        int kept = Math.min(MAX_REASON, reason.codePointCount(0, reason.length()));
        reason = reason.substring(0, reason.offsetByCodePoints(0, kept)).replace('\n', ' ');
    }

    /** Returns the notice that a message stands for, or null if it is an ordinary message. */
    public static @Nullable RefusalNotice in(Message message) {
        if (!(message instanceof Message.RangePull pull)
                || !pull.range().answer().sender().equals(MARK)) {
            return null;
        }
        String[] lines = pull.range().low().split("\n", 4);
        VersionVector by = VersionVector.parse(lines[0]);
        if (lines.length != 4 || by.size() != 1) {
            throw WireInput.corrupt("an incomplete notice of a refusal");
        }
        Kind kind = Kind.of(pull.range().answer().number());
        return new RefusalNotice(by.origins().get(0), lines[3], VersionVector.parse(lines[1]), kind, lines[2]);
    }

    /** Returns the message to send. */
    public Message toMessage() {
        String lines = String.join("\n", VersionVector.of(by, 1).toText(), events.toText(), reason, object);
        return new Message.RangePull(
                new Message.Range(new Message.AnswerId(MARK, kind.code), lines, "", VersionVector.empty()));
    }
}
