// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.page.second

import kotlin.uuid.Uuid
import org.crdt4j.codec.ClassHistory
import org.crdt4j.codec.Codec
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.kotlin.page.Due
import org.crdt4j.kotlin.register

data class Plan(val name: String = "My plan", @MergeById("id") val tasks: List<Task> = emptyList())

data class Task(
    val summary: String, // its name was title
    val done: Boolean = false,
    @MergeAs(Kind.TEXT) val notes: String = "",
    val due: Due = Due.Never,
    val id: Uuid = Uuid.random(),
    val priority: Int = 3, // new
)

// snippet: kotlin-second
val history: ClassHistory = ClassHistory.start("title", "done", "notes", "due", "id")
    .renamed("title", "summary")
    .added("priority", 3)

val codec: Codec = Codec.builder().register<Task>(101, history).build() // for codec(...) of the builder
// end
