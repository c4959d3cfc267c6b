// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.concurrent.CompletableFuture
import kotlin.time.Duration
import kotlin.time.Duration.Companion.days
import kotlin.time.toJavaDuration
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.future.await
import kotlinx.coroutines.withContext
import org.crdt4j.replica.ReadToken
import org.crdt4j.replica.ReplicaExchange
import org.crdt4j.spaces.Space
import org.crdt4j.spaces.Spaces

/**
 * Returns a space after it has been read from the store on [Dispatchers.IO]. It stays in memory while one of its flows is collected.
 * Otherwise it is unloaded after some time, and its next use reads the store again.
 *
 * @throws org.crdt4j.spaces.store.StoreException if the store does not answer
 */
public suspend fun Spaces.load(name: String): Space =
    withContext(Dispatchers.IO) { space(name).also { it.names("", "", 1) } }

/**
 * Makes changes on [Dispatchers.IO], and returns their result when the store of this process has them; see [Space.confirm]. Cancellation
 * ends the wait, and does not undo changes that were made.
 *
 * @param changes changes objects of this space; this is no transaction
 * @throws org.crdt4j.spaces.LostChangesException if the changes are dropped
 */
public suspend fun <R> Space.edit(changes: Space.() -> R): R = confirmed({ confirm(it) }) { changes() }

/**
 * Like [edit], but returns when the server has stored the changes. It waits while the client is offline.
 *
 * @throws org.crdt4j.spaces.sync.SyncException if the changes are refused, or if the space is denied, deleted, reset or closed first
 */
public suspend fun <R> Space.editAndSync(changes: Space.() -> R): R = confirmed({ sync().confirm(it) }) { changes() }

/**
 * Returns when the device and the server both have all that either has of this space now. It waits while the client is offline.
 *
 * @throws org.crdt4j.spaces.sync.SyncException as [editAndSync] does
 */
public suspend fun Space.awaitSynced() {
    awaiting { sync().synced() }
}

/**
 * Sends the unsent changes of all spaces of this client, and returns when the server has stored them.
 *
 * @throws org.crdt4j.spaces.sync.SyncException when the time is up, or when all that is left is refused or denied
 */
public suspend fun Spaces.sendAll(timeout: Duration) {
    awaiting { sync().sendAll(timeout.finite()) }
}

/** Waits until this process has everything that a token of this space stands for, and returns whether it arrived in time. */
public suspend fun Space.await(token: ReadToken, timeout: Duration): Boolean =
    awaiting { awaitAsync(token, timeout.finite()) }

/** Waits until this replica has everything that a token stands for, and returns whether it arrived in time. */
public suspend fun ReplicaExchange.await(token: ReadToken, timeout: Duration): Boolean =
    awaiting { awaitAsync(token, timeout.finite()) }

private suspend fun <R> confirmed(confirm: (Runnable) -> CompletableFuture<*>, changes: () -> R): R {
    val result = ArrayList<R>(1)
    awaiting { confirm(Runnable { result.add(changes()) }) }
    return result.single()
}

/* The call that returns the future may load a space. */
private suspend fun <T> awaiting(start: () -> CompletableFuture<T>): T = withContext(Dispatchers.IO) { start().await() }

/* Deadlines are counted in nanoseconds, which an infinite duration would overflow. */
private fun Duration.finite(): java.time.Duration = coerceIn(Duration.ZERO, 36_500.days).toJavaDuration()
