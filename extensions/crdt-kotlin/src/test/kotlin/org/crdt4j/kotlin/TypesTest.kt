// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.io.File
import java.util.Optional
import kotlin.random.Random
import kotlin.time.Duration
import kotlin.time.Duration.Companion.days
import kotlin.time.Duration.Companion.milliseconds
import kotlin.time.Duration.Companion.minutes
import kotlin.time.Duration.Companion.nanoseconds
import kotlin.time.Duration.Companion.seconds
import kotlin.time.Instant
import kotlin.time.toJavaDuration
import kotlin.time.toJavaInstant
import kotlin.uuid.Uuid
import kotlin.uuid.toJavaUuid
import kotlinx.collections.immutable.ImmutableList
import kotlinx.collections.immutable.ImmutableSet
import kotlinx.collections.immutable.PersistentList
import kotlinx.collections.immutable.PersistentMap
import kotlinx.collections.immutable.PersistentSet
import kotlinx.collections.immutable.persistentListOf
import kotlinx.collections.immutable.persistentMapOf
import kotlinx.collections.immutable.persistentSetOf
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.toList
import org.crdt4j.codec.ClassHistory
import org.crdt4j.codec.Codec
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.document.MergeByKey
import org.crdt4j.error.IncompatibleTypeException
import org.crdt4j.house.Scale
import org.crdt4j.replica.Replica
import org.crdt4j.spaces.SpaceEndpoint
import org.crdt4j.spaces.sync.Access
import org.crdt4j.spaces.sync.SyncException
import org.crdt4j.spaces.sync.UploadRule
import org.crdt4j.testkit.RecordLaws
import org.crdt4j.testkit.spaces.TestServer
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** Kotlin's everyday types in documents and in values. */
@Tag("slow")
class TypesTest {
    @JvmInline
    value class Email(val text: String) {
        init {
            require('@' in text) { "no address: $text" }
        }
    }

    @JvmInline
    value class Positive(val number: Int) {
        init {
            require(number > 0) { "not positive" }
        }
    }

    @JvmInline
    value class Sender(val email: Email)

    @JvmInline
    value class Key(val uuid: Uuid)

    sealed interface Payment {
        data object Cash : Payment

        data class Card(val holder: Email, val expiry: Instant?, val state: Thread.State = Thread.State.NEW, val limit: Int = 5) : Payment
    }

    sealed class Tree<out T> {
        object Empty : Tree<Nothing>()

        sealed class Filled<T> : Tree<T>()

        data class Leaf<T>(val value: T, val place: Address? = null) : Filled<T>()

        data class Fork<T>(val branches: PersistentList<Tree<T>>) : Filled<T>()
    }

    data class Lap(val id: Uuid, val length: Duration)

    data class Race(
        val start: Instant,
        val pause: Duration,
        val fee: Payment,
        val lanes: IntRange,
        val runners: ImmutableSet<Uuid>,
        @MergeById("id") val laps: ImmutableList<Lap>,
        @MergeByKey val splits: PersistentMap<Instant, Duration>,
        @MergeByKey val leaders: Map<Duration, Key>,
    )

    data class Box<T>(val it: T)

    data class WholeBox<T>(@MergeAs(Kind.REGISTER) val it: T)

    data class Item<K>(val id: K, val note: String = "")

    data class Everywhere<T : Any>(
        @MergeAs(Kind.REGISTER) val plain: T,
        @MergeAs(Kind.REGISTER) val nullable: T?,
        val nested: Box<WholeBox<T>>,
        @MergeAs(Kind.SET) val set: Set<T>,
        @MergeAs(Kind.LIST) val list: PersistentList<T>,
        @MergeAs(Kind.REGISTER) val whole: Map<String, List<T>>,
        @MergeAs(Kind.REGISTER) val pairs: List<Pair<T, Int>>,
        @MergeByKey(valuesAs = [Kind.REGISTER]) val values: Map<String, T>,
        @MergeAs(Kind.REGISTER) val tree: Tree<T>,
    )

    data class Keyed<K>(@MergeByKey val keys: Map<K, Int>, @MergeById("id") val items: List<Item<K>>)

