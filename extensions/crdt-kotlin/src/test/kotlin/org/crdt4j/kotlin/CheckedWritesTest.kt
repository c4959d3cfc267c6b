// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.Optional
import kotlin.time.Instant
import kotlin.uuid.Uuid
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.replica.Replica
import org.crdt4j.replica.ReplicatedRecord
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertThrows
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

/** Forms and JSON of data classes are written whole or not at all. */
class CheckedWritesTest {
    @JvmInline
    value class Room(val number: Int)

    data class Chore(
        val title: String,
        val owner: Uuid? = null,
        val due: Instant? = null,
        val room: Room? = null,
        val minutes: Int? = 15,
        @MergeAs(Kind.COUNTER) val votes: Int = 0,
    ) {
        init {
            require(title.isNotBlank()) { "a chore has a title" }
        }
    }

    data class Note(val id: Int, var text: String)

    private val replica = Replica.builder("here").open()
    private val chore = replica.table<Int, Chore>("chore").at(1).also { it.create(Chore("Sweep")) }

    private fun ReplicatedRecord<*>.patch(vararg changes: Pair<String, Any?>) {
        val before = document().toMap()
        document().write(before, before + changes)
    }

    @Test
    fun `a conditional save keeps the title of a colleague`() {
        val shown = chore.find().get()
        chore.update { it.copy(title = "Mop", votes = 1) }

        assertFalse(chore.saveIfUnchanged(shown, shown.copy(title = "Dust", votes = 1)))
        assertTrue(chore.saveIfUnchanged(shown, shown.copy(minutes = null, votes = 1)))

        assertEquals(Optional.of(Chore("Mop", minutes = null, votes = 2)), chore.find())
    }

    @Test
    fun `JSON gets the classes of Kotlin and its null replaces a default`() {
        val owner = Uuid.fromLongs(1, 2)

        chore.patch("owner" to "$owner", "due" to "2026-04-01T08:00:00Z", "room" to 7.0, "minutes" to null)

        assertEquals(
            Optional.of(Chore("Sweep", owner, Instant.parse("2026-04-01T08:00:00Z"), Room(7), null)),
            chore.find(),
        )
    }

    @Test
    fun `JSON that the class refuses is not written`() {
        for (change in listOf("title" to null, "title" to " ", "room" to "attic", "due" to "soon")) {
            assertThrows(IllegalArgumentException::class.java, { chore.patch(change, "votes" to 1) }, "$change")
        }
        assertEquals(Optional.of(Chore("Sweep")), chore.find())
    }

    @Test
    fun `a save refuses a shown instance whose var was assigned`() {
        val note = replica.record<Note>("note")
        note.create(Note(1, "old"))
        val shown = note.find().get()
        shown.text = "new"

        assertThrows(IllegalArgumentException::class.java) { note.save(shown, shown.copy()) }
        assertTrue(note.save(note.find().get(), shown))

        assertEquals(Optional.of(Note(1, "new")), note.find())
    }
}
