// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.spaces.memory.HeapBudget;
import org.crdt4j.yjs.UpdateSize;
import org.crdt4j.yjs.YDocument;

/**
 * What editors may send. Immutable.
 *
 * <p>Some limits have no setting. A message may have nine eighths of {@code documentBytes}, or an eighth before the access function has
 * granted access, but always 1 MiB; a larger one closes the connection with code 1009. Code 4413 answers a state vector above both an
 * eighth of {@code documentBytes} and 1 MiB, more than 4 MiB of updates that wait for missing ones, more than 20,000 clients in an update,
 * and more than about 10,000 concurrent insertions at one position.
 *
 * <p>A plain value, such as JSON in a {@code Y.Map}, may have 64 levels of objects and arrays. Code 4400 answers an update with a deeper
 * one. Nested shared types do not count towards these levels.
 */
public final class YLimits {

    private static final int LARGEST_DOCUMENT = 1 << 30;
    private static final YLimits DEFAULTS = new YLimits(16 << 20, 0, 60_000, 100, HeapBudget.defaultEditorsLimit());

    private final int documentBytes;

    /* 0 if it follows from the size of documents */
    private final int messageBytes;

    private final int awarenessBytes;
    private final int documentsPerSocket;
    private final long heapBytes;

    private YLimits(int documentBytes, int messageBytes, int awarenessBytes, int documentsPerSocket, long heapBytes) {
        this.documentBytes = documentBytes;
        this.messageBytes = messageBytes;
        this.awarenessBytes = awarenessBytes;
        this.documentsPerSocket = documentsPerSocket;
        this.heapBytes = heapBytes;
    }

    /** {@return documents of 16 MiB and a quarter of the heap, 60,000 bytes of awareness, and 100 documents on a socket} */
    public static YLimits defaults() {
        return DEFAULTS;
    }

    /** Returns the limits of a {@link YEndpoint} with a given size of messages. */
    static YLimits ofMessages(int bytes) {
        int document = (int) Math.min(16L * bytes, LARGEST_DOCUMENT);
        return new YLimits(document, bytes, DEFAULTS.awarenessBytes, DEFAULTS.documentsPerSocket, DEFAULTS.heapBytes);
    }

    /**
     * Sets up to which encoded size editors can fill a document. A message may be an eighth larger, so that a whole document fits.
     *
     * @param bytes at most 1 GiB; more than 48 MiB need a codec with a higher limit for messages
     */
    public YLimits withDocumentBytes(int bytes) {
        if (bytes > LARGEST_DOCUMENT) {
            throw new IllegalArgumentException("a document has at most 1 GiB, not " + bytes + " bytes");
        }
        return new YLimits(positive(bytes), 0, awarenessBytes, documentsPerSocket, heapBytes);
    }

    /**
     * Sets how much heap a document may take together with the update that is being applied to it. Editors can fill half of that. The updates
     * that are being applied to all documents at one moment share the same amount.
     *
     * <p>The length of an update says little about its heap, since two bytes can stand for a map. So the server computes an upper bound for the
     * heap of each update before it decodes it, and refuses the update whole if that does not fit together with the document.
     *
     * <p>The stored size of a document says even less. So the server decodes one stored document at a time, and measures it. If it does not fit
     * into the {@code memory} of the spaces beside the open documents, it is dropped from the heap again. Its editors wait for room, and
     * reconnect after the {@code patience} of the spaces. Open documents go on. Smaller ones that still fit are opened, after the documents
     * before them have been decoded.
     *
     * <p>These cases are outside these bounds:
     *
     * <ul>
     *   <li>Edits of Java code and imports are not limited, and each process counts the edits of the others only when it next measures the
     *       document.
     *   <li>A stored document is decoded whatever its size, so give all processes the same heap and limits.
     *   <li>A writer who keeps many large documents open can use up the memory of the spaces, so that further documents have to wait. On a
     *       replica, nothing limits the sum of the documents.
     *   <li>The description of a change for listeners takes up to a sixteenth of the heap in addition, for each document that is changing at
     *       that moment. For a larger one, {@code YChange.types()} throws a {@code LimitExceededException}; the change is stored and passed on
     *       all the same.
     * </ul>
     *
     * <p>Only updates that take more than 128 KiB count towards the amount that all documents share. If that is used up, the browser is
     * asked again after some seconds. Copies of more than 128 KiB for running calls of {@code onChanged} may take half of this size, or be
     * one copy of any size; further calls with such copies wait.
     */
    public YLimits withHeapBytes(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("a limit must be 1 or more, not " + bytes);
        }
        return new YLimits(documentBytes, messageBytes, awarenessBytes, documentsPerSocket, bytes);
    }

    /** Sets how much awareness one connection may keep in a document. A state beyond that is ignored. */
    public YLimits withAwarenessBytes(int bytes) {
        return new YLimits(documentBytes, messageBytes, positive(bytes), documentsPerSocket, heapBytes);
    }

    /** Sets how many documents a Hocuspocus provider may open on one socket. Further ones are refused, which is logged once. */
    public YLimits withDocumentsPerSocket(int count) {
        return new YLimits(documentBytes, messageBytes, awarenessBytes, positive(count), heapBytes);
    }

    private static int positive(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("a limit must be 1 or more, not " + limit);
        }
        return limit;
    }

    /** {@return the size up to which editors can fill a document} */
    public int documentBytes() {
        return documentBytes;
    }

    /** {@return how much heap a document may take together with an update} */
    public long heapBytes() {
        return heapBytes;
    }

    /** Returns whether a document is so large that editors can add nothing to it. */
    @InternalApi
    public boolean isExceededBy(YDocument document) {
        byte[] encoded = document.encode();
        return encoded.length >= documentBytes || UpdateSize.ofDocument(document, encoded) > fillableHeapBytes();
    }

    long fillableHeapBytes() {
        return heapBytes / 2;
    }

    /** {@return how much awareness one connection may keep in a document} */
    public int awarenessBytes() {
        return awarenessBytes;
    }

    /** {@return how many documents may be open on one socket} */
    public int documentsPerSocket() {
        return documentsPerSocket;
    }

    /* Awareness beyond its limit is ignored, so it has to arrive even where documents are small. */
    int messageBytes() {
        return messageBytes != 0 ? messageBytes : Math.max(1 << 20, documentBytes + documentBytes / 8);
    }

    /* The size of a state vector, or of the deletes in an answer. Readers send them too, and decoding takes many times their size. */
    int metadataBytes() {
        return Math.max(1 << 20, documentBytes / 8);
    }

    @Override
    public String toString() {
        return "YLimits[documentBytes=" + documentBytes + ", awarenessBytes=" + awarenessBytes + ", documentsPerSocket="
                + documentsPerSocket + ", heapBytes=" + heapBytes + "]";
    }
}
