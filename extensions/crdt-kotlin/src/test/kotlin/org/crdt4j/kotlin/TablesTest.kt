// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.Optional
import kotlin.uuid.Uuid
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.replica.Replica
import org.crdt4j.tree.TreePlace
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Test

/** Tables, records and trees of data classes. */
class TablesTest {
    data class Chore(val title: String, @MergeAs(Kind.COUNTER) val votes: Int = 0)

    @JvmInline
    value class ChoreId(val text: String)

    data class Room(val number: Int)

    private val replica = Replica.builder("here").open()

    @Test
    fun `a table holds data classes`() {
        val chores = replica.table<Int, Chore>("chore")
        val heard = mutableListOf<Optional<Chore>>()
        chores.onChange { _, change -> heard += change.before() }
        assertFalse(chores.at(1).update { it.copy(votes = 1) })
        chores.at(1).create(Chore("Sweep"))
        assertFalse(chores.at(1).create(Chore("Cook")))
        replica.update { tx -> chores.within(tx).at(1).update { it.copy(votes = it.votes + 1) } }
        chores.at(1).save(Chore("Sweep"), Chore("Mop"))

        assertEquals(mapOf(1 to Chore("Mop", 1)), chores.snapshot())
        assertEquals(Optional.of(Chore("Mop", 1)), replica.record<Chore>("chore/1").find())
        assertEquals(listOf(Optional.empty(), Optional.of(Chore("Sweep")), Optional.of(Chore("Sweep", 1))), heard)
    }

    @Test
    fun `an ID is a value class, a data class or a Uuid`() {
        val id = Uuid.fromLongs(1, 2)
        replica.table<ChoreId, Chore>("a").at(ChoreId("x")).create(Chore("Sweep"))
        replica.table<Room, Chore>("b").at(Room(7)).create(Chore("Sweep"))
        replica.table<Uuid, Chore>("c").at(id).create(Chore("Sweep"))

        assertEquals(setOf("a/x", "b/7", "c/$id"), replica.names())
        assertEquals(listOf(ChoreId("x")), replica.table<ChoreId, Chore>("a").ids())
        assertEquals(listOf(Room(7)), replica.table<Room, Chore>("b").ids())
        assertEquals(listOf(id), replica.table<Uuid, Chore>("c").ids())
    }

    @Test
    fun `an index takes lambdas, and a live page follows it`() {
        val chores = replica.table<ChoreId, Chore>("chore")
        chores.at(ChoreId("a")).create(Chore("Sweep", 1))
        chores.at(ChoreId("b")).create(Chore("Sweep", 2))
        chores.at(ChoreId("c")).create(Chore("Cook"))
        val byTitle = chores.index(Chore::title, compareByDescending { it.votes })
        val wanted = chores.index { if (it.votes > 0) it.title else null }
        val pages = mutableListOf<List<ChoreId>>()
        byTitle.onChange("Sweep", 1) { pages += it.ids() }

        assertEquals(listOf(2, 1), byTitle["Sweep"].map { it.votes })
        assertEquals(setOf("Sweep"), wanted.snapshot().keys)
        assertEquals(2, chores.indexEach { it.title.toSet() }['e'].size)
        chores.at(ChoreId("a")).update { it.copy(votes = 3) }
        assertEquals(listOf(listOf(ChoreId("b")), listOf(ChoreId("a"))), pages)
    }

    data class Draft(var rank: Int)

    @Test
    fun `a reader that assigns a var does not change an index`() {
        val drafts = replica.table<Int, Draft>("draft")
        listOf(0, 10, 20).forEach { drafts.at(it).create(Draft(it)) }
        val all = drafts.index({ true }, compareBy { it.rank })
        all[true][1].rank = 99
        drafts.at(15).create(Draft(15))
        assertEquals(listOf(0, 10, 15, 20), all[true].map { it.rank })
    }

    @Test
    fun `a tree has a data class in each node`() {
        val plan = replica.tree("plan", replica.table<String, Chore>("chore"))
        plan.add("a", Chore("Sweep"), TreePlace.top())
        assertEquals(Optional.of(Chore("Sweep")), plan.find("a"))
    }
}
