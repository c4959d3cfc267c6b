// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Objects;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the messages of one {@link DeltaEncoder}, in the order in which they were encoded.
 *
 * <p>Messages are numbered modulo 127, so a lost, repeated or reordered one is almost always detected; this is a safety net and no substitute
 * for a reliable connection. After any refusal, the decoder refuses all messages until the first one of a new encoder. Not thread-safe.
 *
 * @param <D> the kind of delta
 */
public final class DeltaDecoder<D extends Delta<D>> {

    private final String name;
    private final WireFormat<D> format;
    private final Limits limits;
    private final ValueClasses classes;
    private @Nullable MessageReader stream;
    private int expected = Codec.FORMAT_VERSION;

    DeltaDecoder(CrdtType<?, D, ?> type, Limits limits, ValueClasses classes) {
        this.name = type.name();
        this.format = type.format();
        this.limits = limits;
        this.classes = classes;
    }

    /**
     * Decodes the next message, without checking the times of writes.
     *
     * @param message the whole message
     * @throws CorruptDataException if the message is invalid, or not the next one
     * @throws org.crdt4j.error.IncompatibleTypeException if the delta is of another type
     * @throws org.crdt4j.error.LimitExceededException if the message exceeds the limits
     */
    public D decode(byte[] message) {
        return read(message, null).value();
    }

    /**
     * Decodes the next message, and refuses it if it contains a timestamp too far in the future.
     *
     * @param message the whole message
     * @param notAfter the latest timestamp that is accepted
     * @return the delta, with the latest timestamp that it contains
     * @throws CorruptDataException if the message is invalid, or not the next one
     * @throws org.crdt4j.error.IncompatibleTypeException if the delta is of another type
     * @throws org.crdt4j.error.LimitExceededException if the message exceeds the limits, or a timestamp is later than permitted
     */
    public Decoded<D> decode(byte[] message, HybridTimestamp notAfter) {
        return read(message, Objects.requireNonNull(notAfter, "notAfter"));
    }

    private Decoded<D> read(byte[] message, @Nullable HybridTimestamp notAfter) {
        int next = expected;
        expected = Codec.FORMAT_VERSION;
        byte[] plain = Compression.isCompressed(message) ? Compression.expand(message, limits) : message;
        int first = plain.length == 0 ? 0 : plain[0] & 0xFF;
        try {
            MessageReader in = stream;
            if (first < Compression.MARK) {
                in = new MessageReader(plain, notAfter, limits, classes);
                stream = in;
                Codec.checkName(name, in.readText());
            } else if (first == next && in != null) {
                in.proceed(plain, notAfter);
            } else {
                throw new CorruptDataException(
                        "a message that is not the next one of its stream: one was lost, repeated,"
                                + " reordered or refused. Start again with a new encoder, and send the state first");
            }
            D delta = format.read(in);
            in.checkConsumed();
            expected = DeltaEncoder.after(first);
            return new Decoded<>(delta, in.latest());
        } catch (CrdtException refusal) {
            throw refusal;
        } catch (Exception fault) {
            throw new CorruptDataException(
                    "no valid message: " + fault.getClass().getName(), fault);
        }
    }
}