    data class All(
        val instants: Everywhere<Instant>,
        val durations: Everywhere<Duration>,
        val ids: Everywhere<Uuid>,
        val keys: Everywhere<Key>,
        val payments: Everywhere<Payment>,
        val ranges: Everywhere<LongRange>,
        val sets: Everywhere<PersistentSet<Email>>,
        val byInstant: Keyed<Instant>,
        val byDuration: Keyed<Duration>,
        val byUuid: Keyed<Uuid>,
        val byKey: Keyed<Key>,
        val byNumber: Keyed<Positive>,
    )

    private val dublin = replica(1)
    private val madrid = replica(2)
    private val Replica.doc get() = document("doc")

    private val id = Uuid.fromLongs(-1, 2)
    private val other = Uuid.fromLongs(3, -4)
    private val noon = Instant.parse("2026-03-01T12:00:00.123456789Z")
    private val card = Payment.Card(Email("a@b"), noon, Thread.State.BLOCKED, 9)
    private val race = Race(
        noon, 5.minutes, card, 1..8, persistentSetOf(id), persistentListOf(Lap(id, Duration.INFINITE)),
        persistentMapOf(noon to 3.seconds), mapOf(90.seconds to Key(other)),
    )
    private val javaRace = Records.Race(
        noon.toJavaInstant(), 5.minutes.toJavaDuration(), Records.Card("a@b", Optional.of(noon.toJavaInstant()), Thread.State.BLOCKED, 9),
        listOf(1, 8), setOf(id.toJavaUuid()), listOf(Records.Lap(id.toJavaUuid(), Duration.INFINITE.toJavaDuration())),
        mapOf(noon.toJavaInstant() to 3.seconds.toJavaDuration()), mapOf(90.seconds.toJavaDuration() to other.toJavaUuid()),
    )

    private fun <T : Any> everywhere(one: T, two: T) = Everywhere(
        one, two, Box(WholeBox(one)), setOf(one, two), persistentListOf(two, one), mapOf("a" to listOf(one)), listOf(two to 2), mapOf("b" to two),
        Tree.Fork(persistentListOf(Tree.Empty, Tree.Leaf(one, Address("Cork")), Tree.Fork(persistentListOf(Tree.Leaf(two))))),
    )

    private fun <K> keyed(one: K, two: K) = Keyed(mapOf(one to 1, two to 2), listOf(Item(two), Item(one)))

    private fun all(step: Int): All {
        val next = Uuid.fromLongs(0, step.toLong())
        return All(
            everywhere(noon, Instant.DISTANT_PAST + step.days), everywhere(Duration.ZERO, (-step).minutes), everywhere(id, next),
            everywhere(Key(id), Key(next)), everywhere(Payment.Cash, card.copy(limit = step, expiry = null)), everywhere(5L..1L, 0L..step),
            everywhere(persistentSetOf(), persistentSetOf(Email("$step@b"))), keyed(noon, noon + step.days),
            keyed(Duration.INFINITE, step.nanoseconds), keyed(id, next), keyed(Key(id), Key(next)), keyed(Positive(9), Positive(step)),
        )
    }

    @Test
    fun eachTypeWorksAtEveryDepth_andAsAnIdAndAKey() {
        dublin.doc.write(all(1))
        dublin.sendTo(madrid)
        assertEquals(all(1), madrid.doc.read<All>())

        madrid.doc.updateOrCreate<All> { all(2) }
        madrid.sendTo(dublin)
        assertEquals(all(2), dublin.doc.read<All>())
    }

    @Test
    fun javaAndKotlinReadEachOthersDocuments() {
        dublin.document("of kotlin").write(race)
        dublin.document("of java").write(javaRace)
        dublin.sendTo(madrid)

        assertEquals(javaRace, madrid.document("of kotlin").read(Records.Race::class.java))
        assertEquals(race, madrid.document("of java").read<Race>())
    }

