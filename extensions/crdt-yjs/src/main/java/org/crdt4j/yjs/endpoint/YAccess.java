// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

/** The access rights of a user to a document. */
public enum YAccess {
    /** No access: the connection is closed. */
    NONE,
    /** Read the document, and see the other users who have it open. */
    READ,
    /** Read and edit the document. */
    WRITE
}
