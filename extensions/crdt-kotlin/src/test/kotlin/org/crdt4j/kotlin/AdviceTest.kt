// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import kotlinx.collections.immutable.PersistentSet
import kotlinx.collections.immutable.persistentSetOf
import kotlinx.datetime.LocalDate
import org.crdt4j.codec.Codec
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.document.MergeByKey
import org.crdt4j.document.Policy
import org.crdt4j.error.IncompatibleTypeException
import org.crdt4j.testing.CapturedLog
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** What the library tells a developer whose class cannot work as it is declared. */
class AdviceTest {
    data class Alarm(
        val hour: Int = 7,
        val days: Set<Int> = setOf(1, 2),
        @MergeAs(Kind.COUNTER) val repeats: Int = 1,
        @MergeAs(Kind.TEXT) val label: String = "Get up",
        @MergeAs(Kind.FLAG) val isOn: Boolean = true,
        @MergeById("id") val steps: List<Step> = listOf(Step("a", "wash")),
        @MergeByKey val volumes: Map<String, Int> = mapOf("bell" to 3),
        val place: Address? = Address("Cork"),
    )

    data class Quiet(
        val name: String,
        @MergeAs(Kind.REGISTER) val days: Set<Int> = setOf(1, 2),
        val tags: PersistentSet<Town> = persistentSetOf(),
        val marks: MutableSet<Int> = mutableSetOf(),
        @MergeAs(Kind.COUNTER) val repeats: ULong = 0u,
        @MergeAs(Kind.TEXT) val label: String = "",
        @MergeAs(Kind.FLAG) val isOn: Boolean = false,
        val place: Address? = null,
        val office: Address = Address("Cork"),
    )

    sealed interface Shape {
        data class Dot(val id: Int) : Shape
    }

    private val document = replica().document("doc")

    @Test
    fun aDefaultThatCannotHoldIsLoggedOnce() = CapturedLog(Policy::class.java.name).use { log ->
        repeat(2) { hour -> document.updateOrCreate<Alarm> { it.copy(hour = hour) } }
        replica(2).document("doc").read<Alarm>()

        val named = log.with("AdviceTest\$Alarm.", "starts empty").map { it.substringAfter("Alarm.").substringBefore(" ") }
        assertEquals(listOf("days", "repeats", "label", "isOn", "steps", "volumes", "place"), named)
        assertEquals(1, log.with("Alarm.days", "the default [1, 2]").size)
    }

    @Test
    fun aDefaultThatHoldsIsNotLogged() = CapturedLog(Policy::class.java.name).use { log ->
        document.write(Quiet("night"))

        assertEquals(Quiet("night"), document.read<Quiet>())
        assertEquals(emptyList<String>(), log.with("AdviceTest\$Quiet."))
    }

    @Test
    fun aRefusalNamesThePropertyAndTheRemedy() {
        data class Text(@MergeAs(Kind.TEXT) val wanted: String?)
        data class Count(@MergeAs(Kind.COUNTER) val wanted: Int?)
        data class Steps(@MergeById("id") val wanted: List<Step>?)
        data class Shapes(@MergeById("id") val wanted: List<Shape>)
        data class Gaps(@MergeAs(Kind.LIST) val wanted: List<String?>)
        data class Day(val wanted: LocalDate)
        data class Days(@MergeByKey val wanted: Map<LocalDate, Int>)
        val remedies = listOf(
            Text("a") to "neither nullable", Count(1) to "neither nullable", Steps(null) to "neither nullable",
            Shapes(emptyList()) to "A sealed type can be a component", Gaps(listOf(null)) to "a null among its elements",
            Day(LocalDate(2027, 5, 1)) to "custom codec", Days(emptyMap()) to "java.time.LocalDate",
        )
        for ((value, remedy) in remedies) {
            val message = assertThrows<IllegalArgumentException> { document.write(value) }.message!!

            assertTrue("${value.javaClass.name}.wanted" in message && remedy in message, message)
        }
        assertTrue(document.snapshot().isEmpty())
    }

    @Test
    fun anUndeclaredCollectionIsRefused_alsoInAClassWithoutAnInstance() {
        data class Plain(val wanted: List<String> = emptyList())
        data class Keyed(val wanted: MutableMap<String, Int> = mutableMapOf())
        data class Nullable(val wanted: Set<String>? = null)
        data class Outer(val inner: Plain? = null)
        for (value in listOf(Plain(), Keyed(), Nullable(), Outer())) {
            val message = assertThrows<IllegalArgumentException> { document.write(value) }.message!!

            assertTrue(".wanted does not declare" in message, message)
        }
        document.update { it.at("wanted").assign(listOf("a")) }
        assertEquals(Plain(listOf("a")), document.read<Plain>())
    }

    @Test
    fun aNullableSetThatBecomesPlainIsRead_andChangedAfterItsMigration() {
        data class First(val name: String, @MergeAs(Kind.REGISTER) val tags: Set<String>?)
        data class Second(val name: String, val tags: Set<String>)
        val stored = Second("a", setOf("red"))
        document.write(First("a", setOf("red")))

        assertEquals(stored, document.read<Second>())
        assertThrows<IncompatibleTypeException> { document.write(stored.copy(tags = emptySet())) }
        document.update { it.at("tags").removeOnly(Kind.REGISTER) }
        document.write(stored)
        document.updateOrCreate<Second> { it.copy(tags = it.tags + "blue") }
        assertEquals(setOf("red", "blue"), document.read<Second>().tags)
    }

    @Test
    fun aRefusedRegistrationNamesTheRemedy() {
        for ((type, remedy) in listOf(LocalDate::class to "register a custom codec", Town::class to "value class needs no registration")) {
            val message = assertThrows<IllegalArgumentException> { Codec.builder().register(type, 100) }.message!!

            assertTrue(remedy in message, message)
        }
    }
}
