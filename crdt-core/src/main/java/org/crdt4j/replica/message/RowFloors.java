// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/** The floors of the rows in a message. Most rows have none, so messages have a form without them. */
final class RowFloors {

    private RowFloors() {}

    static List<Message.Row> rowsOf(Message message) {
        return message instanceof Message.Rows rows
                ? rows.rows()
                : message instanceof Message.RangeRows range ? range.rows() : List.of();
    }

    /** Returns the floors of the rows, or an empty list if all are empty. */
    static List<VersionVector> of(Message message) {
        for (Message.Row row : rowsOf(message)) {
            if (!row.floor().isEmpty()) {
                return rowsOf(message).stream().map(Message.Row::floor).toList();
            }
        }
        return List.of();
    }

    /** Returns a copy of a message with other floors. */
    static Message with(Message message, List<VersionVector> floors) {
        List<Message.Row> rows = new ArrayList<>();
        for (Message.Row row : rowsOf(message)) {
            rows.add(row.above(floors.get(rows.size())));
        }
        return message instanceof Message.RangeRows range
                ? new Message.RangeRows(range.range(), range.floor(), range.seen(), List.copyOf(rows), range.links())
                : ((Message.Rows) message).with(List.copyOf(rows));
    }

    /* writes the floor of each row, unless it equals the previous one */
    static void write(List<VersionVector> floors, WireOutput out) {
        out.writeSize(floors.size());
        VersionVector before = VersionVector.empty();
        for (VersionVector floor : floors) {
            boolean isSame = floor.equals(before);
            out.writeCount(isSame ? 0 : 1);
            if (!isSame) {
                MessageFormat.VECTOR.write(floor, out);
            }
            before = floor;
        }
    }

    static List<VersionVector> read(WireInput in) {
        List<VersionVector> floors = new ArrayList<>();
        VersionVector before = VersionVector.empty();
        for (int left = in.readSize(); left > 0; left--) {
            before = in.readFlag() ? MessageFormat.VECTOR.read(in) : before;
            floors.add(before);
        }
        return floors;
    }
}
