// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.jspecify.annotations.Nullable;

/** The format of messages: the kind, then the components in the order of the record. */
public final class MessageFormat implements WireFormat<Message> {

    public static final MessageFormat INSTANCE = new MessageFormat();

    public static final WireFormat<VersionVector> VECTOR = WireFormat.versionVector();
    private static final WireFormat<CausalContext> CONTEXT = WireFormat.context();

    /** The format of events on several objects. */
    public static final WireFormat<List<AtomicEvents.Event>> EVENTS = new WireFormat<>() {
        @Override
        public void write(List<AtomicEvents.Event> events, WireOutput out) {
            out.writeSize(events.size());
            for (AtomicEvents.Event event : events) {
                out.writeReplica(event.origin());
                out.writeCount(event.last());
                out.writeSize(event.names().size());
                event.names().forEach(out::writeValue);
            }
        }

        @Override
        public List<AtomicEvents.Event> read(WireInput in) {
            List<AtomicEvents.Event> events = new ArrayList<>();
            for (int left = in.readSize(); left > 0; left--) {
                ReplicaId origin = in.readReplica();
                long last = in.readCount();
                List<String> names = new ArrayList<>();
                for (int more = in.readSize(); more > 0; more--) {
                    names.add(readString(in));
                }
                events.add(new AtomicEvents.Event(origin, last, names));
            }
            return List.copyOf(events);
        }
    };

    private MessageFormat() {}

    @Override
    public void write(Message message, WireOutput out) {
        if (message instanceof Message.Digest digest) {
            out.writeCount(1);
            VECTOR.write(digest.version(), out);
            write(digest.fingerprint(), out);
            out.writeCount((digest.settled() ? 1 : 0) + (digest.reply() ? 2 : 0));
        } else if (message instanceof Message.Pull pull) {
            out.writeCount(2);
            VECTOR.write(pull.version(), out);
            CausalContext beyond = pull.beyond();
            out.writeCount((pull.scan() ? 1 : 0) + (pull.list() ? 2 : 0) + (beyond == null ? 0 : 4));
            if (beyond != null) {
                CONTEXT.write(beyond, out);
            }
        } else if (!RowFloors.of(message).isEmpty()) {
            writeAboveFloors(message, out);
        } else if (message instanceof Message.Rows rows) {
            boolean isSummarised = rows.rows().stream().anyMatch(row -> row.summary() != null);
            out.writeCount(isSummarised ? 18 : rows.links() == null ? 3 : 11);
            write(rows.answer(), out);
            out.writeCount(rows.index());
            VECTOR.write(rows.header(), out);
            writeRows(rows.rows(), out);
            writeLinks(rows.links(), out);
            if (isSummarised) {
                writeSummaries(rows.rows(), out);
            }
        } else if (message instanceof Message.Advance advance) {
            out.writeCount(advance.isPlain() ? 4 : 23);
            write(advance.answer(), out);
            out.writeCount(advance.total());
            VECTOR.write(advance.since(), out);
            VECTOR.write(advance.header(), out);
            if (!advance.isPlain()) {
                CONTEXT.write(advance.beyond(), out);
                out.writeCount(advance.isRepeatable() ? 1 : 0);
            }
        } else {
            writeFurther(message, out);
        }
    }

    private void writeFurther(Message message, WireOutput out) {
        if (message instanceof Message.Push push) {
            out.writeCount(5);
            out.writeReplica(push.origin());
            out.writeCount(push.first());
            out.writeCount(push.last() - push.first());
            out.writeCount(push.previous());
            write(push.row(), out);
        } else if (message instanceof Message.RangeDigest digest) {
            out.writeCount(digest.range().isComparison() ? 13 : 6);
            write(digest.range(), out);
            VECTOR.write(digest.floor(), out);
            write(digest.fingerprint(), out);
        } else if (message instanceof Message.RangePull pull) {
            out.writeCount(pull.range().isComparison() ? 14 : 7);
            write(pull.range(), out);
        } else if (message instanceof Message.RangeRows rows) {
            boolean isLinked = rows.links() != null;
            out.writeCount(rows.range().isComparison() ? isLinked ? 16 : 15 : isLinked ? 12 : 8);
            write(rows.range(), out);
            VECTOR.write(rows.floor(), out);
            VECTOR.write(rows.seen(), out);
            writeRows(rows.rows(), out);
            writeLinks(rows.links(), out);
        } else if (message instanceof Message.AtomicPush push) {
            write(push, out);
        } else if (message instanceof Message.Mark mark) {
            out.writeCount(9);
            write(mark, out);
        } else if (message instanceof Message.Outline outline) {
            out.writeCount(17);
            write(outline.answer(), out);
            VECTOR.write(outline.header(), out);
            out.writeCount(outline.objects());
        } else if (message instanceof Message.Events events) {
            out.writeCount(19);
            out.writeSize(events.events().size());
            events.events().forEach(event -> writeFurther(event, out));
        } else if (message instanceof Message.Check check) {
            out.writeCount(20);
            write(check.fingerprint(), out);
        } else if (message instanceof Message.Again again) {
            out.writeCount(24);
            write(again.answer(), out);
            out.writeSize(again.indexes().size());
            again.indexes().forEach(out::writeCount);
        } else if (message instanceof Message.Piece piece) {
            write(piece, out);
        } else {
            throw new IllegalArgumentException("no format for " + message);
        }
    }

