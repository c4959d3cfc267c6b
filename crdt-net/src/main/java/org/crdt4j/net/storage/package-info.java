// SPDX-License-Identifier: Apache-2.0
/**
 * The durable storage of a replica: checksummed files in a directory.
 *
 * <p>Pass {@link org.crdt4j.net.storage.DurableStorage} to the builder of a replica, and an update returns when it is on the disk. The directory holds the
 * identity of the replica as well, so it belongs to one process at a time. {@link org.crdt4j.net.storage.StorageReport} says what was found when it was opened.
 */
@NullMarked
package org.crdt4j.net.storage;

import org.jspecify.annotations.NullMarked;
