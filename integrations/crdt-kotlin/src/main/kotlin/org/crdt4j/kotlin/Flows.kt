// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import kotlin.reflect.KClass
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.conflate
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.flowOn
import org.crdt4j.crdt.ValueChange
import org.crdt4j.replica.Handle
import org.crdt4j.replica.LiveView
import org.crdt4j.replica.Replica
import org.crdt4j.replica.ReplicatedDocument
import org.crdt4j.replica.Subscription
import org.crdt4j.spaces.Space
import org.crdt4j.spaces.Spaces
import org.crdt4j.spaces.sync.SyncReport
import org.crdt4j.spaces.sync.SyncStatus

/**
 * Returns a flow of immutable snapshots of this object: the present one, and a new one whenever the value changes.
 *
 * Like all flows of this package, it subscribes and reads on [Dispatchers.IO], and unsubscribes when its collector is cancelled. It does not
 * complete. A slow collector gets the latest value, and never delays a writer.
 */
public fun <V : Any> Handle<V, *>.snapshots(): Flow<V> =
    reading({ changed -> onChange { changed() } }) { current() }.distinctUntilChanged(::haveSameContent)

/** Returns a flow of the document as a data class or a record, with null while it does not [exist][ReplicatedDocument.exists]. */
public fun <T : Any> ReplicatedDocument.watch(type: KClass<T>): Flow<T?> =
    reading({ changed -> onChange { changed() } }) { find(type) }.distinctUntilChanged(::haveSameContent)

/** Returns a flow of the document as a [T], with null while it does not [exist][ReplicatedDocument.exists]. */
public inline fun <reified T : Any> ReplicatedDocument.watch(): Flow<T?> = watch(T::class)

/**
 * Returns a flow of the results of a query on several objects: the present result, and another after changes of the objects with a prefix.
 * Successive results may be equal. The query sees all objects in one state, so never a part of a transaction. Writers wait while it runs.
 *
 * @param prefix the start of the names of all objects that the query reads
 * @param query only reads, and only this space. If it returns a live view, the flow emits a snapshot of it; for a part of the result, call `snapshot()`
 */
public fun <T> Space.watch(prefix: String = "", query: Space.() -> T): Flow<T> =
    reading({ changed -> onChange(prefix) { changed() } }) { readTogether { listOf(snapshotOf(query())) }.single() }

/** Returns a flow of the results of a query on several objects of a replica, like the function for a space. */
public fun <T> Replica.watch(prefix: String = "", query: Replica.() -> T): Flow<T> =
    reading({ changed -> onChange(prefix) { changed() } }) { readTogether { listOf(snapshotOf(query())) }.single() }

/** Returns a flow of how this space of a client stands to the server. It may skip short-lived statuses. */
public fun Space.statuses(): Flow<SyncStatus> = latest<SyncStatus> { listener -> sync().onStatus { listener(it) } }

/** Like [statuses], with the kind of the reason, whether the space has ever been synchronised, and how much work is set aside. */
public fun Space.reports(): Flow<SyncReport> = latest<SyncReport> { listener -> sync().onReport { listener(it) } }

/** Returns a flow of one report for all spaces of this client. It may skip short-lived reports. */
public fun Spaces.reports(): Flow<SyncReport> = latest<SyncReport> { listener -> sync().onReport { listener(it) } }

/* The equals of an application may compare only an id. */
private fun haveSameContent(one: Any?, other: Any?): Boolean = ValueChange.between(listOf(one), listOf(other)) == null

@Suppress("UNCHECKED_CAST") // a view and its snapshot have the same public type
private fun <T> snapshotOf(result: T): T = if (result is LiveView) result.snapshot() as T else result

/* The first read follows the subscription, so no change is missed. Changes during a read lead to one further read. */
private fun <T> reading(subscribe: (changed: () -> Unit) -> Subscription, read: () -> T): Flow<T> =
    flow {
        val changes = Channel<Unit>(Channel.CONFLATED)
        subscribe { changes.trySend(Unit) }.use {
            while (true) {
                emit(read())
                changes.receive()
            }
        }
    }.flowOn(Dispatchers.IO).conflate()

private fun <T> latest(subscribe: (listener: (T) -> Unit) -> Subscription): Flow<T> =
    flow {
        val values = Channel<T>(Channel.CONFLATED)
        subscribe { values.trySend(it) }.use {
            for (value in values) {
                emit(value)
            }
        }
    }.flowOn(Dispatchers.IO).conflate().distinctUntilChanged()
