// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.error;

/**
 * Thrown if two replicas use the same identity, or if a replica has lost events that it had already sent, as with a restored backup. The
 * message says what to do. The merge of two plain objects throws it if they have made different changes under one identity.
 *
 * <p>A replica whose storage was restored unnoticed gives its new writes the numbers of the lost writes, which only its peers still have.
 * It normally repairs that by moving the new writes to a new identity. It cannot move them, and refuses all peers, if it has dropped a
 * deleted object since the restore, or has changed a movable list, a rich text, an operation-based object, or a counter inside a very
 * large map or document.
 *
 * <p>The replicas that have the new writes and those that have the lost writes refuse each other in three further cases: the restored
 * replica has sent its new writes to a peer that lacks the lost ones, it has changed very many objects, or it has written, taken a
 * snapshot and restarted. docs/internals/sync-protocol.md has the sizes, and docs/operate/storage.md the remedy.
 *
 * <p>A repair raises the meter {@code divergences}. It drops the undo steps, and invalidates the versions, read tokens, cursors and IDs since
 * the restore. Rights of a bounded counter may have been spent twice. Until the replicas have compared their data, the removal of a new
 * element can remove the lost one with the same number, and a peer can mix both writes of an object above 1 MiB if a message is lost. A
 * restore goes unnoticed if the replica was started more than 64 times since the backup, or if it includes the memory of the process.
 */
public final class DuplicateReplicaException extends CrdtException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message what was refused and what to do about it
     */
    public DuplicateReplicaException(String message) {
        super(message);
    }
}
