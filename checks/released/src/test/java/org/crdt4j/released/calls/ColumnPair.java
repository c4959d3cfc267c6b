// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.codec.Column;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Mergeable;

/** The rows of one object at two places. A column takes a random identity and the system clock, so the type must show neither. */
final class ColumnPair implements Pair {
    private final Dice dice;
    private final List<Column<?>> columns;
    private final byte[][] rows = new byte[2][];

    ColumnPair(Dice dice, CrdtType<?, ?, ?> type) {
        this.dice = dice;
        columns = List.of(Bean.CODEC.column(type, "eu"), Bean.CODEC.column(type, "us"));
    }

    @Override
    public Object object(int side) {
        return columns.get(side).read(rows[side]);
    }

    @Override
    public Object version(int side) {
        return columns.get(side).identityOf(rows[side]).isPresent();
    }

    @Override
    public void change(int side, Consumer<Object> calls) {
        rows[side] = columns.get(side).update(rows[side], calls);
    }

    @Override
    public void mergeInto(int side) {
        rows[side] = columns.get(side).merge(rows[side], rows[1 - side]);
    }

    @Override
    public List<?> maintain(int side) {
        boolean copies = dice.oneIn(2);
        rows[side] = copies ? columns.get(side).copy(rows[side]) : Bean.CODEC.save((Mergeable<?>) object(side));
        return List.of(copies ? "copy" : "save");
    }
}
