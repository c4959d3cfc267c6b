// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.large;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.BatchLimits;
import org.jspecify.annotations.Nullable;

/** Encodes a delta without dots in parts, by halving it until each part fits. */
public final class DeltaSplitter<D extends Delta<D>> implements Iterator<byte[]> {

    private final CrdtType<?, D, ?> type;
    private final Codec codec;
    private final Codec partCodec;
    private final @Nullable Consumer<Exception> lost;
    private final Deque<D> left = new ArrayDeque<>();

    /**
     * Creates the iterator over the parts of a delta.
     *
     * @param content the delta
     * @param codec decodes the content
     * @param batchLimits the size limit of a part
     * @param lost receives the failure for each part that cannot be encoded, which is then left out; null to throw instead
     */
    public DeltaSplitter(
            CrdtType<?, D, ?> type,
            D content,
            Codec codec,
            BatchLimits batchLimits,
            @Nullable Consumer<Exception> lost) {
        this.type = type;
        this.codec = codec.plain();
        this.partCodec = batchLimits.partCodec(codec);
        this.lost = lost;
        left.push(content);
    }

    @Override
    public boolean hasNext() {
        return !left.isEmpty();
    }

    @Override
    public byte[] next() {
        while (!left.isEmpty()) {
            byte[] encoded = encodeOrDivide(left.pop());
            if (encoded != null) {
                return encoded;
            }
        }
        throw new NoSuchElementException("all parts were made");
    }

    /* returns null if the part was divided */
    private byte @Nullable [] encodeOrDivide(D part) {
        try {
            return partCodec.encode(type.format(), part);
        } catch (LimitExceededException tooLarge) {
            return divide(part) ? null : encode(part);
        } catch (Exception failure) { // caused by an application value; dividing isolates it
            if (lost == null) {
                throw failure;
            }
            return divide(part) ? null : encode(part);
        }
    }

    private boolean divide(D part) {
        List<D> halves = part.halves();
        halves.forEach(left::push);
        return !halves.isEmpty();
    }

    /* an indivisible part may fill a whole message */
    private byte[] encode(D part) {
        try {
            return codec.encode(type.format(), part);
        } catch (Exception failure) {
            if (lost == null) {
                throw failure;
            }
            lost.accept(failure);
            return codec.encode(type.format(), type.bottom());
        }
    }
}
