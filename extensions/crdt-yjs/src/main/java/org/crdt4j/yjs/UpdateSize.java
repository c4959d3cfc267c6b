// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.function.ObjLongConsumer;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.yjs.wire.ByteInput;

/**
 * Upper bounds for the heap that an update in version 1 of the format takes, in bytes. Its length says little about that: two bytes can stand
 * for a map, and a deletion of three bytes can split an item in three. The bounds are found without decoding the update.
 *
 * @param encoded the length of the update
 * @param decoded all of its content
 * @param inserted the part of that which the document may lack
 * @param split the items that it may create by splitting others
 */
@InternalApi
public record UpdateSize(int encoded, long decoded, long inserted, long split) {

    /* The message, the event, the entry of the log and the update for other editors are copies, and some are built in a buffer that doubles. */
    private static final int COPIES = 8;

    /**
     * Returns the bounds for any document.
     *
     * @throws org.crdt4j.error.CorruptDataException if the update is invalid
     */
    public static UpdateSize of(byte[] update) {
        return new SizeReader(null).read(update);
    }

    /** Returns the closer bounds that hold for one document. */
    public static UpdateSize of(byte[] update, YDocument document) {
        return new SizeReader(document.store).read(update);
    }

    /**
     * Returns the most heap that a document takes, also when its waiting updates have been applied.
     *
     * @param encoded its present {@link YDocument#encode}
     */
    public static long ofDocument(YDocument document, byte[] encoded) {
        UpdateSize whole = of(encoded, document);
        return whole.decoded + whole.split + new SizeReader(document.store).readUnencoded(document.waitingDeletes());
    }

    /** Returns an update with only the deletions of another one, whose items it does not decode. */
    public static byte[] deletionsOf(byte[] update) {
        ByteInput in = new ByteInput(update);
        new SizeReader(null).readItems(in);
        byte[] deletions = new byte[1 + in.remaining()]; // its first byte says that it has no items
        System.arraycopy(update, update.length - in.remaining(), deletions, 1, in.remaining());
        return deletions;
    }

    /** Reports each client that has items in an update, with the clock after its last one. It does not decode the items. */
    public static void forEachClient(byte[] update, ObjLongConsumer<Long> action) {
        new SizeReader(null).readItems(new ByteInput(update), action);
    }

    /** {@return by how much the document can grow} */
    public long growth() {
        return inserted + split;
    }

    /** {@return the heap while the update is applied} Its content is needed twice, for a trial on a copy or for the report to listeners. */
    public long whileApplied() {
        return 2 * (decoded + split) + (long) COPIES * encoded;
    }
}
