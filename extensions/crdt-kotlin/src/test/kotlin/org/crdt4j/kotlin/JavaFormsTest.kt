// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import org.crdt4j.codec.Codec
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.document.OrElse
import org.crdt4j.error.IncompatibleTypeException
import org.crdt4j.replica.Replica
import org.crdt4j.set.AddWinsSet
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertSame
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** What the page "Kotlin" says of classes that the library takes for those of Java. */
class JavaFormsTest {

    @JvmRecord
    data class First(val id: Int)

    @JvmRecord
    data class WithNumber(val id: Int, val priority: Int = 3)

    @JvmRecord
    data class WithText(val id: Int, val owner: String = "ann")

    @JvmRecord
    data class Annotated(val id: Int, @OrElse("3") val priority: Int = 3, @OrElse("ann") val owner: String = "ann")

    data class WithoutJvmRecord(val id: Int, val priority: Int = 3, val owner: String = "ann")

    data class Firsts(@MergeById("id") val tasks: List<First>)

    data class Numbers(@MergeById("id") val tasks: List<WithNumber>)

    data class Texts(@MergeById("id") val tasks: List<WithText>)

    data class AllAnnotated(@MergeById("id") val tasks: List<Annotated>)

    data class AllWithout(@MergeById("id") val tasks: List<WithoutJvmRecord>)

    object Noted {
        @JvmRecord
        data class WithoutDefaults(val id: Int, val priority: Int, val note: String?)

        @JvmRecord
        data class WithDefaults(val id: Int, val priority: Int = 3, val note: String? = "new")
    }

    object Ports {
        @JvmRecord
        data class Narrow(val port: UShort, @MergeAs(Kind.COUNTER) val bytes: UInt)

        @JvmRecord
        data class Wide(val port: UInt, @MergeAs(Kind.COUNTER) val bytes: UInt)
    }

    object Never

    @Test
    fun aClassWithJvmRecordGetsItsDefaults() {
        Replica.builder("eu").open().use { replica ->
            val plan = replica.document("plan")
            plan.write(Firsts(listOf(First(7))))

            assertEquals(listOf(WithNumber(7, 3)), plan.read<Numbers>().tasks)
            assertEquals(listOf(WithText(7, "ann")), plan.read<Texts>().tasks)
            assertEquals(listOf(Annotated(7)), plan.read<AllAnnotated>().tasks)
            assertEquals(listOf(WithoutJvmRecord(7)), plan.read<AllWithout>().tasks)
        }
    }

    @Test
    fun theDefaultsOfAJvmRecordReplaceNoZeroOrNullThatWasStored() {
        val task = replica().document("task")
        task.write(Noted.WithoutDefaults(7, 0, null))

        assertEquals(Noted.WithDefaults(7, 0, null), task.read<Noted.WithDefaults>())
    }

    @Test
    fun aWiderUnsignedNumberOfAJvmRecordKeepsItsValue() {
        val old = replica(1, Codec.builder().register<Ports.Narrow>(100).build())
        val new = replica(2, Codec.builder().register<Ports.Wide>(100).build())
        val narrow = Ports.Narrow(60_000u, 3_000_000_000u)
        val wide = Ports.Wide(60_000u, 3_000_000_000u)
        old.document("link").write(narrow)
        old.register<Ports.Narrow>("last link").assign(narrow)
        new.document("other link").write(wide)

        exchange(old, new)

        assertEquals(wide, new.document("link").read<Ports.Wide>())
        assertEquals(wide, new.register<Ports.Wide>("last link").value().get())
        assertEquals(narrow, old.document("other link").read<Ports.Narrow>())
    }

    @Test
    fun anObjectStaysTheSameInstanceHoweverItIsRegistered() {
        assertSame(Never, savedAndLoaded(Codec.builder().register<Never>(100).build()))
        assertSame(Never, savedAndLoaded(Codec.builder().register(Never::class.java, 100).build()))
    }

    @Test
    fun aSetThatHasBecomeNullableIsRefusedWhereItHasElements() {
        data class Plain(val name: String, val tags: Set<String>)
        data class Nullable(val name: String, @MergeAs(Kind.REGISTER) val tags: Set<String>?)
        val replica = replica()
        replica.document("tagged").write(Plain("roof", setOf("urgent")))
        replica.document("bare").write(Plain("door", emptySet()))

        val message = assertThrows<IncompatibleTypeException> { replica.document("tagged").read<Nullable>() }.message!!
        assertThrows<IncompatibleTypeException> { replica.document("tagged").updateOrCreate<Nullable> { it.copy(tags = setOf("late")) } }

        assertTrue("Nullable.tags" in message && "plain Set" in message, message)
        assertEquals(Plain("roof", setOf("urgent")), replica.document("tagged").read<Plain>())
        assertEquals(Nullable("door", null), replica.document("bare").read<Nullable>())
    }

    private fun savedAndLoaded(codec: Codec): Any {
        val set = AddWinsSet<Any>().apply { add(Never) }
        return codec.load(AddWinsSet.type<Any>(), codec.save(set)).value().single()
    }
}
