// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.yjs.endpoint.YChangedDocument;

/** A bean that gets the documents of editors that have changed and then been quiet. It needs spaces, and {@code crdt-yjs}. */
@FunctionalInterface
public interface EditorChanges {

    /**
     * Takes a document, see {@link org.crdt4j.yjs.endpoint.YEditors.Builder#onChanged}. It may block, and runs in no transaction unless it is
     * {@code @Transactional}. If it throws, the call is repeated for all these beans.
     */
    void changed(YChangedDocument document);
}