    @Override
    public Message read(WireInput in) {
        return read(in.readCount(), in);
    }

    private Message read(long kind, WireInput in) {
        return switch ((int) Math.min(kind, Integer.MAX_VALUE)) {
            case 1 -> readDigest(in);
            case 2 -> readPull(in);
            case 3 -> new Message.Rows(readAnswer(in), readInt(in), VECTOR.read(in), readRows(in));
            case 4 -> new Message.Advance(readAnswer(in), readInt(in), VECTOR.read(in), VECTOR.read(in));
            case 5 -> readPush(in);
            case 6, 13 -> new Message.RangeDigest(readRange(in, kind == 13), VECTOR.read(in), readFingerprint(in));
            case 7, 14 -> new Message.RangePull(readRange(in, kind == 14));
            case 8, 15 ->
                new Message.RangeRows(readRange(in, kind == 15), VECTOR.read(in), VECTOR.read(in), readRows(in));
            case 9 -> readMark(in);
            case 10 -> readAtomicPush(in);
            case 11 -> new Message.Rows(readAnswer(in), readInt(in), VECTOR.read(in), readRows(in), readLinks(in));
            case 12, 16 ->
                new Message.RangeRows(
                        readRange(in, kind == 16), VECTOR.read(in), VECTOR.read(in), readRows(in), readLinks(in));
            case 17 -> readOutline(in);
            case 18 -> readSummarised(in);
            case 19 -> readEvents(in);
            case 20 -> new Message.Check(readFingerprint(in));
            case 21 -> readPiece(in);
            case 22 -> readAboveFloors(in);
            case 23 ->
                new Message.Advance(
                        readAnswer(in), readInt(in), VECTOR.read(in), VECTOR.read(in), CONTEXT.read(in), in.readFlag());
            case 24 -> readAgain(in);
            default -> throw WireInput.corrupt("a message of unknown kind " + kind);
        };
    }

    private static Message readEvents(WireInput in) {
        List<Message.AnyPush> events = new ArrayList<>();
        for (int left = in.readSize(); left > 0; left--) {
            long kind = in.readCount();
            if (kind != 5 && kind != 10) {
                throw WireInput.corrupt("an event of kind " + kind);
            }
            events.add(kind == 5 ? readPush(in) : readAtomicPush(in));
        }
        if (events.isEmpty()) {
            throw WireInput.corrupt("no events at all");
        }
        return new Message.Events(List.copyOf(events));
    }

    private static Message readAgain(WireInput in) {
        Message.AnswerId answer = readAnswer(in);
        List<Integer> indexes = new ArrayList<>();
        for (int left = in.readSize(); left > 0; left--) {
            indexes.add(readInt(in));
        }
        return new Message.Again(answer, List.copyOf(indexes));
    }

    private void write(Message.Piece piece, WireOutput out) {
        out.writeCount(21);
        write(piece.whole(), out);
        out.writeCount(piece.index());
        out.writeCount(piece.total());
        VECTOR.write(piece.header(), out);
        write(piece.row(), out);
        if (piece.isLast()) {
            VECTOR.write(piece.row().floor(), out);
            Message closing = piece.closing();
            out.writeCount(closing == null ? 0 : 1);
            if (closing != null) {
                write(closing, out);
            }
        }
    }

