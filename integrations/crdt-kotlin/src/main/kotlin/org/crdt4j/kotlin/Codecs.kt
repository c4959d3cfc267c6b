// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import kotlin.reflect.KClass
import org.crdt4j.codec.ClassHistory
import org.crdt4j.codec.Codec

/**
 * Registers a data class, an object, a record or an enum, so that its instances can be values. A data class is stored exactly as the Java
 * record with the same components is, also if all its parameters have defaults. An object is stored as a record without components.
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
