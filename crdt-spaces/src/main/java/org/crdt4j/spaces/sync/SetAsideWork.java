// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.time.Instant;
import java.util.Set;
import org.crdt4j.replica.ReplicaObjects;

/**
 * Changes of the user that the server has not stored, and that are not sent with the others of their space: it was revoked, deleted or reset, a
 * rule has refused them, or the server cannot take them yet. They stay in the store of the device, also after a restart, until they are sent or
 * {@linkplain #discard discarded}.
 *
 * <p>Work with the reason {@link SyncReason.Kind#NO_ACCESS} returns to its space and is sent as soon as the user may write again. Work with a
 * value that is too large or whose class the server does not know, and work that builds on refused initial content, is <i>held back</i>. It
 * stays in its space and is sent as soon as the server takes it; a later change that builds on it puts new work in its place. Other work is
 * never sent; read it, and repeat the changes that the user still wants. Applications do not implement this interface. Thread-safe.
 */
public interface SetAsideWork {

    /** {@return the name of the space} */
    String space();

    /** {@return why the changes were set aside} */
    SyncReason reason();

    /** {@return when they were set aside} */
    Instant time();

    /** {@return the sorted names of the objects that were changed} This includes objects from which the user has only removed something. */
    Set<String> objects();

    /**
     * Returns the objects with only what these changes have written: the entries that were put, the fields that were set, the text that was
     * typed, the amounts that were counted. What the server already had is absent. An edited item of a list that merges by id has its id and the
     * changed fields; the other components of its record have their defaults. A warning is logged if some changes cannot be shown.
     *
     * @return a copy in memory, for reading
     * @throws IllegalStateException if the work has been discarded, sent or replaced, or has returned to its space
     */
    ReplicaObjects read();

    /**
     * Deletes the changes from the device. It does nothing if they are gone. Changes that are held back leave their space once the device is
     * online, unless the server has taken them by then.
     */
    void discard();
}
