// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

/** The document of a handle from {@link ReplicatedYDocument#untilDeleted} has been deleted. Nothing has changed. */
public final class DeletedDocumentException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    DeletedDocumentException(String name) {
        super("the document '" + name + "' was deleted");
    }
}
