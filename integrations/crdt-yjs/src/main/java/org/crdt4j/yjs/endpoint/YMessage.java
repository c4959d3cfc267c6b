// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Objects;
import java.util.function.Consumer;

/** A stateless message of a Hocuspocus provider: text for the application, which is no part of the document. Thread-safe. */
public final class YMessage {

    private final String document;
    private final YGrant sender;
    private final String text;
    private final Consumer<String> replies;

    YMessage(String document, YGrant sender, String text, Consumer<String> replies) {
        this.document = document;
        this.sender = sender;
        this.text = text;
        this.replies = replies;
    }

    /** {@return the name of the document} */
    public String document() {
        return document;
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
        replies.accept(Objects.requireNonNull(answer, "answer"));
    }

    @Override
    public String toString() {
        return "YMessage[" + document + ", " + text.length() + " characters]";
    }
}
