// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.concurrent.CompletableFuture
import java.util.concurrent.CompletionException
import java.util.logging.Level
import java.util.logging.Logger
import kotlin.time.Duration
import kotlin.time.Duration.Companion.days
import kotlin.time.toJavaDuration
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.asExecutor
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
 * Flows and edits load a space themselves, so use [Spaces.space] for them. This function suspends unless the space is in memory, and
 * coroutines can then overtake each other or be cancelled before they have called their edit.
 *
 * @throws org.crdt4j.spaces.store.StoreException if the store does not answer
 */
public suspend fun Spaces.load(name: String): Space =
    space(name).also { if (!it.isInMemory) withContext(Dispatchers.IO) { it.names("", "", 1) } }

/**
 * Makes changes on a thread of the library, and returns their result when the store of this process has them; see [Space.confirm].
 *
 * The edits of a space are made one at a time, in the order of the calls of [edit], [editAndSync] and [submit]. Each call is carried out,
 * also if its coroutine is cancelled or the spaces are closed right after it. Cancellation only ends the wait; what the changes
 * throw afterwards is logged.
 *
 * @param changes changes objects of this space; this is no transaction. It must not wait for a later edit of this space
 * @throws org.crdt4j.spaces.LostChangesException if the changes are dropped
 * @throws IllegalStateException if the spaces are closed
 */
public suspend fun <R> Space.edit(changes: Space.() -> R): R = edited({ confirm(it) }, changes)

/**
 * Like [edit], but returns at once, so that a click handler can call it without a coroutine. A failure is logged.
 *
 * @param changes changes objects of this space, later and on another thread. So read the state of a screen before the call
 */
public fun Space.submit(changes: Space.() -> Unit): Unit = submit(loggingOfEdit(), changes)

/**
 * Like the other `submit`, with a receiver for what [edit] would throw.
 *
 * @param onFailure is called at most once, on any thread, and must not block
 */
public fun Space.submit(onFailure: (Throwable) -> Unit, changes: Space.() -> Unit) {
    enqueueOrFail(onFailure) {
        confirm { changes() }.whenComplete { _, failure -> failure?.let { onFailure(it.unwrapped()) } }
    }
}

/**
 * Like [edit], but returns when the server has stored the changes. It waits while the space is offline, and later edits do not
 * wait for it.
 *
 * @throws org.crdt4j.spaces.sync.SyncException if the changes are refused, or if the space is denied, deleted, reset or closed first
 */
public suspend fun <R> Space.editAndSync(changes: Space.() -> R): R = edited({ sync().confirm(it) }, changes)

/**
 * Returns when the device and the server both have all that either has of this space now, including the edits that were called before. It
 * waits while the client is offline.
 *
 * @throws org.crdt4j.spaces.sync.SyncException as [editAndSync] does
 */
public suspend fun Space.awaitSynced() {
    if (!isInEnqueuedEdit) {
        val turn = CompletableFuture<Unit>()
        enqueueOrFail({ turn.complete(Unit) }) { turn.complete(Unit) }
        turn.await()
    }
    awaiting { sync().synced() }
}

/**
 * Sends the unsent changes of all spaces of this client, including the edits that were called before, and returns when the server has
 * stored them.
 *
 * @param timeout how long to wait for the server
 * @throws org.crdt4j.spaces.sync.SyncException when the time is up, or when all that is left is refused or denied
 */
public suspend fun Spaces.sendAll(timeout: Duration) {
    whenEdited().await()
    awaiting { sync().sendAll(timeout.finite()) }
}

/** Waits until this process has everything that a token of this space stands for, and returns whether it arrived in time. */
public suspend fun Space.await(token: ReadToken, timeout: Duration): Boolean =
    awaiting { awaitAsync(token, timeout.finite()) }

/** Waits until this replica has everything that a token stands for, and returns whether it arrived in time. */
public suspend fun ReplicaExchange.await(token: ReadToken, timeout: Duration): Boolean =
    awaiting { awaitAsync(token, timeout.finite()) }

/* The edit is in the queue before the caller suspends. Inside another edit, as in a listener with runBlocking, it would wait for itself. */
private suspend fun <R> Space.edited(confirm: (Runnable) -> CompletableFuture<*>, changes: Space.() -> R): R {
    val outcome = CompletableFuture<R>()
    val fail: (Throwable) -> Unit = { if (!outcome.completeExceptionally(it)) loggingOfEdit()(it) }
    val start = {
        val result = ArrayList<R>(1)
        val confirmed = confirm(Runnable { result.add(changes()) })
        confirmed.whenCompleteAsync({ _, failure ->
            if (failure == null) outcome.complete(result.single()) else if (!confirmed.isCancelled) fail(failure.unwrapped())
        }, OFF_THE_QUEUE)
        outcome.whenComplete { _, _ -> confirmed.cancel(false) }
        Unit
    }
    if (isInEnqueuedEdit) start() else enqueueOrFail({ OFF_THE_QUEUE.execute { fail(it) } }, start)
    return outcome.await()
}

/* A caller without a dispatcher goes on in the thread that completes its future, and would delay later edits there. */
private val OFF_THE_QUEUE = Dispatchers.IO.asExecutor()

private fun Space.enqueueOrFail(onFailure: (Throwable) -> Unit, edit: () -> Unit) {
    runCatching { enqueue { runCatching(edit).onFailure(onFailure) } }.onFailure(onFailure)
}

private fun Space.loggingOfEdit() = logging("an edit of $this has failed")

private fun Throwable.unwrapped(): Throwable = cause?.takeIf { this is CompletionException } ?: this

/* The call that returns the future may load a space. */
private suspend fun <T> awaiting(start: () -> CompletableFuture<T>): T = withContext(Dispatchers.IO) { start().await() }

/* Deadlines are counted in nanoseconds, which an infinite duration would overflow. */
private fun Duration.finite(): java.time.Duration = coerceIn(Duration.ZERO, 36_500.days).toJavaDuration()

private val LOG = Logger.getLogger("org.crdt4j.kotlin")

/** Returns a receiver for the failures that no caller waits for. */
@JvmSynthetic
internal fun logging(message: String): (Throwable) -> Unit = { failure -> LOG.log(Level.WARNING, message, failure) }
