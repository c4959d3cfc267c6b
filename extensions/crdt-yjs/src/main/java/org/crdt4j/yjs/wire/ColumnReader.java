// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

/** Reads a run-length encoded column of numbers. */
final class ColumnReader {

    private final ByteInput in;
    private final Column form;
    private long value;
    private long difference;
    private long left;

    ColumnReader(ByteInput in, Column form) {
        this.in = in;
        this.form = form;
    }

    long next() {
        if (left == 0) {
            readRun();
        }
        left--;
        if (form == Column.DIFFERENCES) {
            value += difference;
        }
        return value;
    }

    private void readRun() {
        switch (form) {
            case OCTETS -> {
                value = in.octet();
                left = in.hasMore() ? in.number() + 1 : Long.MAX_VALUE;
            }
            case VALUES -> {
                value = Math.abs(in.signed());
                left = in.isNegative() ? in.number() + 2 : 1;
            }
            case DIFFERENCES -> {
                long coded = in.signed();
                difference = coded >> 1;
                left = (coded & 1) != 0 ? in.number() + 2 : 1;
            }
        }
    }
}
