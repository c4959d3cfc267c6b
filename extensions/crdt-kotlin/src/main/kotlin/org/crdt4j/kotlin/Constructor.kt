// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.lang.reflect.InvocationTargetException
import java.lang.reflect.Proxy
import java.util.BitSet
import org.crdt4j.annotation.InternalApi
import org.crdt4j.internal.InlineClasses
import org.crdt4j.internal.RecordPart
import org.crdt4j.internal.RecordType

/** Calls the constructor of a data class or a record. Thread-safe. */
@InternalApi
internal class Constructor<T : Any>(private val type: Class<T>) {
    private class Used : RuntimeException("the collection has not been read", null, false, false)

    private val description = RecordType.of(type)
    private val collections = setOf(List::class.java, Set::class.java, Map::class.java)

    /** Returns a copy of a record with another value of one property, and throws what the constructor throws. */
    fun copy(record: T, property: String, value: Any): T = try {
        type.cast(description.construct(description.parts().map { if (it.name() == property) value else it.valueIn(record) }.toTypedArray()))
    } catch (thrown: InvocationTargetException) {
        throw thrown.cause as? RuntimeException ?: IllegalStateException(thrown.cause)
    }

    /**
     * Returns a record with placeholders for its collections. If that succeeds, the constructor accepts the other values whatever those
     * collections hold. Returns null if it refuses these values, or if it uses a placeholder, even if it catches the exception of that.
     *
     * @param valueAt returns the value at a position, or its second argument for the default of the parameter
     */
    fun withoutCollections(valueAt: (Int, Any) -> Any?): T? {
        var isUsed = false
        val defaults = BitSet()
        val values = description.parts().mapIndexed { position, part ->
            val value = if (part.hasPlaceholder()) placeholder(part) { isUsed = true } else valueAt(position, defaults)
            defaults[position] = value === defaults
            value.takeUnless { it === defaults }
        }
        return try {
            type.cast(description.construct(values, defaults)).takeUnless { isUsed }
        } catch (refused: InvocationTargetException) {
            null
        }
    }

    /** Returns whether [withoutCollections] gives a property a placeholder. */
    fun hasPlaceholder(property: String) = description.parts().any { it.name() == property && it.hasPlaceholder() }

    /* A placeholder would not notice a check for null. No proxy can be a PersistentList, whose add has another result than that of a List. */
    private fun RecordPart.hasPlaceholder() =
        type() in collections && !isNullable && parameterType().isInterface && ".Persistent" !in parameterType().name

    private fun placeholder(part: RecordPart, onUse: () -> Unit): Any =
        Proxy.newProxyInstance(type.classLoader, arrayOf(part.parameterType(), InlineClasses.Placeholder::class.java)) { _, _, _ ->
            onUse()
            throw Used()
        }
}
