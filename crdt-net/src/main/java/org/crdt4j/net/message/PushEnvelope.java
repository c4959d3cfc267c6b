// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import java.util.Arrays;

/** The fields of a replica's push that precede its delta. One instance parses many pushes, so that packing allocates nothing. */
final class PushEnvelope {
    private static final byte[] NOTHING = {};

    byte[] bytes = NOTHING;
    long origin;
    long incarnation;
    long first;
    long further;
    long previous;

    /* that of the opening of the origin's storage; 0 if there is none */
    long tag;

    /* The indexes at which these begin; the delta ends with the bytes. */
    int name;
    int type;
    int clock;
    int delta;

    private int at;
    private boolean valid;

    /** Parses a message. Returns false unless it is a push of one object that these fields reproduce exactly. */
    boolean parse(byte[] message) {
        bytes = message;
        at = 0;
        valid = message.length > Packing.PREFIX.length + Long.BYTES;
        expect(Packing.PREFIX);
        if (!valid) {
            return false;
        }
        origin = (long) Packing.ID.get(message, at);
        at += Long.BYTES;
        incarnation = count();
        first = count();
        further = count();
        previous = count();
        name = text();
        type = text();
        clock = at;
        tag = readTag();
        expect(Packing.EMPTY);
        long length = count();
        delta = at;
        return valid && length == message.length - delta && previous < first && further < Long.MAX_VALUE - first;
    }

    private long readTag() {
        if (at < bytes.length && bytes[at] == 0) {
            at++;
            return 0;
        }
        expect(Packing.TAGGED);
        long read = count();
        valid &= read > 0;
        return read;
    }

    private void expect(byte[] expected) {
        for (byte next : expected) {
            valid &= at < bytes.length && bytes[at++] == next;
        }
    }

    private long count() {
        long count = Packing.countAt(bytes, at);
        advance(count < 0 ? -1 : Packing.size(count));
        return count;
    }

    private int text() {
        int start = at;
        advance(Packing.textAt(bytes, at));
        return start;
    }

    private void advance(int size) {
        if (size < 0) {
            valid = false;
        } else {
            at += size;
        }
    }

    boolean hasNameOf(PushEnvelope other) {
        return Arrays.equals(bytes, name, type, other.bytes, other.name, other.type);
    }

    boolean hasType(byte[] text, int from, int to) {
        return Arrays.equals(bytes, type, clock, text, from, to);
    }

    /** Returns the offset of the origin's id in the delta, if it is among the first 128; else -1. */
    int originInDelta() {
        int last = Math.min(bytes.length - Long.BYTES, delta + Byte.MAX_VALUE);
        for (int index = delta; index <= last; index++) {
            if ((long) Packing.ID.get(bytes, index) == origin) {
                return index - delta;
            }
        }
        return -1;
    }
}
