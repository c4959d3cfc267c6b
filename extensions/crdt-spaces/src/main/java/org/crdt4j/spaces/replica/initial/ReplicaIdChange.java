// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.initial;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.unreadable.KnownTypes;

/**
 * Encodes data again with other replica IDs. It works for every type, since a format writes replica IDs only through {@link WireOutput}. The
 * change has to keep the order of the replica IDs, on which formats and the order of concurrent writes depend.
 */
public record ReplicaIdChange(Codec codec, UnaryOperator<ReplicaId> change) {

    /** Returns what becomes of a replica ID if one is replaced. Operation-based sequences add a flag to the incarnation, which is kept. */
    public static ReplicaId moved(ReplicaId replicaId, ReplicaId from, ReplicaId to) {
        return replicaId.id() == from.id()
                ? new ReplicaId(to.id(), replicaId.incarnation() ^ from.incarnation() ^ to.incarnation())
                : replicaId;
    }

    /** Returns a message of a log with the other replica IDs. */
    public byte[] apply(byte[] message, KnownTypes types) {
        return encode(MessageFormat.INSTANCE, withRows(codec.decode(MessageFormat.INSTANCE, message), types));
    }

    <D> byte[] apply(WireFormat<D> format, byte[] content) {
        return encode(format, codec.decode(format, content));
    }

    private Message withRows(Message message, KnownTypes types) {
        return switch (message) {
            case Message.Events events ->
                new Message.Events(events.events().stream()
                        .map(push -> withRows(push, types))
                        .toList());
            case Message.AnyPush push -> withRows(push, types);
            case Message.Rows rows ->
                new Message.Rows(rows.answer(), rows.index(), rows.header(), rows(rows.rows(), types), rows.links());
            case Message.RangeRows range ->
                new Message.RangeRows(
                        range.range(), range.floor(), range.seen(), rows(range.rows(), types), range.links());
            case Message.Piece piece -> {
                Message closing = piece.closing();
                yield new Message.Piece(
                        piece.whole(),
                        piece.index(),
                        piece.total(),
                        piece.header(),
                        row(piece.row(), types),
                        closing == null ? null : withRows(closing, types));
            }
            default -> message;
        };
    }

    private Message.AnyPush withRows(Message.AnyPush push, KnownTypes types) {
        List<Message.Part> parts = new ArrayList<>();
        for (Message.Part part : push.parts()) {
            CrdtType<?, ?, ?> type = types.find(part.row().type());
            byte[] content = apply(type.format(), part.row().content());
            parts.add(new Message.Part(
                    part.previous(), part.last(), Message.Row.ofDelta(part.row().name(), type, content)));
        }
        return parts.size() == 1
                ? new Message.Push(
                        push.origin(),
                        push.first(),
                        push.last(),
                        parts.get(0).previous(),
                        parts.get(0).row())
                : new Message.AtomicPush(push.origin(), push.first(), push.last(), parts);
    }

    private List<Message.Row> rows(List<Message.Row> rows, KnownTypes types) {
        return rows.stream().map(row -> row(row, types)).toList();
    }

    private Message.Row row(Message.Row row, KnownTypes types) {
        if (row.content().length == 0) { // a receipt for a row in another message
            return row;
        }
        CrdtType<?, ?, ?> type = types.find(row.type());
        WireFormat<?> format = type instanceof CausalType<?, ?, ?> dotted ? dotted.storeFormat() : type.format();
        byte[] content = apply(format, row.content());
        return new Message.Row(row.name(), row.type(), row.clock(), row.leftOut(), content, row.floor());
    }

    private <D> byte[] encode(WireFormat<D> format, D value) {
        return codec.encode(
                new WireFormat<D>() {
                    @Override
                    public void write(D written, WireOutput out) {
                        format.write(written, new Changing(out, change));
                    }

                    @Override
                    public D read(WireInput in) {
                        return format.read(in);
                    }
                },
                value);
    }

    private record Changing(WireOutput out, UnaryOperator<ReplicaId> change) implements WireOutput {

        @Override
        public void writeReplica(ReplicaId replica) {
            out.writeReplica(change.apply(replica));
        }

        @Override
        public void writeDot(ReplicaId origin, long counter) {
            out.writeDot(change.apply(origin), counter);
        }

        @Override
        public void writeCount(long number) {
            out.writeCount(number);
        }

        @Override
        public void writeSize(int size) {
            out.writeSize(size);
        }

        @Override
        public void writeSigned(long number) {
            out.writeSigned(number);
        }

        @Override
        public void writeTimestamp(HybridTimestamp time) {
            out.writeTimestamp(time);
        }

        @Override
        public void writeValue(Object value) {
            out.writeValue(value);
        }

        @Override
        public void writeCompared(Object value) {
            out.writeCompared(value);
        }

        @Override
        public void writeKey(Object key) {
            out.writeKey(key);
        }

        @Override
        public void writeMark() {
            out.writeMark();
        }

        @Override
        public void writeBytes(byte[] content) {
            out.writeBytes(content);
        }

        @Override
        public byte[] keyBytes(Object key) {
            return out.keyBytes(key);
        }
    }
}
