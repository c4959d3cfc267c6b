// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import kotlinx.collections.immutable.PersistentList
import kotlinx.collections.immutable.persistentListOf
import kotlinx.coroutines.flow.first
import org.crdt4j.codec.ClassHistory
import org.crdt4j.codec.Codec
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.replica.Replica
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** The items of a list, by property references. */
class ItemsTest {
    @JvmInline
    value class Number(val value: Int)

    data class Row(val number: Number, val title: String = "", val done: Boolean = false)

    data class Sheet(val name: String = "new", @MergeById("number") val rows: PersistentList<Row> = persistentListOf()) {
        init {
            require(rows.size <= 3) { "too many rows" }
        }
    }

    data class Renamed(val name: String = "new", @MergeById("number") val lines: List<Row> = emptyList())

    data class Whole(@MergeAs(Kind.REGISTER) val rows: List<Row> = emptyList())

    private val dublin = replica(1)
    private val madrid = replica(2)

    private val Replica.rows get() = document("sheet").items(Sheet::rows, Row::number)

    private val Replica.numbers get() = document("sheet").read<Sheet>().rows.map { it.number.value }

    private fun fill() = (1..3).forEach { dublin.rows.add(Row(Number(it))) }

    @Test
    fun concurrentChangesMerge() {
        fill()
        dublin.sendTo(madrid)
        assertTrue(dublin.rows.update(Number(1)) { it.copy(title = "roof") })
        assertTrue(dublin.rows.update(Number(2)) { it.copy(title = "door") })
        assertTrue(madrid.rows.update(Number(1)) { it.copy(done = true) })
        assertTrue(madrid.rows.remove(Number(2)))
        assertTrue(madrid.rows.move(Number(1), before = null))
        exchange(dublin, madrid)

        assertEquals(listOf(3, 1), dublin.numbers)
        assertEquals(Row(Number(1), "roof", true), madrid.rows.find(Number(1)))
    }

    @Test
    fun anItemMovesBeforeAnother() {
        val cases = mapOf(1 to 3 to listOf(2, 1, 3), 3 to 1 to listOf(3, 1, 2), 2 to 2 to listOf(1, 2, 3), 1 to 9 to listOf(1, 2, 3))
        cases.forEach { (move, expected) ->
            dublin.document("sheet").delete()
            fill()

            assertEquals(move.second != 9, dublin.rows.move(Number(move.first), Number(move.second)))
            assertEquals(expected, dublin.numbers)
        }
    }

    @Test
    fun aMissingItemChangesNothing() {
        assertFalse(dublin.rows.update(Number(1)) { it.copy(done = true) })
        assertFalse(dublin.rows.remove(Number(1)))
        assertFalse(dublin.rows.move(Number(1), null))
        assertNull(dublin.rows.find(Number(1)))
        assertFalse(dublin.document("sheet").exists())
    }

    @Test
    fun whatDoesNotFitIsRefused() {
        dublin.rows.add(Row(Number(1)))
        assertThrows<IllegalArgumentException> { dublin.rows.add(Row(Number(1), "again")) }
        assertThrows<IllegalArgumentException> { dublin.rows.update(Number(1)) { it.copy(number = Number(2)) } }
        (2..3).forEach { dublin.rows.add(Row(Number(it))) }
        assertEquals("too many rows", assertThrows<IllegalArgumentException> { dublin.rows.add(Row(Number(4))) }.message)
        assertThrows<IllegalArgumentException> { dublin.document("sheet").items(Sheet::rows, Row::title) }
        assertThrows<IllegalArgumentException> { dublin.document("sheet").items(Whole::rows, Row::number) }
        assertEquals(listOf(1, 2, 3), dublin.numbers)
    }

    @Test
    fun aRenamedListIsFound() {
        val history = ClassHistory.start("name", "rows").renamed("rows", "lines")
        val newer = replica(3, Codec.builder().register<Renamed>(100, history).build())
        fill()
        dublin.sendTo(newer)

        assertTrue(newer.document("sheet").items(Renamed::lines, Row::number).update(Number(2)) { it.copy(done = true) })
        newer.sendTo(dublin)
        assertEquals(Row(Number(2), done = true), dublin.rows.find(Number(2)))
    }

    @Test
    fun theListByPathTakesTheIdAsItsValueClass() {
        fill()
        dublin.document("sheet").update { it.at("rows").records(Row::class.java, "number").remove(Number(2)) }

        assertEquals(listOf(1, 3), dublin.numbers)
    }
}
