// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.large;

import java.util.List;
import org.crdt4j.replica.message.Message;

/**
 * An undecoded row of any size.
 *
 * @param row the row; if it is in pieces, with the content of the last one
 * @param otherPieces the contents of the other pieces, if any
 */
public record WholeRow(Message.Row row, List<byte[]> otherPieces) {

    public static WholeRow of(Message.Row row) {
        return new WholeRow(row, List.of());
    }

    /** Returns a row whose content is replaced with the contents of all its pieces, at least one. */
    public static WholeRow of(Message.Row row, List<byte[]> contents) {
        int last = contents.size() - 1;
        return new WholeRow(withContent(row, contents.get(last)), List.copyOf(contents.subList(0, last)));
    }

    public static Message.Row withContent(Message.Row row, byte[] content) {
        return new Message.Row(row.name(), row.type(), row.clock(), row.leftOut(), content).above(row.floor());
    }
}
