// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.HexFormat
import org.crdt4j.codec.ClassHistory
import org.crdt4j.codec.Codec
import org.crdt4j.error.IncompatibleTypeException
import org.crdt4j.set.Elements
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** Data classes as values. */
class ValuesTest {
    @JvmInline
    value class City(val name: String)

    data class Hidden(private val city: City, var floor: Int) {
        constructor(floor: Int, city: String) : this(City(city), floor)

        val label by lazy { "$city $floor" }
    }

    data class Moved(val zip: String, val floor: Int, val town: String)

    data class Secret(val name: String, @Transient val password: String)

    data class Box<T>(val content: T)

    data object Nobody

    object Everybody

    class Ordinary(val name: String = "")

    private fun Codec.write(value: Any): String = HexFormat.of().formatHex(encode(Elements.format(), Elements.copyOf(listOf(value))))

    private fun Codec.read(hex: String): Any = decode(Elements.format<Any>(), HexFormat.of().parseHex(hex)).all().single()

    private inline fun <reified T : Any> codec(history: ClassHistory? = null) = Codec.builder().register<T>(100, history).build()

    private inline fun <reified K : Any, reified J : Record> assertSameBytes(kotlin: K, java: J) {
        val bytes = codec<J>().write(java)
        assertEquals(bytes, codec<K>().write(kotlin))
        assertEquals(kotlin, codec<K>().read(bytes))
    }

    @Test
    fun aDataClassHasTheBytesOfTheRecord() {
        assertSameBytes(Point("Cork", "Dublin", 2, null, listOf(7)), Records.Point("Cork", "Dublin", 2, null, listOf(7)))
        assertSameBytes(Settings(volume = 0), Records.Settings("light", 0, "hello"))
        assertEquals(codec<Records.Point>().layouts(), codec<Point>().layouts())
    }

    @Test
    fun valueClassesAreStoredAsWhatTheyWrap() {
        assertSameBytes(TOUR, JAVA_TOUR)
    }

    @Test
    fun anObjectIsARecordWithoutComponents() {
        assertSameBytes(Nobody, Records.None())
        assertSameBytes(Everybody, Records.None())

        val plain = Codec.builder().register(Nobody::class.java, 100).build().write(Nobody)
        assertEquals(Nobody, codec<Nobody>().read(plain))
    }

    @Test
    fun onlyThePrimaryConstructorCounts() {
        assertSameBytes(Hidden(2, "Cork"), Records.Address("Cork", 2))
    }

    @Test
    fun theMethodForJavaTakesADataClassToo() {
        val address = Address("Cork", 2)

        assertEquals(codec<Address>().write(address), Codec.builder().register(Address::class.java, 100).build().write(address))
    }

    @Test
    fun declaredChangesApply() {
        val history = ClassHistory.start("city", "floor").renamed("city", "town").added("zip", "none")
        val older = codec<Records.Address>()
        val newer = codec<Moved>(history)

        assertEquals(Moved("none", 2, "Cork"), newer.read(older.write(Records.Address("Cork", 2))))
        assertEquals(older.write(Records.Address("Cork", 2)), newer.write(Moved("none", 2, "Cork")))
        assertEquals(Moved("T12", 2, "Cork"), newer.read(newer.write(Moved("T12", 2, "Cork"))))
    }

    @Test
    fun aNullIsRefusedWhereTheTypeExcludesIt() {
        val bytes = codec<Records.UncheckedAddress>().write(Records.UncheckedAddress(null, 2))

        assertThrows<IncompatibleTypeException> { codec<Address>().read(bytes) }
        assertThrows<IncompatibleTypeException> { codec<Hidden>().read(bytes) }
        assertThrows<IllegalArgumentException> { codec<Address>(ClassHistory.start("floor").added("city", null)) }
        assertEquals(Box(null), codec<Box<*>>().run { read(write(Box(null))) })
    }

    @Test
    fun whatIsNoDataClassOrHasATransientComponentIsRefused() {
        assertTrue("nor a Kotlin data class" in assertThrows<IllegalArgumentException> { codec<Ordinary>() }.message!!)
        assertTrue("@Transient" in assertThrows<IllegalArgumentException> { codec<Secret>() }.message!!)
    }

    @Test
    fun aPlainClassOfAnEarlierReleaseKeepsItsBytes() {
        val plain = Codec.builder().register(Settings::class.java, 100).build()

        assertEquals(PLAIN_SETTINGS, plain.write(Settings("dark", 7, "hi")))
        assertEquals(Settings("dark", 7, "hi"), plain.read(PLAIN_SETTINGS))
    }

    @Test
    fun aFormerPlainClassReadsItsStoredValues() {
        val renamed = ClassHistory.start("theme", "volume", "motto").renamed("theme", "appearance")

        assertEquals(Settings("dark", 7, "hi"), codec<Settings>().read(PLAIN_SETTINGS))
        assertEquals(Renamed("dark", 7, "hi"), codec<Renamed>(renamed).read(PLAIN_SETTINGS))
    }

    data class Renamed(val appearance: String = "", val volume: Int = 0, val motto: String? = null)

    private companion object {
        /* written by release 0.3.0 */
        const val PLAIN_SETTINGS = "010113640b0382686905846461726b0e"
    }
}
