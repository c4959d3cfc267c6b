// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import kotlin.reflect.KClass
import org.crdt4j.document.Document
import org.crdt4j.document.DocumentInternals
import org.crdt4j.replica.HandleInternals
import org.crdt4j.replica.ReplicatedDocument

/**
 * Returns the document as a data class or a record, with the defaults for absent fields.
 *
 * Defaults apply to registers, and to nested data classes that are not nullable. `@OrElse` and the default of a
 * `ClassHistory` take precedence. A class with `@JvmRecord` is read as a Java record, so its nullable properties are
 * null while they are not stored, and a nested record that may be absent has to be an `Optional`.
 *
 * @throws IllegalArgumentException if the class cannot be used as a document
 * @throws IllegalStateException if a field is absent whose parameter is not nullable and has no default, or if the constructor refuses the
 *   values
 */
public fun <T : Any> ReplicatedDocument.read(type: KClass<T>): T = HandleInternals.readAny(this, type.java)

/** Returns the document as a [T]; see the function that takes a class. */
public inline fun <reified T : Any> ReplicatedDocument.read(): T = read(T::class)

/**
 * Like [read], but returns null if the document does not [exist][ReplicatedDocument.exists]. It also returns null if a property of a data
 * class needs a value and has no field, as after one replica has deleted the document while another changed it.
 */
public fun <T : Any> ReplicatedDocument.find(type: KClass<T>): T? = HandleInternals.findAny(this, type.java).orElse(null)

/** Returns the document as a [T], or null if it does not [exist][ReplicatedDocument.exists]. */
public inline fun <reified T : Any> ReplicatedDocument.find(): T? = find(T::class)

/**
 * Writes an instance of a data class to the document, field by field. This overwrites changes that arrived since it was read; [updateOrCreate]
 * does not.
 *
 * @throws IllegalArgumentException if the class cannot be used as a document, or if the codec does not know the class of a value; nothing
 *   is written
 */
public fun ReplicatedDocument.write(value: Any): Unit = HandleInternals.writeAny(this, value)

/**
 * Writes the changes that were made to an instance of a data class since it was read. Other changes that arrived in the meantime stay.
 *
 * @throws IllegalArgumentException as the other `write` does, and if the two have different classes
 */
public fun <T : Any> ReplicatedDocument.write(before: T, after: T): Unit = HandleInternals.writeAny(this, before, after)

/**
 * Reads the document as a data class or a record, and writes the changes of it as one event. If there is none, or it has been deleted, the
 * change gets the defaults.
 *
 * @param change returns the new instance for the current one, or assigns a `var` and returns the same; it may only read the replica
 * @since 3.0.0
 */
public fun <T : Any> ReplicatedDocument.updateOrCreate(type: KClass<T>, change: (T) -> T): Unit = HandleInternals.updateAny(this, type.java, change)

/**
 * Reads the document as a [T], and writes the changes of it as one event; see the function that takes a class.
 *
 * @since 3.0.0
 */
public inline fun <reified T : Any> ReplicatedDocument.updateOrCreate(noinline change: (T) -> T): Unit = updateOrCreate(T::class, change)

/**
 * Like [updateOrCreate], but changes nothing if [find] gives null. So it never creates an instance, or a part of one that has been deleted.
 *
 * @return whether there was an instance, so that [change] was called
 * @since 2.0.0
 */
public fun <T : Any> ReplicatedDocument.updateIfPresent(type: KClass<T>, change: (T) -> T): Boolean = HandleInternals.updateAnyIfPresent(this, type.java, change)

/**
 * Changes the document as a [T] if it has one; see the function that takes a class.
 *
 * @since 2.0.0
 */
public inline fun <reified T : Any> ReplicatedDocument.updateIfPresent(noinline change: (T) -> T): Boolean = updateIfPresent(T::class, change)

/** Returns a document that is a value of a map, or is not part of a replica, as a data class or a record. */
public fun <T : Any> Document.read(type: KClass<T>): T = DocumentInternals.readAny(this, type.java)

/** Returns the document as a [T]; see the function that takes a class. */
public inline fun <reified T : Any> Document.read(): T = read(T::class)

/** Writes an instance of a data class to a document that is a value of a map, or is not part of a replica. */
public fun Document.write(value: Any): Unit = DocumentInternals.writeAny(this, value, DocumentInternals.Trial.NONE)

/** Writes the differences between an instance of a data class as it was read and a changed one. */
public fun <T : Any> Document.write(before: T, after: T) {
    DocumentInternals.writeAny(this, before, after, DocumentInternals.Trial.NONE)
}
