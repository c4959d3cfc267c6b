// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.error;

/**
 * Thrown if two replicas use the same replica ID, or if a replica has lost changes that it had already sent, as with a restored backup. The
 * message says what to do. The merge of two plain objects throws it if they have made different changes under one ID.
 *
 * <p><b>After a restore.</b> A replica numbers its changes. Suppose that it has sent the changes 1 to 10, and is reset to a backup that
 * ends at 7. If it does not notice that, its next change gets the number 8 again, while its peers still have the old change 8. The steps for
 * a restore in docs/operate/storage.md prevent this. Without them, data can be lost until the replicas compare their data: the removal of
 * an element of the new change 8 can remove one of the old. If a message is lost, a peer can also mix both changes of an object above 1 MiB.
 *
 * <p><b>The repair.</b> The restored replica normally moves its new changes to a new ID, so that the old and the new ones are kept, and the
 * meter {@code divergences} rises. Its undo steps are dropped. Get all versions, read tokens, cursors and IDs again that you took since the
 * restore. Check bounded counters too, since an old and a new change may have spent the same rights. The replicas neither notice nor repair
 * a restore if the replica was started more than 64 times since the backup, or if the backup includes the memory of the process.
 *
 * <p><b>The refusal.</b> The replicas cannot repair the restore, and refuse each other with this exception, if the restored replica has since:
 *
 * <ul>
 *   <li>sent a new change to a peer that lacks the old ones, or has made a change, taken a snapshot and restarted;
 *   <li>changed a movable list, a rich text, an operation-based object, or a counter in a map or document with more than 16,384 entries;
 *   <li>changed more than 100,000 objects, or dropped a deleted object because its retention had ended.
 * </ul>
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
