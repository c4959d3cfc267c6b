// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import org.crdt4j.codec.ClassHistory
import org.crdt4j.codec.Codec
import org.crdt4j.document.Kind
import org.crdt4j.document.MapKind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.document.MergeByKey
import org.crdt4j.error.IncompatibleTypeException
import org.crdt4j.replica.Replica
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** Unsigned numbers that change their size, and unsigned counters. */
class UnsignedTest {
    object Narrow {
        @JvmInline
        value class Level(val value: UByte)

        sealed interface Mode {
            data class Dim(val to: UShort) : Mode
        }

        data class Box<T>(val content: T)

        data class Lamp(
            val one: UByte, val large: UInt, val nullable: UShort?, val level: Level, val set: Set<UByte>, val mode: Mode,
            @MergeAs(Kind.LIST) val list: List<UByte>, @MergeByKey val byKey: Map<String, UByte>,
            @MergeAs(Kind.REGISTER) val whole: Map<UByte, UByte>, @MergeAs(Kind.DOCUMENT) val pair: Pair<UByte, Int>, val box: Box<UByte>,
        )
    }

    object Wide {
        @JvmInline
        value class Level(val value: UInt)

        sealed interface Mode {
            data class Dim(val to: UInt) : Mode
        }

        data class Box<T>(val content: T)

        data class Lamp(
            val one: UInt, val large: ULong, val nullable: ULong?, val level: Level, val set: Set<UShort>, val mode: Mode,
            @MergeAs(Kind.LIST) val list: List<UInt>, @MergeByKey val byKey: Map<String, UInt>,
            @MergeAs(Kind.REGISTER) val whole: Map<UInt, UInt>, @MergeAs(Kind.DOCUMENT) val pair: Pair<UInt, Int>, val box: Box<UInt>,
        )
    }

    data class Stock(val name: String = "", @MergeAs(Kind.COUNTER) val left: UInt = 0u, val id: Int = 0)

    data class Shop(
        val name: String = "",
        val offer: Stock? = null,
        @MergeByKey val byName: Map<String, Stock> = emptyMap(),
        @MergeById("id") val all: List<Stock> = emptyList(),
    )

    private val dublin = replica(1)
    private val madrid = replica(2)
    private val Replica.doc get() = document("doc")

    private val narrow = Narrow.Lamp(
        200u, UInt.MAX_VALUE, 50_000u, Narrow.Level(201u), setOf(202u), Narrow.Mode.Dim(60_000u), listOf(1u, 203u), mapOf("a" to 204u),
        mapOf(205.toUByte() to 206u), Pair(207u, -1), Narrow.Box(208u),
    )

    @Test
    fun aWiderNumberKeepsItsValue_andTheOlderVersionReadsWhatFits() {
        dublin.doc.write(narrow)
        dublin.sendTo(madrid)
        val wide = madrid.doc.read<Wide.Lamp>()
        assertEquals(narrow.toString(), wide.toString())

        dublin.document("copy").write(wide)
        assertEquals(narrow.toString(), dublin.document("copy").read<Wide.Lamp>().toString())

        madrid.doc.updateOrCreate<Wide.Lamp> { it.copy(one = 255u, set = setOf(250u), list = it.list.drop(1) + 209u) }
        assertEquals(narrow.copy(one = 255u, set = setOf(250u), list = listOf(203u, 209u)), madrid.doc.read<Narrow.Lamp>())
    }

    @Test
    fun aWiderNumberOfARegisteredClassKeepsItsValue() {
        data class Small(val one: UByte, val nullable: UShort?, val level: Narrow.Level, val list: List<UByte>)
        data class Large(val one: UInt, val nullable: ULong?, val level: Wide.Level, val list: List<UInt>)
        val old = replica(3, Codec.builder().register<Small>(100).build())
        val new = replica(4, Codec.builder().register<Large>(100).build())
        old.register<Small>("lamp").assign(Small(200u, 50_000u, Narrow.Level(201u), listOf(202u)))

        old.sendTo(new)

        assertEquals(Large(200u, 50_000u, Wide.Level(201u), listOf(202u)), new.register<Large>("lamp").value().get())
    }

    @Test
    fun aWiderIdIsRefusedWhereItWouldNameAnotherItem() {
        data class Port(val id: UShort)
        data class WidePort(val id: UInt)
        data class Host(@MergeById("id") val ports: List<Port>)
        data class WideHost(@MergeById("id") val ports: List<WidePort>)
        dublin.doc.write(Host(listOf(Port(80u))))
        assertEquals(WideHost(listOf(WidePort(80u))), dublin.doc.read<WideHost>())

        dublin.doc.write(Host(listOf(Port(80u), Port(50_000u))))

        assertThrows<IncompatibleTypeException> { dublin.doc.read<WideHost>() }
    }

    @Test
    fun aNumberThatDoesNotFitThrows() {
        dublin.doc.write(narrow)
        for (large in listOf(256u, UInt.MAX_VALUE)) {
            dublin.doc.updateOrCreate<Wide.Lamp> { it.copy(one = large) }

            val message = assertThrows<ArithmeticException> { dublin.doc.read<Narrow.Lamp>() }.message!!
            assertTrue("$large does not fit" in message && "Lamp.one" in message, message)
        }
    }