    private Message readPiece(WireInput in) {
        Message.AnswerId whole = readAnswer(in);
        int index = readInt(in);
        int total = readInt(in);
        VersionVector header = VECTOR.read(in);
        Message.Row row = readRow(in);
        if (total == 0) {
            return new Message.Piece(whole, index, header, row);
        }
        if (index != total - 1) {
            throw WireInput.corrupt("piece " + index + " as the last of " + total);
        }
        VersionVector floor = VECTOR.read(in);
        return new Message.Piece(whole, index, total, header, row.above(floor), in.readFlag() ? readClosing(in) : null);
    }

    private Message readClosing(WireInput in) {
        long kind = in.readCount();
        Message closing = kind == 3 || kind == 8 ? read(kind, in) : null;
        if (closing == null || !RowFloors.rowsOf(closing).isEmpty()) {
            throw WireInput.corrupt("a large row that ends with more than its place in an answer");
        }
        return closing;
    }

    /* writes the floors, then the message without them */
    private void writeAboveFloors(Message message, WireOutput out) {
        out.writeCount(22);
        List<VersionVector> floors = RowFloors.of(message);
        RowFloors.write(floors, out);
        write(RowFloors.with(message, Collections.nCopies(floors.size(), VersionVector.empty())), out);
    }

    private Message readAboveFloors(WireInput in) {
        List<VersionVector> floors = RowFloors.read(in);
        long kind = in.readCount();
        Message message = kind == 22 ? null : read(kind, in);
        if (message == null || floors.isEmpty() || RowFloors.rowsOf(message).size() != floors.size()) {
            throw WireInput.corrupt(floors.size() + " floors for other rows");
        }
        return RowFloors.with(message, floors);
    }

    private static Message readOutline(WireInput in) {
        Message.Outline outline = new Message.Outline(readAnswer(in), VECTOR.read(in), readInt(in));
        if (outline.objects() == 0) {
            throw WireInput.corrupt("a long answer of no objects");
        }
        return outline;
    }

    private static Message readPull(WireInput in) {
        VersionVector version = VECTOR.read(in);
        long flags = in.readCount();
        if (flags > 7) {
            throw WireInput.corrupt("a pull with flags " + flags);
        }
        CausalContext beyond = (flags & 4) == 0 ? null : CONTEXT.read(in);
        return new Message.Pull(version, (flags & 1) != 0, (flags & 2) != 0, beyond);
    }

    /* writes for each row a flag, then its summary if it has one */
    private static void writeSummaries(List<Message.Row> rows, WireOutput out) {
        for (Message.Row row : rows) {
            DotSummary summary = row.summary();
            out.writeCount(summary == null ? 0 : 1);
            if (summary != null) {
                DotSummary.FORMAT.write(summary, out);
            }
        }
    }

    private static Message readSummarised(WireInput in) {
        Message.AnswerId answer = readAnswer(in);
        int index = readInt(in);
        VersionVector header = VECTOR.read(in);
        List<Message.Row> rows = readRows(in);
        Message.AtomicGroups links = readLinks(in);
        List<Message.Row> summarised = new ArrayList<>();
        for (Message.Row row : rows) {
            summarised.add(in.readFlag() ? row.with(DotSummary.FORMAT.read(in)) : row);
        }
        return new Message.Rows(answer, index, header, List.copyOf(summarised), links);
    }

    private static Message readDigest(WireInput in) {
        VersionVector version = VECTOR.read(in);
        Fingerprint fingerprint = readFingerprint(in);
        long flags = in.readCount();
        if (flags > 3) {
            throw WireInput.corrupt("a digest with flags " + flags);
        }
        return new Message.Digest(version, fingerprint, (flags & 1) != 0, (flags & 2) != 0);
    }

    public static void write(Message.Mark mark, WireOutput out) {
        out.writeCount(mark.openings());
        out.writeCount(mark.lastEvent());
        CONTEXT.write(mark.received(), out);
        VECTOR.write(mark.floor(), out);
    }

    public static Message.Mark readMark(WireInput in) {
        return new Message.Mark(readInt(in), in.readCount(), CONTEXT.read(in), VECTOR.read(in));
    }

    private static Message.AnyPush readPush(WireInput in) {
        var origin = in.readReplica();
        long first = in.readCount();
        long more = in.readCount();
        long previous = in.readCount();
        if (first < 1 || first + more < first || previous >= first) {
            throw WireInput.corrupt("an event from " + first + ", after " + previous);
        }
        return new Message.Push(origin, first, first + more, previous, readRow(in));
    }

