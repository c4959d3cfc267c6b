// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

/** Why there is no room for an update, with the words for the page and for the log. */
enum Shortage {
    DOCUMENT_BYTES,
    HEAP_BYTES,

    /** The update would not fit into an empty document either. */
    EDIT_ABOVE_DOCUMENT_BYTES,
    EDIT_ABOVE_HEAP_BYTES,

    /** Other documents or updates have the memory. That may pass without a change of this document. */
    SHARED_MEMORY,

    /** The update repeats much of the document, as a local copy does. Its new part alone may fit, so the browser is asked for that. */
    REPEATED_CONTENT;

    /* Pages compare the reason with a fixed text, so this comes in addition to it. */
    private static final String DETAIL = "this edit is too large";

    /** Returns whether the browser is asked for its edits again even if the document does not change. */
    boolean mayPass() {
        return this == SHARED_MEMORY || this == REPEATED_CONTENT;
    }

    private boolean isLargeEdit() {
        return this == EDIT_ABOVE_DOCUMENT_BYTES || this == EDIT_ABOVE_HEAP_BYTES;
    }

    private String reason() {
        return this == SHARED_MEMORY ? "the server has no memory for this edit now" : "this document is full";
    }

    /** Returns the message for y-websocket. */
    byte[] denial() {
        return isLargeEdit() ? Messages.denied(reason(), DETAIL) : Messages.denied(reason());
    }

    /* Hocuspocus has a reason only for a refused token or a closed document, and a page would stop editing after either. */
    byte[] statelessMessage() {
        String code = this == SHARED_MEMORY ? "no-memory" : "full";
        String detail = isLargeEdit() ? ",\"detail\":\"" + DETAIL + "\"" : "";
        return Messages.stateless("{\"crdt4j\":\"" + code + "\",\"reason\":\"" + reason() + "\"" + detail + "}");
    }

    /** Returns what the log says after the name of the document. */
    String describe(YLimits limits, int updateBytes) {
        String refusal = (isLargeEdit() ? "has got an edit that is too large" : "is full")
                + ": edits are refused, because an update of " + updateBytes + " bytes does not fit into ";
        return switch (this) {
            case DOCUMENT_BYTES, EDIT_ABOVE_DOCUMENT_BYTES ->
                refusal + "the documentBytes of YLimits (--max-document), which are " + limits.documentBytes();
            case HEAP_BYTES, EDIT_ABOVE_HEAP_BYTES ->
                refusal + "the heapBytes of YLimits (--max-document-heap), which are " + limits.heapBytes();
            case SHARED_MEMORY -> "takes no edits now, because the server lacks memory";
            case REPEATED_CONTENT -> "has no room for an update now";
        };
    }
}
