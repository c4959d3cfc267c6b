// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.FutureWrites;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.op.OperationLog;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.parts.ReplicaParts;
import org.crdt4j.replica.store.ObjectEntry;

/** Decides which times a server accepts in the upload of a device, although they are too far in the future. */
public final class FutureTimes {

    /* A server does not trust the clock of a device, which gives the present time to what the server lacks, see UnsentWrites. An object that
     * already has a future time accepts more, since a write has to follow those that it has seen. So do operations, which keep their times,
     * and writes that a server has accepted and a restore has lost: a new event for such a write would undo its removal on another device. */

    /* a clock that was never set, or was set to another century, is off by more than this */
    static final long MAX_MILLIS = Duration.ofDays(3_653).toMillis();

    private FutureTimes() {}

    /**
     * Decodes the content that a device has sent for an object.
     *
     * @param notAfter the latest time that is normally accepted
     * @param isSigned whether a server has accepted these events before
     * @param decoding decodes the content, given the latest acceptable time
     * @throws LimitExceededException if a time is too late
     */
    static <T extends Crdt<D, C>, D extends Delta<D>, C, R> R decode(
            ObjectEntry<T, D, C> entry,
            HybridTimestamp notAfter,
            boolean isSigned,
            Function<HybridTimestamp, R> decoding) {
        try {
            return decoding.apply(notAfter);
        } catch (LimitExceededException refusal) {
            if (!refusal.isAboutClocks() || !takesLater(entry, notAfter, isSigned)) {
                throw refusal;
            }
            return decoding.apply(HybridTimestamp.of(notAfter.millis() + MAX_MILLIS, 0));
        }
    }

    private static <T extends Crdt<D, C>, D extends Delta<D>, C> boolean takesLater(
            ObjectEntry<T, D, C> entry, HybridTimestamp notAfter, boolean isSigned) {
        return notAfter.millis() < HybridTimestamp.MAX_MILLIS - MAX_MILLIS
                && (isSigned
                        || entry.operations().isPresent()
                        || latest(entry, dot -> true).compareTo(notAfter) > 0);
    }

    /** Returns the latest time in a row with operations. It is zero for any other row, and for one that cannot be read or would be refused. */
    public static HybridTimestamp latestOperation(Message.Row row, ReplicaParts parts) {
        CrdtType<?, ?, ?> type = parts.knownTypes().get(row.type());
        if (type == null || !(type.bottom() instanceof OperationLog<?, ?>)) {
            return HybridTimestamp.ZERO;
        }
        long present = parts.state().settings().clock().latestAcceptable().millis();
        HybridTimestamp notAfter = HybridTimestamp.of(Math.min(present + MAX_MILLIS, HybridTimestamp.MAX_MILLIS), 0);
        try {
            return parts.state()
                    .codec()
                    .decode(type.format(), row.content(), notAfter)
                    .latestTimestamp();
        } catch (IncompatibleTypeException | LimitExceededException notSentFromHere) {
            return HybridTimestamp.ZERO;
        }
    }

    /** Returns the latest time of some writes of a state-based object. */
    static HybridTimestamp latest(ObjectEntry<?, ?, ?> entry, Predicate<Dot> writes) {
        return entry.hold(crdt ->
                crdt instanceof CausalCrdt<?, ?> causal ? FutureWrites.latest(causal, writes) : HybridTimestamp.ZERO);
    }
}
