// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.annotation.InternalApi;

/** Is implemented by the live objects of an operation-based type that has work to do before any handle deletes one of them. */
@InternalApi
public interface DeletionHook {

    /**
     * Prepares the deletion of an object. The handle calls this on a new, empty object, and takes no lock for it.
     *
     * @param owner the replica, space or transaction that has made the handle
     */
    void beforeDeletion(ReplicaObjects owner, String name);
}
