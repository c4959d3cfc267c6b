// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

import static org.crdt4j.yjs.wire.ByteInput.corrupt;
import static org.crdt4j.yjs.wire.ByteInput.count;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the fields of an update: version 1 stores them one after another, version 2 in run-length encoded columns. */
public abstract sealed class UpdateReader {

    /** The fields without a column. */
    public final ByteInput rest;

    private UpdateReader(ByteInput rest) {
        this.rest = rest;
    }

    /** Reads an update of version 1 or 2. */
    public static UpdateReader of(byte[] update, int version) {
        ByteInput in = new ByteInput(update);
        return version == 1 ? new First(in) : new Second(in);
    }

    /** Reads the kind and the flags of an item. */
    public abstract int info();

    /** Reads a client ID. */
    public abstract long client();

    /** Reads the clock of a left neighbour or a parent. */
    public abstract int leftClock();

    /** Reads the clock of a right neighbour. */
    public abstract int rightClock();

    /** Reads whether the parent is given by name. */
    public abstract boolean isInRoot();

    /** Reads a text. */
    public abstract String string();

    /** Reads a text that is often repeated. */
    public abstract String key();

    /** Reads a kind of shared type. */
    public abstract int type();

    /** Reads a length. */
    public abstract int length();

    /** Reads a value that version 1 stores as JSON. */
    public abstract @Nullable Object json();

    /** Starts the deletes of the next client. */
    public abstract void beginDeletes();

    /** Reads the clock of the first deleted element of a range. */
    public abstract int deleteClock();

    /** Reads the number of deleted elements in a range. */
    public abstract int deleteLength();

    private static final class First extends UpdateReader {

        First(ByteInput rest) {
            super(rest);
        }

        @Override
        public int info() {
            return rest.octet();
        }

        @Override
        public long client() {
            return rest.number();
        }

        @Override
        public int leftClock() {
            return rest.count();
        }

        @Override
        public int rightClock() {
            return rest.count();
        }

        @Override
        public boolean isInRoot() {
            return rest.number() == 1;
        }

        @Override
        public String string() {
            return rest.string();
        }

        @Override
        public String key() {
            return rest.string();
        }

        @Override
        public int type() {
            return rest.count();
        }

        @Override
        public int length() {
            return rest.count();
        }

        @Override
        public @Nullable Object json() {
            return Json.read(rest.string());
        }

        @Override
        public void beginDeletes() {}

        @Override
        public int deleteClock() {
            return rest.count();
        }

        @Override
        public int deleteLength() {
            return rest.count();
        }
    }

    private static final class Second extends UpdateReader {
        private final ColumnReader keys;
        private final ColumnReader clients;
        private final ColumnReader lefts;
        private final ColumnReader rights;
        private final ColumnReader infos;
        private final ColumnReader parents;
        private final ColumnReader types;
        private final ColumnReader lengths;
        private final ColumnReader stringLengths;
        private final String strings;
        private final List<String> known = new ArrayList<>();
        private int stringAt;
        private long deletes;

        Second(ByteInput rest) {
            super(rest);
            if (rest.number() != 0) {
                throw corrupt("not version 2 of the update format");
            }
            keys = new ColumnReader(rest.part(), Column.DIFFERENCES);
            clients = new ColumnReader(rest.part(), Column.VALUES);
            lefts = new ColumnReader(rest.part(), Column.DIFFERENCES);
            rights = new ColumnReader(rest.part(), Column.DIFFERENCES);
            infos = new ColumnReader(rest.part(), Column.OCTETS);
            ByteInput text = rest.part();
            strings = text.string();
            stringLengths = new ColumnReader(text, Column.VALUES);
            parents = new ColumnReader(rest.part(), Column.OCTETS);
            types = new ColumnReader(rest.part(), Column.VALUES);
            lengths = new ColumnReader(rest.part(), Column.VALUES);
        }

        @Override
        public int info() {
            return (int) infos.next();
        }

        @Override
        public long client() {
            return clients.next();
        }

        @Override
        public int leftClock() {
            return count(lefts.next());
        }

        @Override
        public int rightClock() {
            return count(rights.next());
        }

        @Override
        public boolean isInRoot() {
            return parents.next() == 1;
        }

        @Override
        public int type() {
            return count(types.next());
        }

        @Override
        public int length() {
            return count(lengths.next());
        }

        @Override
        public @Nullable Object json() {
            return Values.read(rest);
        }

        @Override
        public String string() {
            int length = count(stringLengths.next());
            if (length > strings.length() - stringAt) {
                throw corrupt("unexpected end of the texts");
            }
            stringAt += length;
            return strings.substring(stringAt - length, stringAt);
        }

        @Override
        public String key() {
            int key = count(keys.next());
            if (key >= known.size()) {
                known.add(string());
                return known.get(known.size() - 1);
            }
            return known.get(key);
        }

        @Override
        public void beginDeletes() {
            deletes = 0;
        }

        @Override
        public int deleteClock() {
            deletes += rest.number();
            return count(deletes);
        }

        @Override
        public int deleteLength() {
            int length = count(rest.number() + 1);
            deletes += length;
            return length;
        }
    }
}
