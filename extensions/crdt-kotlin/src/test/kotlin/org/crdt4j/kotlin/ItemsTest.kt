// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.UUID
import kotlin.time.Duration
import kotlin.time.Duration.Companion.minutes
import kotlin.time.Instant
import kotlin.uuid.Uuid
import kotlinx.collections.immutable.PersistentList
import kotlinx.collections.immutable.persistentListOf
import kotlinx.coroutines.flow.first
import org.crdt4j.codec.ClassHistory
import org.crdt4j.codec.Codec
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.error.LimitExceededException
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
    fun theInitBlockChecksEachKindOfChange_alsoIfItCatchesExceptions() {
        data class Strict(val isFixed: Boolean, @MergeById("number") val rows: List<Row>) {
            init {
                require(!isFixed || runCatching { rows == (1..2).map { Row(Number(it)) } }.getOrDefault(true))
            }
        }
        val fixed = Strict(true, (1..2).map { Row(Number(it)) })
        val document = dublin.document("sheet").apply { write(fixed) }
        val rows = document.items(Strict::rows, Row::number)
        val version = dublin.version()

        assertThrows<IllegalArgumentException> { rows.add(Row(Number(3))) }
        assertThrows<IllegalArgumentException> { rows.update(Number(1)) { it.copy(done = true) } }
        assertThrows<IllegalArgumentException> { rows.move(Number(1), null) }
        assertThrows<IllegalArgumentException> { rows.remove(Number(1)) }
        assertEquals(version, dublin.version())

        document.write(fixed.copy(isFixed = false))
        assertTrue(rows.remove(Number(1)))
    }

    @Test
    fun theInitBlockGetsTheRealValuesOfTheOtherProperties() {
        data class Limited(val limit: Int = 1, @MergeAs(Kind.REGISTER) val extra: List<Int>? = null, @MergeById("number") val rows: List<Row> = emptyList()) {
            init {
                require(extra != null || rows.size <= limit)
            }
        }
        val rows = dublin.document("sheet").items(Limited::rows, Row::number).apply { add(Row(Number(1))) }
        assertThrows<IllegalArgumentException> { rows.add(Row(Number(2))) }

        dublin.document("sheet").updateOrCreate<Limited> { it.copy(extra = listOf(1)) }
        rows.add(Row(Number(2)))

        assertEquals(listOf(1, 2), dublin.numbers)
    }

    @Test
    fun whatTheConstructorDropsIsRemoved() {
        data class Recent(@MergeById("number") var rows: List<Row> = emptyList()) {
            init {
                rows = rows.takeLast(2)
            }
        }
        val rows = dublin.document("sheet").items(Recent::rows, Row::number)
        (1..3).forEach { rows.add(Row(Number(it))) }

        assertEquals(listOf(2, 3), dublin.numbers)
    }

    @Test
    fun aChangeStoresAGeneratedDefaultThatWasAdded() {
        data class Second(@MergeById("number") val rows: List<Row>, val key: UUID = UUID.randomUUID())
        fill()
        val document = dublin.document("sheet")

        document.items(Second::rows, Row::number).remove(Number(1))

        assertEquals(document.toMap()["key"].toString(), document.read<Second>().key.toString())
    }

    @Test
    fun aHiddenItemIsMissing_andIsKept() {
        data class Lamp(val id: Int, val state: Thread.State)
        data class Lamps(@MergeById("id") val lamps: List<Lamp>)
        val document = dublin.document("lamps").apply { write(Lamps((1..2).map { Lamp(it, Thread.State.NEW) })) }
        document.update { it.at("lamps", "2", "state").assign("NEWER") }
        val lamps = document.items(Lamps::lamps, Lamp::id)
        val version = dublin.version()

        assertNull(lamps.find(2))
        assertEquals(listOf(false), listOf(lamps.update(2) { it }, lamps.move(2, null), lamps.move(1, 2), lamps.remove(2)).distinct())
        assertThrows<IllegalStateException> { lamps.add(Lamp(2, Thread.State.NEW)) }
        assertEquals(version, dublin.version())
    }

    @Test
    fun aListOfWholeValuesIsChangedInThatForm() {
        val older = replica(3, Codec.builder().register<Row>(100).build()).document("sheet")
        older.write(Whole((1..2).map { Row(Number(it)) }))
        val rows = older.items(Sheet::rows, Row::number)

        rows.add(Row(Number(3)))
        rows.update(Number(3)) { it.copy(done = true) }
        rows.move(Number(3), Number(1))
        rows.remove(Number(2))

        assertEquals(Whole(listOf(Row(Number(3), done = true), Row(Number(1)))), older.read<Whole>())
    }

    @Test
    fun anItemThatCannotBeSentIsRefusedWhole() {
        data class Note(val id: Int, @MergeAs(Kind.TEXT) val text: String = "", val title: String = "")
        data class Notes(@MergeById("id") val notes: List<Note> = emptyList())
        val notes = dublin.document("notes").items(Notes::notes, Note::id).apply { add(Note(1)) }
        val version = dublin.version()

        assertThrows<LimitExceededException> { notes.add(Note(2, "text", "x".repeat(20_000_000))) }
        assertEquals(version, dublin.version())
    }

    @Test
    fun idsOfKotlinsOwnTypesAreFound() {
        data class Lap(val key: Uuid, val length: Duration, val start: Instant)
        data class Laps(
            @MergeById("key") val byKey: List<Lap>,
            @MergeById("length") val byLength: List<Lap>,
            @MergeById("start") val byStart: List<Lap>,
        )
        val lap = Lap(Uuid.fromLongs(1, 2), 5.minutes, Instant.fromEpochSeconds(1, 500))
        val document = dublin.document("laps").apply { write(Laps(listOf(lap), listOf(lap), listOf(lap))) }

        assertEquals(lap, document.items(Laps::byKey, Lap::key).find(lap.key))
        assertEquals(lap, document.items(Laps::byLength, Lap::length).find(lap.length))
        assertEquals(lap, document.items(Laps::byStart, Lap::start).find(lap.start))
    }

    @Test
    fun theListByPathTakesTheIdAsItsValueClass() {
        fill()
        dublin.document("sheet").update { it.at("rows").records(Row::class.java, "number").remove(Number(2)) }

        assertEquals(listOf(1, 3), dublin.numbers)
    }
}
