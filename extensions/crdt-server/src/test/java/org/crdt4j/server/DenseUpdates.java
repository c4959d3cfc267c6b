// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import org.crdt4j.yjs.wire.ByteOutput;

/** Valid updates of one new client that take much heap for their length, each in another way. */
enum DenseUpdates {
    /** Each character is inserted before the last one, so no two items are merged. */
    ITEMS {
        @Override
        byte[] of(int client, int count) {
            ByteOutput out = inRoot(begin(client, count), TEXT, client).string("x");
            for (int clock = 1; clock < count; clock++) {
                out.octet(RIGHT | TEXT).number(client).number(clock - 1).string("x");
            }
            return end(out);
        }
    },
    EMPTY_MAPS {
        @Override
        byte[] of(int client, int count) {
            ByteOutput out = inRoot(begin(client, 1), VALUES, client).number(count);
            for (int left = count; left > 0; left--) {
                out.octet(118).number(0);
            }
            return end(out);
        }
    },
    JSON {
        @Override
        byte[] of(int client, int count) {
            return end(inRoot(begin(client, 1), EMBED, client).string("[" + "[1],".repeat(count) + "1]"));
        }
    },
    /** A long text, of which every other character is deleted. */
    DELETIONS {
        @Override
        byte[] of(int client, int count) {
            ByteOutput out = inRoot(begin(client, 1), TEXT, client).string("xy".repeat(count));
            out.number(1).number(client).number(count);
            for (int index = 0; index < count; index++) {
                out.number(2L * index).number(1);
            }
            return out.toBytes();
        }
    },
    ROOTS {
        @Override
        byte[] of(int client, int count) {
            ByteOutput out = begin(client, count);
            for (int clock = 0; clock < count; clock++) {
                out.octet(TYPE).number(1).string(client + "/" + clock).number(0);
            }
            return end(out);
        }
    },
    /** Each item refers to another client that never writes, so all wait. */
    WAITING {
        @Override
        byte[] of(int client, int count) {
            ByteOutput out = begin(client, count);
            for (int clock = 0; clock < count; clock++) {
                out.octet(LEFT | TEXT)
                        .number((long) client << 24 | clock)
                        .number(1)
                        .string("x");
            }
            return end(out);
        }
    },
    /** Each character has one attribute more than the one before, so a report to listeners grows with the square. */
    ATTRIBUTES {
        @Override
        byte[] of(int client, int count) {
            ByteOutput out = inRoot(begin(client, 2 * count + 1), TEXT, client).string("x");
            for (int index = 0; index < count; index++) {
                out.octet(LEFT | FORMAT)
                        .number(client)
                        .number(2L * index)
                        .string("a" + index)
                        .string("1");
                out.octet(LEFT | TEXT).number(client).number(2L * index + 1).string("x");
            }
            return end(out);
        }
    },
    /** An array with a text in it, which listeners get as a list of strings. */
    TEXT_IN_AN_ARRAY {
        @Override
        byte[] of(int client, int count) {
            ByteOutput out = inRoot(begin(client, 2), TYPE, client).number(0);
            return end(out.octet(TEXT).number(0).number(client).number(0).string("x".repeat(4 * count)));
        }
    },
    /** An ordinary paste. One character makes Java keep all in two bytes. */
    PASTE {
        @Override
        byte[] of(int client, int count) {
            return end(inRoot(begin(client, 1), TEXT, client).string("€" + "x".repeat(8 * count)));
        }
    };

    private static final int TEXT = 4;
    private static final int EMBED = 5;
    private static final int FORMAT = 6;
    private static final int TYPE = 7;
    private static final int VALUES = 8;
    private static final int RIGHT = 0x40;
    private static final int LEFT = 0x80;

    /** Returns an update whose length grows with a count. */
    abstract byte[] of(int client, int count);

    private static ByteOutput begin(int client, int items) {
        return new ByteOutput().number(1).number(items).number(client).number(0);
    }

    private static ByteOutput inRoot(ByteOutput out, int kind, int client) {
        return out.octet(kind).number(1).string("of " + client);
    }

    private static byte[] end(ByteOutput out) {
        return out.number(0).toBytes();
    }
}
