// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Objects;
import java.util.function.Consumer;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.error.LimitExceededException;

/**
 * Encodes the deltas of one object for one connection that delivers every message once and in order, such as a TCP or WebSocket connection.
 * The type and each replica are named only once, and event numbers are written relative to earlier ones, so a keystroke takes about 7 bytes
 * instead of 23. A {@link DeltaDecoder} at the other end must receive all messages.
 *
 * <p>Use a new encoder for each new connection. Where messages may be lost, repeated or reordered, or are stored individually, use {@link
 * Codec#encode(CrdtType, Delta)}. Only that method describes the registered classes, so that a reader detects an undeclared change of one.
 * Not thread-safe.
 *
 * @param <D> the kind of delta
 */
public final class DeltaEncoder<D extends Delta<D>> {

    /* The first message is an ordinary one. Each further one begins with its number in the stream instead of the version and the type. */

    private static final int FIRST_NUMBER = Compression.MARK + 1;
    private static final int LAST_NUMBER = 0xFF;

    private final String name;
    private final WireFormat<D> format;
    private final Limits limits;
    private final ValueClasses classes;
    private final boolean compressing;
    private final UsedIds checks = new UsedIds();
    private MessageWriter out;
    private int next = Codec.FORMAT_VERSION;

    DeltaEncoder(
            CrdtType<?, D, ?> type, Limits limits, ValueClasses classes, boolean compressing, Consumer<Object> check) {
        checks.check = check;
        this.name = type.name();
        this.format = type.format();
        this.limits = limits;
        this.classes = classes;
        this.out = new MessageWriter(limits, classes);
        this.compressing = compressing;
    }

    /** Returns the first byte of the message that follows the one with a given first byte. */
    static int after(int first) {
        return first == Codec.FORMAT_VERSION || first == LAST_NUMBER ? FIRST_NUMBER : first + 1;
    }

    /**
     * Encodes the next delta, or a state. If this throws, the encoder remains usable.
     *
     * @return a message, which has to be sent
     * @throws IllegalArgumentException if the class of an application value is not registered, or a value would be read as another one,
     *     such as a sorted collection with a comparator
     * @throws LimitExceededException if the message would exceed the limits
     */
    public byte[] encode(D delta) {
        Objects.requireNonNull(delta, "delta");
        if (next != Codec.FORMAT_VERSION) {
            try {
                return write(delta);
            } catch (LimitExceededException tooMuch) {
                return write(
                        delta); // starts the stream again: the replicas of all earlier messages have counted towards
                // the limit
            }
        }
        return write(delta);
    }

    private byte[] write(D delta) {
        int first = next;
        next = Codec.FORMAT_VERSION; // after a failure, the writer knows replicas that the reader does not
        if (first == Codec.FORMAT_VERSION) {
            out = new MessageWriter(limits, classes);
            out.collectIdsIn(checks);
            out.writeText(name);
        } else {
            out.proceed(first);
        }
        format.write(delta, out);
        byte[] message = out.toByteArray(compressing);
        next = after(first);
        return message;
    }
}
