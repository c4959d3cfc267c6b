// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;

/**
 * A new event on one object that is only encoded when a peer requests it. Its values are known to be short.
 *
 * @param <D> the kind of delta
 * @param origin the replica that made it
 * @param first its first number
 * @param last its last number
 * @param previous the origin's previous event on this object
 * @param name the object
 * @param type its type
 * @param delta the delta of the event
 * @param codec writes it
 */
public record UnwrittenEvent<D extends Delta<D>>(
        ReplicaId origin,
        long first,
        long last,
        long previous,
        String name,
        CrdtType<?, D, ?> type,
        D delta,
        Codec codec)
        implements PushedEvent {

    private static final int LENGTH = 64;

    @Override
    public long length() {
        return LENGTH;
    }

    @Override
    public Message.Push written() {
        byte[] content = codec.encode(type.format(), delta);
        return new Message.Push(origin, first, last, previous, Message.Row.ofDelta(name, type, content));
    }
}
