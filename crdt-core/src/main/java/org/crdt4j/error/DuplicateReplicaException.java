// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.error;

/**
 * Thrown if two replicas use the same replica ID, or if a replica has lost changes that it had already sent, as with a restored backup. The
 * message says what to do. The merge of two plain objects throws it if they have made different changes under one ID.
 *
 * <p><b>After a restore.</b> A replica numbers its changes. Suppose that it has sent the changes 1 to 10, and is reset to a backup that
 * ends at 7. If it does not notice that, its next change gets the number 8 again, while its peers still have the old change 8. The steps for
 * a restore in docs/operate/storage.md prevent this. Without them, data can be lost until the replicas compare their data. If the old change
 * added tea and the new one adds milk, a peer takes the removal of the milk for that of the tea. If a message is lost, a peer can also end
 * with parts of both changes in an object above 1 MiB.
 *
 * <p><b>The repair.</b> The restored replica normally moves its new changes to a new ID, so that the old and the new ones are kept, and the
 * meter {@code divergences} rises. Its undo steps are dropped. Get all versions, read tokens, cursors and IDs again that you took since the
 * restore. Check bounded counters too, since an old and a new change may have spent the same rights. The replicas neither notice nor repair
 * a restore if the replica was started more than 64 times since the backup, or if the backup includes the memory of the process.
 *
 * <p><b>The refusal.</b> If the replicas cannot repair the restore, they refuse each other, and a node logs that. You then choose which ones
 * to keep, as the same page describes. That happens if the restored replica has done one of these things since the restore:
 *
 * <ul>
 *   <li>It has sent a new change to a peer that lacks the old ones.
 *   <li>It has made a change, written a snapshot of its storage, and restarted.
 *   <li>It has changed a movable list, a rich text or an operation-based object, or a counter in a map or document of over 16,384 entries.
 *   <li>It has changed more than 100,000 objects, or dropped a deleted object because its retention had ended.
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
