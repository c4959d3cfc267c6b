// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

import org.jspecify.annotations.Nullable;

/** The counterpart of {@link UpdateReader}. */
public abstract sealed class UpdateWriter {

    /** The fields without a column. */
    public final ByteOutput rest = new ByteOutput();

    /** Writes an update of version 1 or 2. */
    public static UpdateWriter of(int version) {
        return version == 1 ? new First() : new Second();
    }

    /** Writes the kind and the flags of an item. */
    public abstract void info(int info);

    /** Writes a client ID. */
    public abstract void client(long client);

    /** Writes a left neighbour, or a parent. */
    public abstract void left(long client, int clock);

    /** Writes a right neighbour. */
    public abstract void right(long client, int clock);

    /** Writes whether the parent is given by name. */
    public abstract void isInRoot(boolean inRoot);

    /** Writes a text. */
    public abstract void string(CharSequence text);

    /** Writes a text that is often repeated. */
    public abstract void key(String key);

    /** Writes a kind of shared type. */
    public abstract void type(int type);

    /** Writes a length. */
    public abstract void length(int length);

    /** Writes a value that version 1 stores as JSON. */
    public abstract void json(@Nullable Object value);

    /** Starts the deletes of the next client. */
    public abstract void beginDeletes();

    /** Writes a range of deleted elements: its first clock and its length. */
    public abstract void delete(int clock, int length);

    /** Returns the complete update. */
    public abstract byte[] toBytes();

    private static final class First extends UpdateWriter {

        @Override
        public void info(int info) {
            rest.octet(info);
        }

        @Override
        public void client(long client) {
            rest.number(client);
        }

        @Override
        public void left(long client, int clock) {
            rest.number(client).number(clock);
        }

        @Override
        public void right(long client, int clock) {
            rest.number(client).number(clock);
        }

        @Override
        public void isInRoot(boolean inRoot) {
            rest.octet(inRoot ? 1 : 0);
        }

        @Override
        public void string(CharSequence text) {
            rest.string(text);
        }

        @Override
        public void key(String key) {
            rest.string(key);
        }

        @Override
        public void type(int type) {
            rest.number(type);
        }

        @Override
        public void length(int length) {
            rest.number(length);
        }

        @Override
        public void json(@Nullable Object value) {
            rest.string(Json.write(value));
        }

        @Override
        public void beginDeletes() {}

        @Override
        public void delete(int clock, int length) {
            rest.number(clock).number(length);
        }

        @Override
        public byte[] toBytes() {
            return rest.toBytes();
        }
    }

    private static final class Second extends UpdateWriter {
        private final ColumnWriter keys = new ColumnWriter(Column.DIFFERENCES);
        private final ColumnWriter clients = new ColumnWriter(Column.VALUES);
        private final ColumnWriter lefts = new ColumnWriter(Column.DIFFERENCES);
        private final ColumnWriter rights = new ColumnWriter(Column.DIFFERENCES);
        private final ColumnWriter infos = new ColumnWriter(Column.OCTETS);
        private final ColumnWriter parents = new ColumnWriter(Column.OCTETS);
        private final ColumnWriter types = new ColumnWriter(Column.VALUES);
        private final ColumnWriter lengths = new ColumnWriter(Column.VALUES);
        private final ColumnWriter stringLengths = new ColumnWriter(Column.VALUES);
        private final StringBuilder strings = new StringBuilder();
        private int keyCount;
        private int deletes;

        @Override
        public void info(int info) {
            infos.add(info);
        }

        @Override
        public void client(long client) {
            clients.add(client);
        }

        @Override
        public void left(long client, int clock) {
            clients.add(client);
            lefts.add(clock);
        }

        @Override
        public void right(long client, int clock) {
            clients.add(client);
            rights.add(clock);
        }

        @Override
        public void isInRoot(boolean inRoot) {
            parents.add(inRoot ? 1 : 0);
        }

        @Override
        public void string(CharSequence text) {
            strings.append(text);
            stringLengths.add(text.length());
        }

        /* Yjs numbers each use of a name; doing the same gives identical bytes. */
        @Override
        public void key(String key) {
            keys.add(keyCount++);
            string(key);
        }

        @Override
        public void type(int type) {
            types.add(type);
        }

        @Override
        public void length(int length) {
            lengths.add(length);
        }

        @Override
        public void json(@Nullable Object value) {
            rest.value(value);
        }

        @Override
        public void beginDeletes() {
            deletes = 0;
        }

        @Override
        public void delete(int clock, int length) {
            rest.number(clock - deletes).number(length - 1);
            deletes = clock + length;
        }

        @Override
        public byte[] toBytes() {
            ByteOutput all = new ByteOutput().octet(0);
            all.part(keys.end()).part(clients.end()).part(lefts.end()).part(rights.end());
            all.part(infos.end());
            all.part(new ByteOutput().string(strings).raw(stringLengths.end()));
            all.part(parents.end()).part(types.end()).part(lengths.end());
            return all.raw(rest).toBytes();
        }
    }
}
