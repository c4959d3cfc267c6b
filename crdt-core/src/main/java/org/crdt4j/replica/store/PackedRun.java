// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.CrdtType;
import org.jspecify.annotations.Nullable;

/** A few deleted objects in one array, ascending by name. This form is neither stored nor sent. Immutable. */
final class PackedRun {

    /* A row is a series of numbers, in groups of seven bits: how many characters its name shares with the previous one, the number of the
     * other characters, and these; the type; the generation; the number of origins in the clock, and each with its event. Types and origins
     * are indexes into shared. */

    static final PackedRun EMPTY = of(List.of());

    private final byte[] bytes;
    private final Object[] shared;
    private final int size;

    private PackedRun(ByteArrayOutputStream bytes, List<Object> shared, int size) {
        this.bytes = bytes.toByteArray();
        this.shared = shared.toArray();
        this.size = size;
    }

    static PackedRun of(List<DeletedObject> rows) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<Object> shared = new ArrayList<>();
        String previous = "";
        for (DeletedObject row : rows) {
            writeRow(row, previous, shared, out);
            previous = row.name();
        }
        return new PackedRun(out, shared, rows.size());
    }

    int size() {
        return size;
    }

    /** Returns this run with a row of a new name. The next row stays as it is: what it shared with the previous name, the new one has too. */
    PackedRun with(DeletedObject row) {
        String previous = "";
        int at = 0;
        for (Reader reader = new Reader(); reader.nextName() && CharSequence.compare(reader.name, row.name()) < 0; ) {
            previous = reader.name.toString();
            reader.skipRest();
            at = reader.position;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(2 * bytes.length);
        List<Object> more = new ArrayList<>(List.of(shared));
        out.write(bytes, 0, at);
        writeRow(row, previous, more, out);
        out.write(bytes, at, bytes.length - at);
        return new PackedRun(out, more, size + 1);
    }

    private static void writeRow(DeletedObject row, String previous, List<Object> shared, ByteArrayOutputStream out) {
        writeName(row.name(), previous, out);
        write(indexOf(row.type(), shared), out);
        write(row.generation(), out);
        write(row.clock().size(), out);
        row.clock().forEach((origin, event) -> {
            write(indexOf(origin, shared), out);
            write(event, out);
        });
    }

    private static int indexOf(Object value, List<Object> shared) {
        if (!shared.contains(value)) {
            shared.add(value);
        }
        return shared.indexOf(value);
    }

    private static void writeName(String name, String previous, ByteArrayOutputStream out) {
        int common = 0;
        while (common < Math.min(name.length(), previous.length()) && name.charAt(common) == previous.charAt(common)) {
            common++;
        }
        write(common, out);
        write(name.length() - common, out);
        for (int index = common; index < name.length(); index++) {
            write(name.charAt(index), out);
        }
    }

    private static void write(long number, ByteArrayOutputStream out) {
        long left = number;
        for (; left >= 0x80; left >>>= 7) {
            out.write((int) left | 0x80);
        }
        out.write((int) left);
    }

    /** Returns all rows, in a new list. */
    List<DeletedObject> rows() {
        List<DeletedObject> rows = new ArrayList<>();
        for (Reader reader = new Reader(); reader.nextName(); ) {
            rows.add(reader.rest());
        }
        return rows;
    }

    /** Returns the first row whose name is not before this one, null if there is none. */
    @Nullable
    DeletedObject ceiling(String name) {
        for (Reader reader = new Reader(); reader.nextName(); reader.skipRest()) {
            if (CharSequence.compare(reader.name, name) >= 0) {
                return reader.rest();
            }
        }
        return null;
    }

    private final class Reader {

        private final StringBuilder name = new StringBuilder();
        private int position;

        boolean nextName() {
            if (position == bytes.length) {
                return false;
            }
            name.setLength((int) read());
            for (long left = read(); left > 0; left--) {
                name.append((char) read());
            }
            return true;
        }

        DeletedObject rest() {
            CrdtType<?, ?, ?> type = (CrdtType<?, ?, ?>) shared[(int) read()];
            long generation = read();
            Map<ReplicaId, Long> clock = new HashMap<>();
            for (long left = read(); left > 0; left--) {
                clock.put((ReplicaId) shared[(int) read()], read());
            }
            return new DeletedObject(name.toString(), type, generation, VersionVector.copyOf(clock));
        }

        void skipRest() {
            skip(2);
            skip(2 * read());
        }

        private void skip(long numbers) {
            for (long left = numbers; left > 0; position++) {
                left -= bytes[position] >= 0 ? 1 : 0;
            }
        }

        private long read() {
            long number = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = bytes[position++];
                number |= (next & 0x7FL) << shift;
                if (next >= 0) {
                    return number;
                }
            }
        }
    }
}