    @Test
    fun javaAndKotlinReadEachOthersValues() {
        val kotlin = replica(1, Codec.builder().register<Race>(100).register<Lap>(101).build())
        val java = replica(2, Codec.builder().register(Records.Race::class.java, 100).register(Records.Lap::class.java, 101).build())
        kotlin.register<Race>("of kotlin").assign(race)
        java.register<Records.Race>("of java").assign(javaRace)
        exchange(kotlin, java)

        assertEquals(javaRace, java.register<Any>("of kotlin").value().get())
        assertEquals(race, kotlin.register<Any>("of java").value().get())
    }

    @Test
    fun durationsAreConvertedAsKotlinDoesIt() {
        val seed = 63L
        val random = Random(seed)
        val limits = listOf(4_611_686_018_426_999_999.nanoseconds, 4_611_686_018_427_000_000.nanoseconds, (Long.MAX_VALUE / 2 - 1).milliseconds)
        val lengths = List(100) { (random.nextLong() shr random.nextInt(64)).let { if (random.nextBoolean()) it.nanoseconds else it.milliseconds } }
        for (length in (lengths + limits + Duration.INFINITE).flatMap { listOf(it, -it) }) {
            dublin.doc.write(Lap(id, length))
            assertEquals(length.toJavaDuration(), dublin.doc.read(Records.Lap::class.java).length(), "seed $seed")
            assertEquals(length, dublin.doc.read<Lap>().length, "seed $seed")
        }
    }

    data class Total(@MergeAs(Kind.COUNTER) val time: Duration = Duration.ZERO)

    @Test
    fun aCounterOfDurationsAddsUp() {
        dublin.doc.write(Total(2.minutes))
        madrid.doc.write(Total(30.seconds))
        exchange(dublin, madrid)

        assertEquals(Total(150.seconds), dublin.doc.read<Total>())
    }

    data class Grown(val name: String, val pause: Duration, val since: Instant)

    data class Named(val name: String)

    @Test
    fun aHistoryTakesDefaultsOfTheseTypes() {
        val older = replica(1, Codec.builder().register<Named>(100).build())
        val history = ClassHistory.start("name").added("pause", 5.minutes).added("since", noon)
        val newer = replica(2, Codec.builder().register<Grown>(100, history).build())
        older.doc.write(Named("a"))
        older.register<Any>("value").assign(Named("a"))
        older.sendTo(newer)

        assertEquals(Grown("a", 5.minutes, noon), newer.doc.read<Grown>())
        assertEquals(Grown("a", 5.minutes, noon), newer.register<Any>("value").value().get())
    }

    data class Order(
        val first: Payment = Payment.Cash,
        @MergeAs(Kind.LIST) val all: List<Payment> = emptyList(),
        @MergeAs(Kind.REGISTER) val byName: Map<String, Payment> = emptyMap(),
    )

    sealed interface LaterPayment {
        data class Cash(val currency: String = "EUR") : LaterPayment

        data class Voucher(val code: String) : LaterPayment
    }

    data class LaterOrder(
        val first: LaterPayment,
        @MergeAs(Kind.LIST) val all: List<LaterPayment>,
        @MergeAs(Kind.REGISTER) val byName: Map<String, LaterPayment>,
    )

    @Test
    fun aCaseOfALaterVersionIsLeftOut_andKept() {
        val voucher = LaterPayment.Voucher("x")
        dublin.doc.write(LaterOrder(voucher, listOf(voucher, LaterPayment.Cash("GBP")), mapOf("a" to voucher)))
        dublin.sendTo(madrid)
        assertEquals(Order(all = listOf(Payment.Cash)), madrid.doc.read<Order>())

        madrid.doc.updateOrCreate<Order> { it.copy(all = it.all + Payment.Cash) }
        assertThrows<IncompatibleTypeException> { madrid.doc.updateOrCreate<Order> { it.copy(byName = mapOf("b" to Payment.Cash)) } }
        madrid.sendTo(dublin)

        val all = listOf(voucher, LaterPayment.Cash("GBP"), LaterPayment.Cash())
        assertEquals(LaterOrder(voucher, all, mapOf("a" to voucher)), dublin.doc.read<LaterOrder>())
    }

