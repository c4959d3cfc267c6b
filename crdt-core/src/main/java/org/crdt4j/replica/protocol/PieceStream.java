// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.protocol;

import java.util.Iterator;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.objects.ObjectContext;
import org.crdt4j.replica.objects.ObjectEntry;
import org.jspecify.annotations.Nullable;

/** The messages of a large object, which are made one by one when they are asked for. */
public final class PieceStream implements Iterator<Message.Piece> {

    /** The place of the row in an answer. */
    public interface Place {
        /** Says it in a message, null if there is none; asked when the last piece is made. */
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
     * The pieces of a row.
     *
     * @param entry the object
     * @param whole names the row
     * @param header what the sender had seen
     * @param floor up to where all is reflected on the object, see {@link ObjectContext}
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

    ObjectEntry<?, ?, ?> entry() {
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
