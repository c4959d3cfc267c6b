// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import kotlin.reflect.KClass
import org.crdt4j.codec.ClassHistory
import org.crdt4j.codec.Codec

/**
 * Registers a data class, an object, a record or an enum, so that its instances can be values. A data class is stored exactly as the Java
 * record with the same components is, also if all its parameters have defaults. An object is stored as a record without components.
 *
 * Java reads the less common types of properties as follows, also in a document. A duration with `@MergeAs(Kind.COUNTER)` is a `long`;
 * divide it by two to get nanoseconds. An unsigned number is the signed one with the same bits. An `IntRange`, a `LongRange` or a
 * `CharRange` is a `List` of its first and its last value. A `Pair` or a `Triple` is a record, but in a list or a set it is a `Map` of its
 * properties. The immutable collections of kotlinx are a `List`, a `Set` or a `Map`.
 *
 * An unsigned counter has its value as the count, so Java reads a `UInt` above `Int.MAX_VALUE` only as a `long`. The name of a key or an
 * id does not say how many bits it has, so an unsigned one cannot change its size. In a Java record or a class with `@JvmRecord`, a data
 * class is a register unless it has `@MergeAs(Kind.DOCUMENT)`.
 *
 * A class that is registered is stored in its registered form. Java's `register(T::class.java, id)` stores a data class whose parameters
 * all have defaults as a plain class, which a record cannot read.
 *
 * The `init` block of a value class runs when it is read, and a value class that wraps null is refused. A stored null is refused where the
 * type is not nullable.
 *
 * @param id its number, at least `Codec.FIRST_ID`; the same at every replica, and never reused for another class
 * @param history the changes of a data class or a record since it was first stored
 * @throws IllegalArgumentException if the class is of another kind or does not match its history, or if the class or the number is already
 *   registered
 */
public fun Codec.Builder.register(type: KClass<*>, id: Int, history: ClassHistory? = null): Codec.Builder =
    registerAsRecord(type.java, id, history)

/** Registers the data class, object, record or enum [T]; see the function that takes a class. */
public inline fun <reified T : Any> Codec.Builder.register(id: Int, history: ClassHistory? = null): Codec.Builder =
    register(T::class, id, history)