    @MergeAs(Kind.DOCUMENT)
    data class Ledger<P : Any>(
        @MergeAs(Kind.REGISTER) val byName: Map<String, P>,
        @MergeAs(Kind.REGISTER) val rows: List<List<P>>,
        @MergeAs(Kind.REGISTER) val columns: PersistentMap<String, PersistentList<P>>,
    )

    data class Shop(val ledger: Ledger<Payment>)

    data class LaterShop(val ledger: Ledger<LaterPayment>)

    @Test
    fun theUnchangedCasesInACollectionKeepThePropertiesOfALaterVersion() {
        val (pounds, euros) = listOf<LaterPayment>(LaterPayment.Cash("GBP"), LaterPayment.Cash())
        dublin.doc.write(LaterShop(Ledger(mapOf("a" to pounds), listOf(listOf(pounds)), persistentMapOf("a" to persistentListOf(pounds)))))

        dublin.doc.updateOrCreate<Shop> { (old) ->
            val columns = persistentMapOf("a" to persistentListOf<Payment>(Payment.Cash, Payment.Cash))
            Shop(Ledger(old.byName + ("b" to Payment.Cash), listOf(old.rows[0] + Payment.Cash), columns))
        }

        val both = persistentListOf(pounds, euros)
        assertEquals(Ledger(mapOf("a" to pounds, "b" to euros), listOf(both), persistentMapOf("a" to both)), dublin.doc.read<LaterShop>().ledger)
    }

    data class WithArray(val wanted: Array<Duration>)

    @Test
    fun anArrayOfDurationsIsRefused_withTheAdviceToUseAList() {
        val message = assertThrows<IllegalArgumentException> { dublin.doc.write(WithArray(arrayOf(Duration.ZERO))) }.message!!

        assertTrue("WithArray.wanted" in message && "Declare a List" in message, message)
    }

    data class Tagged(val id: Uuid, val payment: Payment, @MergeAs(Kind.REGISTER) val tags: PersistentSet<String>)

    @Test
    fun aRegisteredClassKeepsItsForm() {
        val codec = Codec.builder()
            .register<Payment.Cash>(100)
            .register(Uuid::class.java, 101, { it.toString() }, { Uuid.parse(it) })
            .register(PersistentSet::class.java, 102, { it.toList() }, { persistentSetOf<Any?>().addingAll(it) })
            .build()
        val (writer, reader) = listOf(replica(1, codec), replica(2, codec))
        val tagged = Tagged(id, Payment.Cash, persistentSetOf("a"))
        writer.doc.write(tagged)
        writer.sendTo(reader)

        assertEquals(listOf(id, Payment.Cash, setOf("a")), listOf("id", "payment", "tags").map { name -> reader.doc.read<Any> { it.at(name).value<Any>().get() } })
        assertEquals(tagged, reader.doc.read<Tagged>())
    }

    data class Contact(
        val id: Int,
        val email: Email = Email("a@b"),
        val age: Positive = Positive(1),
        val sender: Sender? = null,
        val others: Set<Email> = emptySet(),
        val boxed: Box<Email>? = null,
        val payment: Payment? = null,
    )

    data class Book(@MergeById("id") val contacts: List<Contact> = emptyList())

    private val invalidEdits = listOf<(org.crdt4j.document.Place) -> Unit>(
        { it.at("email").assign("ask Ann") },
        { it.at("age").assign(0) },
        { it.at("sender").assign("ask Ann") },
        { it.at("others").add("ask Ann") },
        { it.at("payment").assign(mapOf("Card" to mapOf("holder" to "ask Ann"))) },
    )

    @Test
    fun theInitBlockOfAValueClassRuns() {
        for (edit in invalidEdits) {
            val document = replica().doc
            document.write(Book(listOf(Contact(1), Contact(2))))
            document.update { edit(it.at("contacts", "2")) }

            assertEquals(Book(listOf(Contact(1))), document.read<Book>())
            assertEquals(1, document.hiddenParts(Book::class.java).size)
        }
        dublin.doc.update { it.at("boxed", "it").assign("ask Ann") }
        assertEquals(Contact(0), dublin.doc.read<Contact>())
    }

