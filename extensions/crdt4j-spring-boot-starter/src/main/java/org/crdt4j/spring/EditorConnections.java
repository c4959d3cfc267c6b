// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.yjs.endpoint.YEditor;

/** A bean that hears which editors open and leave documents at this process. Its methods may block. Needs {@code crdt-yjs}. */
public interface EditorConnections {

    /** Takes an editor that has been granted a document. That editor waits meanwhile. */
    default void connected(YEditor editor) {}

    /** Takes an editor that has left or was closed. */
    default void disconnected(YEditor editor) {}
}
