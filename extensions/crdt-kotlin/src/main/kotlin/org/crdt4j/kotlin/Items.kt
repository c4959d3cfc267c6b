// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.function.Consumer
import kotlin.reflect.KClass
import kotlin.reflect.KProperty1
import org.crdt4j.document.Document
import org.crdt4j.document.DocumentInternals
import org.crdt4j.document.KotlinItems
import org.crdt4j.replica.ReplicatedDocument

/**
 * Returns the items of a list of this document that merges by id: `items(Plan::tasks, Task::id)`. This neither reads nor loads anything.
 *
 * @throws IllegalArgumentException unless the list has `@MergeById` with that id
 */
public fun <T : Any, I : Any, K : Any> ReplicatedDocument.items(
    type: KClass<T>,
    list: KProperty1<T, List<I>>,
    id: KProperty1<I, K>,
): Items<I, K> = ItemsOf(this, type, list, id)

/** Returns the items of a list of a document that is a [T]; see the function that takes a class. */
public inline fun <reified T : Any, I : Any, K : Any> ReplicatedDocument.items(
    list: KProperty1<T, List<I>>,
    id: KProperty1<I, K>,
): Items<I, K> = items(T::class, list, id)

/**
 * The items [I] of a list that merges by their ids [K]. Each change is an [update][ReplicatedDocument.update] of the document's class, so it
 * writes only the fields that differ, and the `init` block of that class checks it. Call it inside [edit] or [submit]. Thread-safe.
 */
public sealed interface Items<I : Any, K : Any> {
    /** Returns the item with an id, or null. */
    public fun find(id: K): I?

    /**
     * Adds an item at the end. A document that does not exist is created with its defaults.
     *
     * @throws IllegalArgumentException if the list already has an item with its id
     */
    public fun add(item: I)

    /**
     * Changes the item with an id. Returns false if there is none, as after another user has removed it.
     *
     * @throws IllegalArgumentException if the changed item has another id
     */
    public fun update(id: K, change: (I) -> I): Boolean

    /** Moves an item to the position before another one, or to the end for null. Returns false if either is missing. */
    public fun move(id: K, before: K?): Boolean

    /** Removes the item with an id, and returns false if there is none. The removal wins over concurrent changes of the item. */
    public fun remove(id: K): Boolean
}

private class ItemsOf<T : Any, I : Any, K : Any>(
    private val document: ReplicatedDocument,
    private val type: KClass<T>,
    private val list: KProperty1<T, List<I>>,
    private val idOf: KProperty1<I, K>,
) : Items<I, K> {
    private val copies = KotlinItems(type.java, list.name, idOf.name)

    override fun find(id: K): I? = document.find(type)?.let(list)?.find { idOf(it) == id }

    override fun add(item: I) = document.update(type) { it.with(list(it) + item) }

    override fun update(id: K, change: (I) -> I) = changing(id) { index ->
        val changed = change(this[index])
        require(idOf(changed) == id) { "the item $id of ${list.name} cannot get another id" }
        this[index] = changed
        true
    }

    override fun move(id: K, before: K?) = changing(id) { index ->
        val next = if (before == null) size else indexOfFirst { idOf(it) == before }
        if (next >= 0) add(if (next > index) next - 1 else next, removeAt(index))
        next >= 0
    }

    override fun remove(id: K) = changing(id) { index ->
        removeAt(index)
        true
    }

    /* An update alone would create a document that does not exist. */
    private fun changing(id: K, change: MutableList<I>.(index: Int) -> Boolean): Boolean {
        var isDone = false
        document.update(
            Consumer { content: Document ->
                val items = DocumentInternals.findAny(content, type.java).map(list).orElse(emptyList())
                val index = items.indexOfFirst { idOf(it) == id }
                if (index >= 0) {
                    DocumentInternals.updateAny(content, type.java) {
                        it.with(list(it).toMutableList().apply { isDone = change(index) })
                    }
                }
            },
        )
        return isDone
    }

    private fun T.with(items: List<I>): T = type.java.cast(copies.with(this, items))
}