    private static void write(Message.AtomicPush push, WireOutput out) {
        out.writeCount(10);
        out.writeReplica(push.origin());
        out.writeCount(push.first());
        out.writeCount(push.last() - push.first());
        out.writeSize(push.parts().size());
        for (Message.Part part : push.parts()) {
            out.writeCount(part.previous());
            out.writeCount(part.last() - push.first());
            write(part.row(), out);
        }
    }

    private static Message.AnyPush readAtomicPush(WireInput in) {
        ReplicaId origin = in.readReplica();
        long first = in.readCount();
        long more = in.readCount();
        if (first < 1 || first + more < first) {
            throw WireInput.corrupt("an event from " + first);
        }
        List<Message.Part> parts = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int left = in.readSize(); left > 0; left--) {
            long previous = in.readCount();
            long last = in.readCount();
            Message.Row row = readRow(in);
            if (previous >= first || last > more || !names.add(row.name())) {
                throw WireInput.corrupt("an event from " + first + " that is " + last + ", after " + previous + ", on '"
                        + row.name() + "'");
            }
            parts.add(new Message.Part(previous, first + last, row));
        }
        if (parts.size() < 2) {
            throw WireInput.corrupt("an event on several objects that is on " + parts.size());
        }
        return new Message.AtomicPush(origin, first, first + more, List.copyOf(parts));
    }

    private static void writeLinks(Message.@Nullable AtomicGroups links, WireOutput out) {
        if (links != null) {
            VECTOR.write(links.since(), out);
            EVENTS.write(links.events(), out);
        }
    }

    private static Message.AtomicGroups readLinks(WireInput in) {
        return new Message.AtomicGroups(VECTOR.read(in), EVENTS.read(in));
    }

    public static int readInt(WireInput in) {
        long number = in.readCount();
        if (number > Integer.MAX_VALUE) {
            throw WireInput.corrupt("a count of " + number);
        }
        return (int) number;
    }

    private static void write(Fingerprint fingerprint, WireOutput out) {
        out.writeSigned(fingerprint.high());
        out.writeSigned(fingerprint.low());
    }

    private static Fingerprint readFingerprint(WireInput in) {
        return new Fingerprint(in.readSigned(), in.readSigned());
    }

    private static void write(Message.AnswerId answer, WireOutput out) {
        out.writeReplica(answer.sender());
        out.writeCount(answer.number());
    }

    private static Message.AnswerId readAnswer(WireInput in) {
        return new Message.AnswerId(in.readReplica(), in.readCount());
    }

    private static void write(Message.Range range, WireOutput out) {
        write(range.answer(), out);
        out.writeValue(range.low());
        out.writeValue(range.high());
        VECTOR.write(range.header(), out);
        if (range.isComparison()) {
            out.writeCount(range.round());
        }
    }

    private static Message.Range readRange(WireInput in, boolean isComparison) {
        Message.AnswerId answer = readAnswer(in);
        String low = readString(in);
        String high = readString(in);
        if (!high.isEmpty() && low.compareTo(high) >= 0) {
            throw WireInput.corrupt("a range of names that ends before it begins");
        }
        VersionVector header = VECTOR.read(in);
        int round = isComparison ? readInt(in) : 0;
        if (isComparison && round == 0) {
            throw WireInput.corrupt("a comparison without a round");
        }
        return new Message.Range(answer, low, high, header, round);
    }

    private static void writeRows(List<Message.Row> rows, WireOutput out) {
        out.writeSize(rows.size());
        rows.forEach(row -> write(row, out));
    }

    private static List<Message.Row> readRows(WireInput in) {
        List<Message.Row> rows = new ArrayList<>();
        for (int left = in.readSize(); left > 0; left--) {
            rows.add(readRow(in));
        }
        return List.copyOf(rows);
    }

    public static void write(Message.Row row, WireOutput out) {
        out.writeValue(row.name());
        out.writeValue(row.type());
        VECTOR.write(row.clock(), out);
        CONTEXT.write(row.leftOut(), out);
        out.writeBytes(row.content());
    }

    public static Message.Row readRow(WireInput in) {
        String name = readString(in);
        if (name.isEmpty()) {
            throw WireInput.corrupt("an object without a name");
        }
        return new Message.Row(name, readString(in), VECTOR.read(in), CONTEXT.read(in), in.readBytes());
    }

    public static String readString(WireInput in) {
        if (in.readValue() instanceof String text) {
            return text;
        }
        throw WireInput.corrupt("no text where a name belongs");
    }
}
