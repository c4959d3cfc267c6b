// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.Retiming;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Decoded;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.Message;

/** Decides which timestamps of peers are accepted although they are too far in the future. */
public final class FutureTimes {

    /* A write from the future is normally refused, since it would win against all others until that time. Its author gives it the present time once its
     * clock is correct, see ClockCorrection. There are two exceptions:
     *
     * - If several clocks were ahead, each replica has future writes of others, and its rows contain them. Two replicas that refused these rows would never
     *   exchange their corrections. So an object that already has such a write accepts more.
     * - Operations keep their times, since a log is never rewritten. Each later operation gets a later time and wins, so no write is blocked until the time
     *   of the first. */

    /* a clock that was never set, or was set to another century, is off by more than this */
    private static final long MAX_MILLIS = Duration.ofDays(3_653).toMillis();

    private FutureTimes() {}

    /**
     * Decodes the content that a peer has sent for an object.
     *
     * @param notAfter the latest time that is normally accepted
     * @param decoding decodes the content, given the latest acceptable time
     * @return the decoded content
     * @throws LimitExceededException if a time is too late
     */
    public static <T extends Crdt<D, C>, D extends Delta<D>, C, R> R decode(
            ObjectEntry<T, D, C> entry, HybridTimestamp notAfter, Function<HybridTimestamp, R> decoding) {
        try {
            return decoding.apply(notAfter);
        } catch (LimitExceededException refusal) {
            if (!refusal.isAboutClocks() || !takesLater(entry, notAfter)) {
                throw refusal;
            }
            return decoding.apply(HybridTimestamp.of(notAfter.millis() + MAX_MILLIS, 0));
        }
    }

    /** Like {@link #decode}, but asks for the latest time only if the content has a time, since that reads the clock. */
    public static <T extends Crdt<D, C>, D extends Delta<D>, C> Decoded<D> decodeDelta(
            ObjectEntry<T, D, C> entry, Message.Row row, Codec codec, Supplier<HybridTimestamp> notAfter) {
        try {
            Decoded<D> decoded = entry.decodeDelta(row, codec, HybridTimestamp.MAX);
            HybridTimestamp latest = decoded.latestTimestamp();
            if (latest.equals(HybridTimestamp.ZERO) || latest.compareTo(notAfter.get()) <= 0) {
                return decoded;
            }
        } catch (IncompatibleTypeException reason) { // thrown again below, unless a time before the value is too late
        }
        return decode(entry, notAfter.get(), latest -> entry.decodeDelta(row, codec, latest));
    }

    private static <T extends Crdt<D, C>, D extends Delta<D>, C> boolean takesLater(
            ObjectEntry<T, D, C> entry, HybridTimestamp notAfter) {
        return notAfter.millis() < HybridTimestamp.MAX_MILLIS - MAX_MILLIS
                && (entry.operations().isPresent()
                        || entry.hold(crdt -> crdt instanceof CausalCrdt<?, ?> causal && hasLater(causal, notAfter)));
    }

    private static boolean hasLater(CausalCrdt<?, ?> causal, HybridTimestamp notAfter) {
        Retiming search = Retiming.ofAll(notAfter, () -> new Dot(ReplicaId.of(0), 1));
        causal.state().store().retimed(search);
        return search.count() > 0;
    }

    /** Records an accepted time. A future time on an operation-based object affects only that object. */
    public static void note(HybridClock clock, ObjectEntry<?, ?, ?> entry, HybridTimestamp latest) {
        if (entry.operations().isPresent()) {
            clock.follow(latest);
        } else {
            clock.resumeAfter(latest);
        }
    }
}
