// SPDX-License-Identifier: Apache-2.0
/**
 * The durable storage of a replica: checksummed files in a directory.
 *
 * <p>Pass {@link org.crdt4j.net.storage.DurableStorage} to the builder of a replica, and an update returns when it is on the disk. The directory holds the
 * ID of the replica as well, so it belongs to one process at a time. {@link org.crdt4j.net.storage.StorageReport} says what was found when it was opened.
 *
 * <p>The directory has these files:
 *
 * <ul>
 *   <li>{@code lock} names the process that uses the directory. On POSIX systems, reading the file from that process releases the lock; the entry keeps the
 *       directory in use even then.
 *   <li>{@code state} says whether the storage was closed and where the journal ended, or with which durability it is open. Its own inode, its birth time and
 *       the boot identifier reveal an earlier state. It is synced before the first record.
 *   <li>{@code snapshot-N} is the whole replica at the start of generation N: a marker, the length, a CRC-32C and the bytes. From 2 GiB on it has another marker.
 *   <li>{@code journal-N} has its original location, then the records, each with its length, a CRC-32C and the position that was synced before it, then zeros as
 *       free space. Closing appends a seal.
 * </ul>
 *
 * <p>A new generation starts when the journal exceeds both 1 MiB and twice the snapshot. Each update then adds about 32 KiB to {@code snapshot-unfinished}; objects
 * over 1 MiB are encoded without the replica's lock. The thread {@code crdt4j-storage}, which exists only while there is work, writes and syncs that file.
 * Meanwhile records go to the journals of both generations. At last the snapshot is renamed, and older files are deleted. If a value cannot be encoded, the journal
 * is kept instead, or the snapshot gets the bytes that were stored before.
 *
 * <p>Files are read as streams, so opening needs little more heap than the objects, and it deletes nothing before the replica has read everything. A thread that is
 * interrupted during a write completes its update and stays interrupted. Without a sync for each update, a deleted snapshot is noticed within 100 updates.
 */
@NullMarked
package org.crdt4j.net.storage;

import org.jspecify.annotations.NullMarked;
