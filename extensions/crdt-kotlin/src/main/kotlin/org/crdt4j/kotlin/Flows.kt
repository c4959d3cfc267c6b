// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.IdentityHashMap
import java.util.concurrent.atomic.AtomicBoolean
import kotlin.reflect.KClass
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.channelFlow
import kotlinx.coroutines.flow.conflate
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.flowOn
import kotlinx.coroutines.launch
import org.crdt4j.crdt.ValueChange
import org.crdt4j.replica.Handle
import org.crdt4j.replica.HandleInternals
import org.crdt4j.internal.LiveView
import org.crdt4j.replica.Replica
import org.crdt4j.replica.ReplicatedDocument
import org.crdt4j.replica.Subscription
import org.crdt4j.spaces.Space
import org.crdt4j.spaces.Spaces
import org.crdt4j.spaces.sync.Presence
import org.crdt4j.spaces.sync.SetAsideWork
import org.crdt4j.spaces.sync.SyncReport
import org.crdt4j.spaces.sync.SyncStatus

/**
 * Returns a flow of immutable snapshots of this object: the present one, and a new one whenever the value changes.
 *
 * Like all flows of this package, it subscribes and reads on [Dispatchers.IO], and unsubscribes when its collector is cancelled. It completes
 * when its spaces or its replica are closed. A slow collector gets the latest value, and never delays a writer.
 *
 * A space stays in memory while a flow of one of its objects is collected. A flow that starts after the spaces were closed completes
 * too.
 *
 * @param onUnreadable gets the reason why a value cannot be read, in the place of that value. The flow goes on with the next change,
 *   unless this function throws
 */
public fun <V : Any> Handle<V, *>.snapshots(onUnreadable: (Exception) -> Unit): Flow<V> =
    reading({ HandleInternals.onClose(this, it) }, { changed -> onChange { changed() } }, onUnreadable) { HandleInternals.current(this) }
        .distinctUntilChanged(::haveSameContent)

/**
 * Returns a flow of the document as a data class or a record, with null while it does not [exist][ReplicatedDocument.exists]. The flow
 * fails with an [IllegalArgumentException] if the class cannot be used as a document, since no later change can help then.
 *
 * @param onUnreadable gets the reason why a value cannot be read, as when two valid changes merge to values that an `init` block refuses.
 *   The flow goes on with the next change, unless this function throws
 */
public fun <T : Any> ReplicatedDocument.watch(type: KClass<T>, onUnreadable: (Exception) -> Unit): Flow<T?> =
    reading({ HandleInternals.onClose(this, it) }, { changed -> onChange { changed() } }, { if (it is IllegalArgumentException) throw it else onUnreadable(it) }) {
        find(type)
    }.distinctUntilChanged(::haveSameContent)

/** Returns a flow of the document as a [T]; see the function that takes a class. */
public inline fun <reified T : Any> ReplicatedDocument.watch(noinline onUnreadable: (Exception) -> Unit): Flow<T?> =
    watch(T::class, onUnreadable)

/**
 * Returns a flow of the results of a query on several objects: the present result, and another after changes of the objects with a prefix.
 * Successive results may be equal. The query sees all objects in one state, so never a part of a transaction. Writers wait while it runs.
 *
 * Only a change of stored data runs the query. So it goes on showing a sender of `LatestValues` that has become silent, even after an
 * `upkeep()`, until its value is dropped. To hear of the silence, use `onChange` of that class.
 *
 * @param prefix the start of the names of all objects that the query reads
 * @param onUnreadable gets what the query throws. The query runs again after the next change, unless this function throws
 * @param query only reads, and only this space. If it returns a live view, the flow emits a snapshot of it; for a part of the result, call `snapshot()`
 */
public fun <T> Space.watch(prefix: String = "", onUnreadable: (Exception) -> Unit, query: Space.() -> T): Flow<T> =
    reading(::onClose, { changed -> onChange(prefix) { changed() } }, onUnreadable) { readTogether { listOf(snapshotOf(query())) }.single() }

/** Returns a flow of the results of a query on several objects of a replica, like the function for a space. */
public fun <T> Replica.watch(prefix: String = "", onUnreadable: (Exception) -> Unit, query: Replica.() -> T): Flow<T> =
    reading(parts()::onClose, { changed -> onChange(prefix) { changed() } }, onUnreadable) { parts().readTogether { listOf(snapshotOf(query())) }.single() }

/** Returns a flow of how this space of a client stands to the server. It may skip short-lived statuses. */
public fun Space.statuses(): Flow<SyncStatus> = latest<SyncStatus>(::onClose) { listener -> sync().onStatus { listener(it) } }

/**
 * Like [statuses], with the kind of the reason, whether the space has ever been synchronised, and how much work is set aside.
 * A report does not count an edit whose block has not run yet.
 */
public fun Space.reports(): Flow<SyncReport> = latest<SyncReport>(::onClose) { listener -> sync().onReport { listener(it) } }

