// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.BatchLimits;
import org.jspecify.annotations.Nullable;

/**
 * The content of an object that is too large for one row, in slices, as it was at one moment. Needs no lock: the store that they are made from
 * does not change.
 */
public final class Slices<S extends DotStore<S>> implements Iterator<Slices.Slice> {

    /* Each slice has the live dots between two places of the line of events. A stretch of the line is divided until what is in it fits. Only
     * one is looked at at a time, so no more than a fraction of the object is ever copied, and that by reference. */

    private static final int MOST_PARTS = 16;

    /**
     * A slice.
     *
     * @param clock covers all dots in it and in those before; that of the last one covers all that the object's does
     * @param content the encoded store
     */
    @SuppressWarnings("ArrayRecordComponent") // a carrier; slices are never compared
    record Slice(VersionVector clock, byte[] content) {}

    /* a stretch of the line, and a store that has what is in it, and perhaps more */
    private record Stretch<S>(S store, boolean isExact, FlatEventIndex.Place from, FlatEventIndex.Place to) {}

    private final WireFormat<S> format;
    private final FlatEventIndex line;
    private final Codec codec;
    private final Codec partCodec;
    private final int partDots;
    private final @Nullable Consumer<RuntimeException> lost;
    private final Deque<Stretch<S>> left = new ArrayDeque<>();

    /**
     * The slices of a store.
     *
     * @param format how it is written
     * @param store the store, which does not change
     * @param clock covers all of its dots
     * @param codec for the content
     * @param batchLimits how large slices are
     * @param lost told of entries that cannot be encoded, which are then left out; null if there must be none
     */
    Slices(
            WireFormat<S> format,
            S store,
            VersionVector clock,
            Codec codec,
            BatchLimits batchLimits,
            @Nullable Consumer<RuntimeException> lost) {
        this.lost = lost;
        this.format = format;
        this.line = new FlatEventIndex(clock);
        this.codec = codec.plain();
        this.partCodec = batchLimits.partCodec(codec);
        this.partDots = batchLimits.partDots();
        left.push(new Stretch<>(store, true, FlatEventIndex.start(), line.end()));
    }

    @Override
    public boolean hasNext() {
        return !left.isEmpty();
    }

    /**
     * The next slice.
     *
     * @throws LimitExceededException if a single entry is too large for a message
     */
    @Override
    public Slice next() {
        while (!left.isEmpty()) {
            Stretch<S> stretch = left.pop();
            S content = stretch.isExact ? stretch.store : stretch.store.within(line.between(stretch.from, stretch.to));
            if (!content.isEmpty() || left.isEmpty()) {
                byte[] encoded = encodeOrDivide(content, stretch);
                if (encoded != null) {
                    return new Slice(line.clock(stretch.to), encoded);
                }
            }
        }
        throw new NoSuchElementException("all slices were made");
    }

    /* null if it was too large, and its parts are what is to be done next */
    private byte @Nullable [] encodeOrDivide(S content, Stretch<S> stretch) {
        FlatEventIndex.Sample sample = line.sample(content, stretch.from);
        if (sample.dots() <= partDots) {
            try {
                return partCodec.encode(format, content);
            } catch (LimitExceededException tooLarge) {
                /* it is divided, if it can be */
            } catch (RuntimeException failure) { // of a value of the application, which is found by dividing
                if (lost == null) {
                    throw failure;
                }
            }
        }
        long parts = Math.max(2, Math.min(MOST_PARTS, sample.dots() / Math.max(1, partDots) + 1));
        List<FlatEventIndex.Place> places = sample.dividing((int) parts);
        if (places.isEmpty()) {
            return encodeEntry(content);
        }
        FlatEventIndex.Place to = stretch.to;
        for (int index = places.size() - 1; index >= 0; index--) {
            left.push(new Stretch<>(content, false, places.get(index), to));
            to = places.get(index);
        }
        left.push(new Stretch<>(content, false, stretch.from, to));
        return null;
    }

    /* what cannot be divided may take a whole message */
    private byte[] encodeEntry(S content) {
        try {
            return codec.encode(format, content);
        } catch (RuntimeException failure) {
            if (lost == null) {
                throw failure;
            }
            lost.accept(failure);
            return codec.encode(format, content.bottom());
        }
    }
}
