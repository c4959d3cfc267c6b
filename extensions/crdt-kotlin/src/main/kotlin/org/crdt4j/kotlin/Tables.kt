// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import kotlin.reflect.KClass
import org.crdt4j.replica.AnyRecords
import org.crdt4j.replica.ReplicaObjects
import org.crdt4j.replica.ReplicatedRecord
import org.crdt4j.replica.ReplicatedTable

/**
 * Returns instances of a data class by ID. An ID can also be a value class, or a data class with one property.
 *
 * @throws IllegalArgumentException if a class cannot be used
 * @since 3.0.0
 */
public fun <I : Any, T : Any> ReplicaObjects.table(name: String, ids: KClass<I>, type: KClass<T>): ReplicatedTable<I, T> =
    AnyRecords.table(this, name, ids.java, type.java)

/**
 * Returns instances of [T] by ID; see the function that takes classes.
 *
 * @since 3.0.0
 */
public inline fun <reified I : Any, reified T : Any> ReplicaObjects.table(name: String): ReplicatedTable<I, T> =
    table(name, I::class, T::class)

/**
 * Returns one instance of a data class, whose properties merge one by one.
 *
 * @throws IllegalArgumentException if the class cannot be used
 * @since 3.0.0
 */
public fun <T : Any> ReplicaObjects.record(name: String, type: KClass<T>): ReplicatedRecord<T> = AnyRecords.record(this, name, type.java)

/**
 * Returns one instance of [T]; see the function that takes a class.
 *
 * @since 3.0.0
 */
public inline fun <reified T : Any> ReplicaObjects.record(name: String): ReplicatedRecord<T> = record(name, T::class)
