// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.set.Elements;
import org.crdt4j.set.GrowOnlySet;
import org.jspecify.annotations.Nullable;

/**
 * Puts {@link Opening}s into messages, at places that 0.1.0 and 0.2.0 read and ignore. A push may reach any replica, and so may a file, so a
 * negotiated format would not do.
 *
 * <ul>
 *   <li>A push has its tag in the clock of its first row. The first push of an opening also has one left-out dot: the tag of the event before it,
 *       plus 1.
 *   <li>A message with rows has one more at its end, without events: a set of the strings {@code ORIGIN=TAG FIRST LAST}.
 * </ul>
 */
public final class Stamps {

    /** The tag of an event whose opening is not known. */
    public static final long UNKNOWN = 0;

    private static final String OBJECT = "\u0000openings";

    private Stamps() {}

    /** Stamps the row of a push. The stamp is a vector with the tag as the entry of the origin. */
    public static Message.Row onPush(Message.Row row, VersionVector stamp) {
        return new Message.Row(row.name(), row.type(), stamp, CausalContext.empty(), row.content());
    }

    /** Stamps the row of the first push of an opening. */
    public static Message.Row onFirstPush(Message.Row row, VersionVector stamp, long tagBefore) {
        CausalContext before = CausalContext.of(stamp.origins().get(0), tagBefore + 1);
        return new Message.Row(row.name(), row.type(), stamp, before, row.content());
    }

    public static long tagOf(Message.AnyPush push) {
        return firstRow(push).clock().get(push.origin());
    }

    /** Whether a push is the first one of its opening. */
    public static boolean isFirst(Message.AnyPush push) {
        return !firstRow(push).leftOut().isEmpty();
    }

    /** Returns the tag of the event before a stamped push. */
    public static long tagBefore(Message.AnyPush push) {
        return isFirst(push) ? Math.max(UNKNOWN, firstRow(push).leftOut().max(push.origin()) - 1) : tagOf(push);
    }

    /** Returns all that a stamped push says about openings, in the order of the events. */
    public static List<Opening> of(Message.AnyPush push) {
        Opening own = new Opening(push.origin(), tagOf(push), push.first(), push.last());
        long before = push.first() - 1;
        return before == 0 || tagBefore(push) == UNKNOWN
                ? List.of(own)
                : List.of(new Opening(push.origin(), tagBefore(push), before, before), own);
    }

    private static Message.Row firstRow(Message.AnyPush push) {
        return push instanceof Message.Push single
                ? single.row()
                : push.parts().get(0).row();
    }

    /** Returns the row that stamps a message with rows. */
    public static Message.Row row(List<Opening> openings, Codec codec) {
        List<String> texts = new ArrayList<>();
        for (Opening each : openings) {
            texts.add(VersionVector.of(each.origin(), each.tag()).toText() + " " + each.first() + " " + each.last());
        }
        return Message.Row.ofDelta(
                OBJECT, GrowOnlySet.type(), codec.plain().encode(Elements.format(), Elements.copyOf(texts)));
    }

    /** Returns the openings in such a row, in any order. */
    public static List<Opening> in(Message.Row stamp, Codec codec) {
        List<Opening> openings = new ArrayList<>();
        for (Object element : codec.decode(Elements.format(), stamp.content()).all()) {
            openings.add(parse(String.valueOf(element)));
        }
        return openings;
    }

    private static Opening parse(String text) {
        String[] words = text.split(" ", -1);
        try {
            VersionVector tag = VersionVector.parse(words[0]);
            if (words.length == 3 && tag.size() == 1) {
                ReplicaId origin = tag.origins().get(0);
                long first = Long.parseLong(words[1]);
                long last = Long.parseLong(words[2]);
                if (0 < first && first <= last) {
                    return new Opening(origin, tag.get(origin), first, last);
                }
            }
        } catch (NumberFormatException malformed) {
            throw WireInput.corrupt("an opening whose events are not numbers");
        }
        throw WireInput.corrupt("an opening that is not a tag with its events");
    }

    /** Whether a message can be stamped with a row. In a comparison, older versions would take that row for an object that they lack. */
    public static boolean hasRoom(Message message) {
        return message instanceof Message.Rows
                || (message instanceof Message.RangeRows rows && !rows.range().isComparison());
    }

    /** Returns the row that stamps a message; null if there is none. */
    public static Message.@Nullable Row rowOf(Message message) {
        List<Message.Row> rows = RowFloors.rowsOf(message);
        Message.Row last = rows.isEmpty() ? null : rows.get(rows.size() - 1);
        return last != null && last.name().equals(OBJECT) ? last : null;
    }

    /** Adds the row to a message that {@link #hasRoom}. */
    public static Message with(Message message, Message.Row stamp) {
        List<Message.Row> rows = new ArrayList<>(RowFloors.rowsOf(message));
        rows.add(stamp);
        return withRows(message, rows);
    }

    /** Removes the row from a message that has one. */
    public static Message without(Message message) {
        List<Message.Row> rows = RowFloors.rowsOf(message);
        return withRows(message, rows.subList(0, rows.size() - 1));
    }

    private static Message withRows(Message message, List<Message.Row> rows) {
        return message instanceof Message.RangeRows range
                ? new Message.RangeRows(range.range(), range.floor(), range.seen(), List.copyOf(rows), range.links())
                : ((Message.Rows) message).with(List.copyOf(rows));
    }
}
