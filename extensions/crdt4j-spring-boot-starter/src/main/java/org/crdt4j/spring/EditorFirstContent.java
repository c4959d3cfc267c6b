// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.yjs.YDocument;

/** The bean that gives new documents of editors their content. It needs spaces, and {@code crdt-yjs}. */
@FunctionalInterface
public interface EditorFirstContent {

    /**
     * Writes the content of a document that is new or was deleted, see {@link org.crdt4j.yjs.endpoint.YEditors.Builder#firstContent}. It may block.
     *
     * @param draft an empty document; leave it so to start without content
     */
    void write(String name, YDocument draft);
}
