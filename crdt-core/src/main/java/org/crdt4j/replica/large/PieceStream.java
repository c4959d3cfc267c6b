// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.large;

import java.util.Iterator;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.jspecify.annotations.Nullable;

/** The pieces of a large object, created one at a time on demand. */
public final class PieceStream implements Iterator<Message.Piece> {

    /** The place of the row in an answer. */
    public interface Place {
        /** Returns the place as a message, null if there is none. Called when the last piece is created. */
        @Nullable
        Message take();
    }

    private final ObjectEntry<?, ?, ?> entry;
    private final Message.AnswerId whole;
    private final VersionVector header;
    private final VersionVector floor;
    private final Iterator<Message.Row> rows;
    private final Place place;
    private int made;

    /**
     * Creates the iterator over the pieces of a row.
     *
     * @param whole identifies the row
     * @param header the sender's version
     * @param floor the floor of the object, see {@code ObjectContext}
     * @param rows the pieces
     * @param place the row's place in an answer
     */
    public PieceStream(
            ObjectEntry<?, ?, ?> entry,
            Message.AnswerId whole,
            VersionVector header,
            VersionVector floor,
            Iterator<Message.Row> rows,
            Place place) {
        this.entry = entry;
        this.whole = whole;
        this.header = header;
        this.floor = floor;
        this.rows = rows;
        this.place = place;
    }

    public ObjectEntry<?, ?, ?> entry() {
        return entry;
    }

    @Override
    public boolean hasNext() {
        return rows.hasNext();
    }

    @Override
    public Message.Piece next() {
        Message.Row row = rows.next();
        int index = made++;
        return rows.hasNext()
                ? new Message.Piece(whole, index, header, row)
                : new Message.Piece(whole, index, made, header, row.above(floor), place.take());
    }
}