/**
 * Returns a flow of one report for all spaces of this client. It may skip short-lived reports.
 * A report does not count an edit whose block has not run yet.
 */
public fun Spaces.reports(): Flow<SyncReport> = latest<SyncReport>(::onClose) { listener -> sync().onReport { listener(it) } }

/**
 * Returns a flow of the sorted names of the spaces that the server lists for the user of this client; see [Spaces.mySpaces]. It emits
 * nothing until the device has got its first list, which it keeps for later starts.
 */
public fun Spaces.watchMySpaces(): Flow<Set<String>> = latest<Set<String>>(::onClose) { listener -> mySpaces().onChange { listener(it) } }

/** Returns a flow of the work that was set aside in any space of this client, oldest first. Successive lists may have the same work. */
public fun Spaces.watchSetAside(): Flow<List<SetAsideWork>> =
    reading(::onClose, { changed -> sync().onReport { changed() } }, logging("the work that was set aside cannot be read")) {
        if (sync().report().setAside() == 0) emptyList() else sync().setAside()
    }.distinctUntilChanged { one, other -> one.isEmpty() && other.isEmpty() }

/**
 * Returns a flow of the other clients in this space. They see this client for as long as a flow of this function is collected.
 *
 * @param state what the others see of this client, such as the row of its cursor; see [Presence.set]. Without it, they see what another
 *   flow has set, or an empty map
 */
public fun Space.watchPresence(state: StateFlow<Map<String, String>>? = null): Flow<List<Presence.Peer>> =
    channelFlow {
        SharedPresence(this@watchPresence, state?.value).use { shared ->
            val setting = launch { state?.collect(shared::set) }
            latest<List<Presence.Peer>>(::onClose) { listener -> shared.presence.onChange { listener(it) } }.collect(::send)
            setting.cancel()
        }
    }.flowOn(Dispatchers.IO).conflate()

/* The equals of an application may compare only an id. */
private fun haveSameContent(one: Any?, other: Any?): Boolean = ValueChange.between(listOf(one), listOf(other)) == null

@Suppress("UNCHECKED_CAST") // a view and its snapshot have the same public type
private fun <T> snapshotOf(result: T): T = if (result is LiveView) result.snapshot() as T else result

/* The first read follows the subscription, so no change is missed. Changes during a read lead to one further read. */
private fun <T> reading(
    onClose: (Runnable) -> Subscription,
    subscribe: (changed: () -> Unit) -> Subscription,
    onUnreadable: (Exception) -> Unit,
    read: () -> T,
): Flow<T> =
    flow {
        listen<Unit>(onClose, { listener -> subscribe { listener(Unit) }.also { listener(Unit) } }) { _, isClosed ->
            val value = try {
                read()
            } catch (unreadable: Exception) {
                if (!isClosed.get()) onUnreadable(unreadable)
                return@listen
            }
            emit(value)
        }
    }.flowOn(Dispatchers.IO).conflate()

private fun <T> latest(onClose: (Runnable) -> Subscription, subscribe: (listener: (T) -> Unit) -> Subscription): Flow<T> =
    flow { listen(onClose, subscribe) { value, _ -> emit(value) } }.flowOn(Dispatchers.IO).conflate().distinctUntilChanged()

/* Passes on the latest value of a listener until the source is closed. The closing is announced before the source refuses calls. */
private suspend fun <T> listen(
    onClose: (Runnable) -> Subscription,
    subscribe: (listener: (T) -> Unit) -> Subscription,
    take: suspend (value: T, isClosed: AtomicBoolean) -> Unit,
) {
    val values = Channel<T>(Channel.CONFLATED)
    val isClosed = AtomicBoolean()
    val closing = Runnable {
        isClosed.set(true)
        values.close()
    }
    onClose(closing).use {
        val subscription = try {
            subscribe { values.trySend(it) }
        } catch (refusal: IllegalStateException) {
            if (isClosed.get()) return else throw refusal
        }
        subscription.use {
            for (value in values) {
                take(value, isClosed)
            }
        }
    }
}

/** One use of a client's presence in a space. The presence stays until its last use has ended, so a new screen can overlap the old one. */
private class SharedPresence(space: Space, first: Map<String, String>?) : AutoCloseable {
    private class Uses(var count: Int = 0, var state: Map<String, String> = emptyMap())

    val presence: Presence
    private val uses: Uses

    init {
        synchronized(all) {
            presence = space.sync().showPresence(first.orEmpty())
            uses = all.getOrPut(presence, ::Uses)
            uses.count++
            set(first ?: uses.state)
        }
    }

    fun set(state: Map<String, String>) = synchronized(all) {
        presence.set(state)
        uses.state = state
    }

    override fun close() = synchronized(all) {
        if (--uses.count == 0) {
            all.remove(presence)
            presence.close()
        }
    }

    private companion object {
        val all = IdentityHashMap<Presence, Uses>()
    }
}
