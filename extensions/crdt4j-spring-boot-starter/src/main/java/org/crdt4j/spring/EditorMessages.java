// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.yjs.endpoint.YCustomMessage;
import org.crdt4j.yjs.endpoint.YMessage;

/** A bean that gets the messages which editors send to the application. The sender waits while a method runs. Needs {@code crdt-yjs}. */
public interface EditorMessages {

    /** Takes a stateless message of a Hocuspocus provider. */
    default void stateless(YMessage message) {}

    /** Takes a binary message of one of the application's own kinds. */
    default void custom(YCustomMessage message) {}
}
