// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

/** Writes a run-length encoded column of numbers. */
final class ColumnWriter {

    private final Column form;
    private final ByteOutput out = new ByteOutput();
    private long value;
    private long difference;
    private long count;

    ColumnWriter(Column form) {
        this.form = form;
    }

    void add(long next) {
        if (isRepetition(next)) {
            count++;
        } else {
            flush(false);
            count = 1;
            difference = next - value;
            if (form == Column.OCTETS) {
                out.octet((int) next);
            }
        }
        value = next;
    }

    /* a column of values begins with a run of 0, which may be empty */
    private boolean isRepetition(long next) {
        return form == Column.DIFFERENCES
                ? next - value == difference
                : next == value && (form == Column.VALUES || count > 0);
    }

    private void flush(boolean isLast) {
        if (count == 0) {
            return;
        }
        if (form == Column.OCTETS) {
            if (!isLast) {
                out.number(count - 1);
            }
            return;
        }
        long coded = form == Column.VALUES ? value : difference * 2 + (count == 1 ? 0 : 1);
        out.signed(Math.abs(coded), form == Column.VALUES ? count > 1 : coded < 0);
        if (count > 1) {
            out.number(count - 2);
        }
    }

    ByteOutput end() {
        flush(true);
        return out;
    }
}