    @Test
    fun aRuleRefusesWhatAValueClassRefuses() = patiently {
        val checked = TestServer.builder().endpoint { spaces ->
            SpaceEndpoint.builder<String>(spaces, { token, _ -> Optional.of(token) }, { _, _ -> Access.WRITE })
                .rule(UploadRule.documents("doc", Book::class.java))
                .build()
        }
        checked.start().use { server ->
            val spaces = server.client("ann").spaces()
            for ((index, edit) in invalidEdits.withIndex()) {
                val space = spaces.space("book/$index")
                space.editAndSync { document("doc").write(Book(listOf(Contact(1)))) }
                assertThrows<SyncException> { space.editAndSync { document("doc").update { edit(it.at("contacts", "1")) } } }
            }
        }
    }

    @Test
    fun theInitBlockRunsInAValue() {
        val unchecked = replica(1, Codec.builder().register<Named>(100).build())
        val checked = replica(2, Codec.builder().register<Addressed>(100).build())
        unchecked.register<Any>("value").assign(Named("ask Ann"))

        assertThrows<IncompatibleTypeException> {
            unchecked.sendTo(checked)
            checked.register<Any>("value").value()
        }
    }

    data class Addressed(val name: Email)

    sealed interface Odd {
        class Ordinary : Odd
    }

    sealed interface Twice {
        data object Same : Twice

        sealed interface Inner : Twice {
            data object Same : Inner
        }
    }

    data class WithFile(val wanted: File? = null)

    data class WithRegex(@MergeAs(Kind.REGISTER) val wanted: List<Regex> = emptyList())

    data class WithFunction(@MergeByKey val wanted: Map<String, () -> Unit> = emptyMap())

    data class WithWholeItems(val wanted: Set<Address> = emptySet())

    data class WithOrdinaryCase(val wanted: Odd? = null)

    data class WithTwoOfOneName(val wanted: Twice? = null)

    data class WithSpecificList(@MergeAs(Kind.REGISTER) val wanted: ArrayList<Uuid>? = null)

    data class WithSealedKey(@MergeByKey val wanted: Map<Payment, Int> = emptyMap())

    @Test
    fun anUnsupportedTypeIsRefusedAtFirstUse_withItsProperty() {
        val empty = listOf(WithFunction(), WithOrdinaryCase(), WithTwoOfOneName(), WithSealedKey())
        for (value in empty) {
            val message = assertThrows<IllegalArgumentException>("$value") { dublin.doc.write(value) }.message!!
            assertTrue("${value.javaClass.name}.wanted" in message, message)
            assertThrows<IllegalArgumentException> { dublin.doc.find(value::class) }
        }
    }

    @Test
    fun anUnsupportedType_isRefusedAtTheFirstWrite_alsoWithoutAValue() {
        val emptyAndFilled = listOf(
            WithFile() to WithFile(File("a")),
            WithRegex() to WithRegex(listOf(Regex("a"))),
            WithWholeItems() to WithWholeItems(setOf(Address("Cork"))),
            WithSpecificList() to WithSpecificList(arrayListOf(id)),
        )
        for ((empty, filled) in emptyAndFilled) {
            val document = replica().doc
            for (record in listOf(empty, filled)) {
                val message = assertThrows<IllegalArgumentException>("$record") { document.write(record) }.message!!
                assertTrue("${record.javaClass.name}.wanted" in message, message)
            }
            assertEquals(null, document.find(empty::class))
        }
    }

    data class Forest(
        @MergeAs(Kind.REGISTER) val tree: Tree<Positive>,
        val lanes: IntRange,
        val letters: Set<CharRange>,
        @MergeAs(Kind.DOCUMENT) val best: Pair<Key, Duration>?,
    )

    data class Training(val start: Instant, @MergeById("id") val laps: PersistentList<Lap>, @MergeByKey val best: Map<Duration, Uuid>)

    @Test
    fun theLawsKnowTheseTypes() {
        Scale.seeds(30, 500).forEach(RecordLaws.of(Training::class.java)::check)
        Scale.seeds(8, 100).forEach(RecordLaws.of(Forest::class.java)::check)
    }
}