    @Test
    fun keysAndIdsUseTheirWholeRange() {
        data class Port(val id: UShort)
        data class Host(@MergeByKey val names: Map<UByte, String>, @MergeById("id") val ports: List<Port>)
        dublin.doc.write(Host(mapOf(UByte.MAX_VALUE to "last"), listOf(Port(50_000u))))

        assertEquals(mapOf(UByte.MAX_VALUE to "last"), dublin.doc.read<Host>().names)
        assertTrue(dublin.doc.items(Host::ports, Port::id).remove(50_000u))
    }

    @Test
    fun aCounterBelowZeroThrowsUntilItIsRepairedByItsPath() {
        dublin.doc.write(Stock("tea", 1u))
        dublin.sendTo(madrid)
        listOf(dublin, madrid).forEach { replica -> replica.doc.updateOrCreate<Stock> { it.copy(left = it.left - 1u) } }
        exchange(dublin, madrid)
        val message = assertThrows<ArithmeticException> { dublin.doc.read<Stock>() }.message!!
        assertTrue("-1 does not fit" in message && "Stock.left" in message, message)

        listOf(dublin, madrid).forEach { replica -> replica.doc.update { it.at("left").remove() } }
        exchange(dublin, madrid)

        assertEquals(Stock("tea", 0u), madrid.doc.read<Stock>())
    }

    @Test
    fun aCounterInAnItemIsFoundInTheMapAndRepaired() {
        dublin.doc.write(Shop(all = listOf(Stock("tea", 1u, id = 7))))
        dublin.doc.update { it.at("all", "7", "left").increment(-3) }
        assertThrows<ArithmeticException> { dublin.doc.read<Shop>() }
        assertTrue("left=-2" in dublin.doc.toMap().toString())

        dublin.doc.update { it.at("all", "7", "left").remove() }

        assertEquals(listOf(Stock("tea", 0u, id = 7)), dublin.doc.read<Shop>().all)
    }

    @Test
    fun anItemWithACounterBelowZeroCanBeRemoved() {
        val milk = Stock("milk", 2u, id = 8)
        dublin.doc.write(Shop(all = listOf(Stock("tea", 1u, id = 7), milk)))
        dublin.doc.update { it.at("all", "7", "left").increment(-3) }

        assertTrue(dublin.doc.items(Shop::all, Stock::id).remove(7))

        assertEquals(listOf(milk), dublin.doc.read<Shop>().all)
    }

    @Test
    fun aCounterUsesItsWholeRange() {
        for (left in listOf(3_000_000_000u, UInt.MAX_VALUE, 5u, 0u)) {
            dublin.doc.updateOrCreate<Stock> { it.copy(name = "tea", left = left) }

            assertEquals(left, dublin.doc.read<Stock>().left)
        }
    }

    @Test
    fun theCountsUnderTwoNamesAreAddedBeforeTheyAreChecked() {
        data class Renamed(@MergeAs(Kind.COUNTER) val rest: UInt)
        val newer = replica(3, Codec.builder().register<Renamed>(100, ClassHistory.start("left").renamed("left", "rest")).build())
        dublin.doc.update {
            it.at("left").increment(5)
            it.at("rest").increment(-2)
        }
        dublin.sendTo(newer)

        assertEquals(Renamed(3u), newer.doc.read<Renamed>())
    }

    @Test
    fun aDecrementBesideARemovalLeavesTheRecordAbsent() {
        fun shopWith(stock: Stock) = Shop("Cork", stock, mapOf("tea" to stock), listOf(stock))
        dublin.doc.write(shopWith(Stock("tea", 5u)))
        dublin.document("stock").write(Stock("tea", 5u))
        dublin.sendTo(madrid)
        dublin.doc.write(Shop("Cork"))
        dublin.document("stock").delete()
        madrid.doc.write(shopWith(Stock("tea", 4u)))
        madrid.document("stock").write(Stock("tea", 4u))
        exchange(dublin, madrid)
        assertEquals(Shop("Cork"), madrid.doc.read<Shop>())
        assertNull(madrid.document("stock").find<Stock>())

        madrid.doc.write(shopWith(Stock("milk", 2u)))
        madrid.document("stock").write(Stock("milk", 2u))
        assertEquals(shopWith(Stock("milk", 2u)), madrid.doc.read<Shop>())
        assertEquals(Stock("milk", 2u), madrid.document("stock").find<Stock>())
    }

    @Test
    fun aQuantityBelowZeroIsLeftOut() {
        data class Cart(@MergeByKey(MapKind.QUANTITIES) val amounts: Map<String, UInt>)
        dublin.doc.write(Cart(mapOf("tea" to 3u)))
        dublin.sendTo(madrid)
        listOf(dublin, madrid).forEach { it.doc.write(Cart(mapOf("tea" to 1u))) }
        exchange(dublin, madrid)

        assertEquals(Cart(emptyMap()), dublin.doc.read<Cart>())
    }
}
