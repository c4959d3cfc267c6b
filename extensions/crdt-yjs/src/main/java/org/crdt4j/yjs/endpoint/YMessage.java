// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Objects;

/** A stateless message of a Hocuspocus provider: text for the application, which is no part of the document. Thread-safe. */
public final class YMessage {

    private final YEditor editor;
    private final YGrant sender;
    private final String text;

    YMessage(YEditor editor, String text) {
        this.editor = editor;
        this.sender = editor.grant();
        this.text = text;
    }

    /** {@return the name of the document} */
    public String document() {
        return editor.document();
    }

    /** {@return the page that has sent the message} */
    public YEditor editor() {
        return editor;
    }

    /** {@return the user and the rights of the sender; readers can send messages too} */
    public YGrant sender() {
        return sender;
    }

    /** {@return what the page gave to {@code sendStateless}} */
    public String text() {
        return text;
    }

    /** Sends a message to the sender alone, unless it has closed the document. */
    public void reply(String answer) {
        editor.sendStateless(Objects.requireNonNull(answer, "answer"));
    }

    @Override
    public String toString() {
        return "YMessage[" + document() + ", " + text.length() + " characters]";
    }
}
