// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.HexFormat
import java.util.Optional
import java.util.SortedSet
import java.util.UUID
import kotlin.time.Duration.Companion.minutes
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.onEach
import kotlinx.coroutines.flow.take
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout
import org.crdt4j.causality.VersionVector
import org.crdt4j.codec.ClassHistory
import org.crdt4j.codec.Codec
import org.crdt4j.document.FieldName
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.document.MergeByKey
import org.crdt4j.house.Scale
import org.crdt4j.replica.Replica
import org.crdt4j.testkit.LawViolation
import org.crdt4j.testkit.RecordLaws
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertSame
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** Data classes as documents. */
class DocumentsTest {
    data class Note(val text: String = "", val id: UUID = UUID.randomUUID(), val start: Int = 0, val end: Int = start)

    data class Notes(@MergeById("id") val notes: List<Note> = emptyList())

    data class Profile(
        val name: String? = null,
        @MergeAs(Kind.DOCUMENT) val settings: Settings = Settings(),
        val office: Address = Address("Cork", 1),
    )

    data class Relocated(val town: String, val floor: Int, val zip: String? = null, val country: String = "IE")

    data class Holder(val held: ValuesTest.Ordinary? = null)

    data class Wrapped(val city: ValuesTest.City = ValuesTest.City("Cork"), val count: UInt = 4u)

    data class Shelf(@MergeByKey val jobs: Map<String, Job> = emptyMap(), val home: Address? = null, val name: String = "")

    data class Firm(val office: Address, val staff: Int)

    @MergeAs(Kind.DOCUMENT)
    data class Tick(val id: Int, var done: Boolean = false)

    data class Form(var name: String, val first: Tick?, @MergeById("id") val ticks: List<Tick>, @MergeByKey val byName: Map<String, Tick>)

    enum class Colour { RED }

    data class Lamp(val id: Int, val colour: Colour)

    data class Lamps(@MergeById("id") val lamps: List<Lamp>)

    data class Ticket(val id: Int, val state: String) {
        override fun equals(other: Any?) = other is Ticket && other.id == id

        override fun hashCode() = id
    }

    data class Page<T>(val first: T, val last: T?, @MergeById("id") val all: List<T>)

    data class Book(val ticks: Page<Tick>, val steps: Page<Step>)

    data class Specific(
        @MergeAs(Kind.REGISTER) val names: ArrayList<String>,
        @MergeAs(Kind.REGISTER) val sorted: SortedSet<String>,
        @MergeAs(Kind.REGISTER) val counts: HashMap<String, Int>,
    )

    @JvmInline
    value class Remark(val text: String?)

    data class Remarked(val first: Remark, val others: Set<Remark>)

    @JvmRecord
    data class OfEarlierRelease(val settings: Settings)

    data class Wide(
        val a0: Int = 1, val a1: Int = 1, val a2: Int = 1, val a3: Int = 1, val a4: Int = 1, val a5: Int = 1, val a6: Int = 1,
        val a7: Int = 1, val b0: Int = 1, val b1: Int = 1, val b2: Int = 1, val b3: Int = 1, val b4: Int = 1, val b5: Int = 1,
        val b6: Int = 1, val b7: Int = 1, val c0: Int = 1, val c1: Int = 1, val c2: Int = 1, val c3: Int = 1, val c4: Int = 1,
        val c5: Int = 1, val c6: Int = 1, val c7: Int = 1, val d0: Int = 1, val d1: Int = 1, val d2: Int = 1, val d3: Int = 1,
        val d4: Int = 1, val d5: Int = 1, val d6: Int = 1, val d7: Int = 2, val e0: Int = 3, val e1: Int = 4,
    )

    private val dublin = replica(1)
    private val madrid = replica(2)
    private val Replica.doc get() = document("doc")
    private val Replica.bytes get() = deltasSince(VersionVector.empty()).map { HexFormat.of().formatHex(it) }

    @Test
    fun aDataClassHasTheBytesOfTheRecord() {
        val java = replica(1)
        dublin.doc.write(JOB)
        java.doc.write(JAVA_JOB)
        assertEquals(java.bytes, dublin.bytes)

        val changed = JOB.copy(priority = 0, home = Address("Bray"), owner = "ann", limit = 0, aliases = emptyList())
        dublin.doc.write(changed)
        java.doc.write(
            with(JAVA_JOB) {
                val home = Optional.of(Records.Address("Bray", 0))
                Records.Job(title, 0, visits, notes, states, steps, sites, office, home, "ann", 0, Optional.of(emptyList()))
            },
        )
        assertEquals(java.bytes, dublin.bytes)
        assertEquals(changed, java.doc.read<Job>())

        dublin.doc.write(JOB)
        java.doc.write(JAVA_JOB)
        assertEquals(java.bytes, dublin.bytes)
        assertEquals(JOB, java.doc.read<Job>())
    }

    @Test
    fun concurrentChangesMergeByTheAnnotations() {
        dublin.doc.write(JOB)
        dublin.sendTo(madrid)
        dublin.doc.updateOrCreate<Job> { it.copy(visits = it.visits + 1, steps = listOf(it.steps[0].copy(title = "climb up"))) }
        madrid.doc.updateOrCreate<Job> { it.copy(visits = it.visits + 1, office = it.office.copy(floor = 0)) }
        madrid.doc.update { it.at("steps").records(Step::class.java, "id").update("a") { step -> step.copy(done = true) } }
        exchange(dublin, madrid)

        val merged = JOB.copy(visits = 4, steps = listOf(Step("a", "climb up", true)), office = Address("Cork", 0))
        assertEquals(merged, dublin.doc.read<Job>())
        assertEquals(merged, madrid.doc.read<Job>())
    }

    @Test
    fun absentFieldsHaveTheirDefaults() {
        assertNull(dublin.doc.find<Profile>())
        assertEquals(Profile(), dublin.doc.read<Profile>())
        assertEquals(Wrapped(), dublin.doc.read<Wrapped>())

        dublin.doc.update { it.at("e0").assign(9) }
        assertEquals(Wide(e0 = 9), dublin.doc.read<Wide>())
    }

    @Test
    fun whatIsWrittenIsRead_alsoByARecordWithoutTheDefaults() {
        val all = listOf("light", "").flatMap { theme ->
            listOf(5, 0).flatMap { volume -> listOf("hello", null).map { Settings(theme, volume, it) } }
        }
        for (first in all) {
            for (second in all) {
                val name = "$first $second"
                for (settings in listOf(first, second)) {
                    dublin.document(name).write(settings)
                    assertEquals(settings, dublin.document(name).read<Settings>())
                    assertEquals(settings.run { Records.Settings(theme, volume, motto) }, dublin.document(name).read<Records.Settings>())

                    val profile = Profile(null, settings, Address(settings.theme, settings.volume))
                    madrid.document(name).write(profile)
                    assertEquals(profile, madrid.document(name).read<Profile>())
                }
            }
        }
    }

    @Test
    fun aDefaultThatIsNoConstantIsStored() {
        lateinit var written: Note
        dublin.doc.updateOrCreate<Note> { it.copy(text = "milk").also { note -> written = note } }
        assertEquals(written, dublin.doc.read<Note>())

        dublin.doc.updateOrCreate<Note> { it.copy(start = 3) }
        assertEquals(written.copy(start = 3, end = 0), dublin.doc.read<Note>())

        val notes = Notes(listOf(Note(), Note("tea")))
        madrid.doc.write(notes)
        assertEquals(notes, madrid.doc.read<Notes>())
    }

    @Test
    fun generatedValuesThatWriteHasStoredWinOverTheDefaultsOfANewDevice() {
        data class Trip(val id: UUID = UUID.randomUUID(), @MergeById("id") val notes: List<Note> = emptyList())
        repeat(20) { name ->
            val created = Trip()
            dublin.document("$name").write(created)
            madrid.document("$name").items(Trip::notes, Note::id).add(Note("Vigo"))
            exchange(dublin, madrid)

            assertEquals(created.id, madrid.document("$name").read<Trip>().id)
        }
    }

    @Test
    fun aStoredDefaultLosesToAnEarlierAssignment() {
        dublin.doc.updateOrCreate<Profile> { it.copy(settings = it.settings.copy(volume = 0, motto = null), office = it.office.copy(city = "Bray")) }
        madrid.doc.updateOrCreate<Profile> { it.copy(settings = it.settings.copy(theme = "dark"), office = it.office.copy(floor = 0)) }
        exchange(dublin, madrid)

        assertEquals(Profile(null, Settings("dark", 0, null), Address("Bray", 0)), dublin.doc.read<Profile>())
        assertEquals(dublin.doc.read<Profile>(), madrid.doc.read<Profile>())
    }

    @Test
    fun anOlderCopyDoesNotUndoARemoval() {
        val read = Profile(name = "ann")
        dublin.doc.write(read)
        dublin.doc.updateOrCreate<Profile> { it.copy(name = null) }
        dublin.doc.write(read, read.copy(settings = Settings(volume = 1)))

        assertEquals(Profile(settings = Settings(volume = 1)), dublin.doc.read<Profile>())
    }

    @Test
    fun declaredChangesApply() {
        val history = ClassHistory.start("city", "floor").added("country", "UK").renamed("city", "town").added("zip", "none")
        val newer = replica(2, Codec.builder().register<Relocated>(100, history).build())
        dublin.doc.write(Records.Address("Cork", 2))
        dublin.sendTo(newer)
        assertEquals(Relocated("Cork", 2, "none", "UK"), newer.doc.read<Relocated>())

        newer.doc.updateOrCreate<Relocated> { it.copy(town = "Bray", zip = null) }
        newer.sendTo(dublin)
        assertEquals(Relocated("Bray", 2, null, "UK"), newer.doc.read<Relocated>())
        assertEquals(Records.Address("Bray", 2), dublin.doc.read<Records.Address>())
    }

    @Test
    fun aMissingValueIsRefusedWithItsName() {
        val refusal = assertThrows<IllegalStateException> { dublin.doc.read<Address>() }

        assertTrue("no value for [city]: give the parameter a default" in refusal.message!!, refusal.message)
    }

    @Test
    fun whatARemovalLeavesBesideAConcurrentChangeIsAbsent() {
        dublin.doc.write(Shelf(mapOf("a" to JOB, "b" to JOB), Address("Cork", 1)))
        dublin.sendTo(madrid)
        dublin.doc.write(Shelf(mapOf("b" to JOB)))
        madrid.doc.write(Shelf(mapOf("a" to JOB.copy(visits = 7, owner = "ann"), "b" to JOB), Address("Cork", 2), "top"))
        exchange(dublin, madrid)
        assertEquals(Shelf(mapOf("b" to JOB), null, "top"), dublin.doc.read<Shelf>())
        assertEquals(dublin.doc.read<Shelf>(), madrid.doc.find<Shelf>())

        val again = Shelf(mapOf("a" to JOB.copy(visits = 0, notes = ""), "b" to JOB), Address("Bray"))
        for (replica in listOf(dublin, madrid)) {
            replica.doc.updateOrCreate<Shelf> { again }
            assertEquals(again, replica.doc.read<Shelf>())
        }
        exchange(dublin, madrid)
        assertEquals(again, dublin.doc.read<Shelf>())
    }

    @Test
    fun aDocumentThatIsDeletedDuringAChangeIsNotFound() {
        dublin.doc.write(Firm(Address("Cork", 1), 1))
        dublin.sendTo(madrid)
        dublin.doc.delete()
        madrid.doc.write(Firm(Address("Cork", 2), 2))
        exchange(dublin, madrid)
        assertNull(dublin.doc.find<Firm>())
        assertNull(madrid.doc.find<Firm>())

        madrid.doc.write(Firm(Address("Bray"), 0))
        assertEquals(Firm(Address("Bray"), 0), madrid.doc.find<Firm>())
    }

    @Test
    fun aDocumentWithOnlyDefaultsThatIsDeletedBesideAnAdditionIsNotFound() {
        data class Diary(val title: String = "Diary", @MergeById("id") val notes: List<Note> = emptyList())
        dublin.doc.write(Diary("Spain"))
        dublin.sendTo(madrid)
        dublin.doc.delete()
        madrid.doc.items(Diary::notes, Note::id).add(Note("Vigo"))
        exchange(dublin, madrid)

        madrid.doc.updateOrCreate<Diary> { it }

        assertNull(madrid.doc.find<Diary>())
        assertEquals(Diary(), madrid.doc.read<Diary>())
        assertEquals(dublin.version(), madrid.version())
    }

    @Test
    fun aFirstUpdateStoresANewInstanceButNotItsArgument() {
        data class Vote(var isYes: Boolean = false)
        dublin.doc.updateOrCreate<Vote> { it }
        assertNull(dublin.doc.find<Vote>())

        dublin.doc.updateOrCreate<Vote> { it.copy(isYes = false) }
        assertEquals(Vote(false), dublin.doc.find<Vote>())
    }

    @Test
    fun aChangeInPlaceIsWritten() {
        data class Visit(@MergeAs(Kind.REGISTER) val headers: MutableMap<String, String> = mutableMapOf(), val scores: IntArray = IntArray(1))
        dublin.doc.updateOrCreate<Visit> { it.apply { headers["lang"] = "ga" } }
        assertEquals(mapOf("lang" to "ga"), dublin.doc.read<Visit>().headers)

        val own = Visit()
        dublin.doc.write(own)
        own.headers["lang"] = "es"
        own.scores[0]++
        dublin.doc.write(own)
        dublin.deltasSince(madrid.version()).forEach { madrid.receive(it) }
        madrid.doc.updateOrCreate<Visit> { it.apply { scores[0]++ } }
        madrid.deltasSince(dublin.version()).forEach { dublin.receive(it) }

        assertEquals(own.headers, madrid.doc.read<Visit>().headers)
        assertEquals(2, dublin.doc.read<Visit>().scores[0])
    }

    @Test
    fun aFormDoesNotUndoADeletion() {
        val shown = Firm(Address("Cork", 1), 1)
        dublin.doc.write(shown)
        dublin.doc.delete()

        dublin.doc.write(shown, Firm(Address("Cork", 2), 1))

        assertNull(dublin.doc.find<Firm>())
        assertEquals(emptySet<String>(), dublin.names())
    }

    @Test
    fun aRenamedPropertyIsReported() {
        data class Old(val title: String)
        data class New(val heading: String = "")
        dublin.doc.write(Old("Spain"))

        assertEquals(listOf(listOf("title")), dublin.doc.hiddenParts(New::class.java).keys.map { it.names() })
    }

    @Test
    fun anInstanceThatLacksANewParameterIsNotOverwritten() {
        madrid.doc.write(mapOf("id" to 1))
        assertNull(madrid.doc.find<Ticket>())
        assertThrows<IllegalStateException> { madrid.doc.write(Ticket(2, "open")) }

        madrid.doc.write(Ticket(1, "open"))
        assertEquals("open", madrid.doc.find<Ticket>()?.state)
    }

    @Test
    fun aWriteReplacesWhatARemovalLeavesBesideAnEditByPath() {
        dublin.doc.write(Shelf(home = Address("Cork", 1)))
        dublin.sendTo(madrid)
        dublin.doc.write(Shelf())
        madrid.doc.update { it.at("home", "floor").assign(2) }
        exchange(dublin, madrid)
        assertEquals(Shelf(), madrid.doc.read<Shelf>())

        madrid.doc.updateOrCreate<Shelf> { it.copy(home = Address("Bray")) }
        exchange(dublin, madrid)
        assertEquals(Address("Bray"), dublin.doc.read<Shelf>().home)
    }

    @Test
    fun aDataClassWithOnlyDefaultsThatIsRemovedDuringAChangeIsAbsent() {
        @MergeAs(Kind.DOCUMENT)
        data class Volume(val left: Int = 5, val right: Int = 5)

        data class Player(val name: String, val volume: Volume?)

        dublin.doc.write(Player("hall", Volume(1, 1)))
        dublin.sendTo(madrid)
        dublin.doc.write(Player("hall", null))
        madrid.doc.write(Player("hall", Volume(2, 1)))
        exchange(dublin, madrid)

        assertEquals(Player("hall", null), madrid.doc.read<Player>())
    }

    @Test
    fun aPartThatIsWrittenByPathIsAbsentAndKeptUntilItIsRemoved() {
        madrid.doc.update { it.at("floor").assign(2) }
        assertNull(madrid.doc.find<Address>())
        assertThrows<IllegalStateException> { madrid.doc.write(Address("Bray")) }
        madrid.doc.delete()
        madrid.doc.write(Address("Bray"))
        assertEquals(Address("Bray"), madrid.doc.find<Address>())

        dublin.doc.update { it.at("home", "floor").assign(2) }
        assertEquals(Shelf(), dublin.doc.read<Shelf>())
        assertThrows<IllegalStateException> { dublin.doc.updateOrCreate<Shelf> { it.copy(home = Address("Bray")) } }
        dublin.doc.update { it.at("home").remove() }
        dublin.doc.updateOrCreate<Shelf> { it.copy(home = Address("Bray")) }
        assertEquals(Address("Bray"), dublin.doc.read<Shelf>().home)
    }

    @Test
    fun anItemWithANewerConstantIsHiddenAndKept() {
        dublin.doc.write(Lamps(listOf(Lamp(1, Colour.RED), Lamp(2, Colour.RED))))
        dublin.doc.update { it.at("lamps", "2", "colour").assign("GREEN") }
        assertEquals(Lamps(listOf(Lamp(1, Colour.RED))), dublin.doc.read<Lamps>())

        dublin.doc.updateOrCreate<Lamps> { Lamps(emptyList()) }
        assertEquals(listOf(listOf("lamps", "2")), dublin.doc.hiddenParts(Lamps::class.java).keys.map { it.names() })
    }

    @Test
    fun aFlowShowsAChangeThatEqualsIgnores() = runBlocking<Unit> {
        dublin.doc.write(Ticket(1, "open"))
        val seen = dublin.doc.watch<Ticket> { throw it }.onEach { dublin.doc.write(Ticket(1, "closed")) }.take(2)

        assertEquals(listOf("open", "closed"), withTimeout(2.minutes) { seen.map { it!!.state }.toList() })
    }

    @Test
    fun updateIfPresentCreatesNothing() {
        assertFalse(dublin.doc.updateIfPresent<Settings> { it.copy(volume = 9) })
        assertFalse(dublin.doc.exists())

        dublin.doc.write(Settings())
        assertTrue(dublin.doc.updateIfPresent<Settings> { it.copy(volume = 9) })
        assertEquals(Settings(volume = 9), dublin.doc.read<Settings>())
    }

    @Test
    fun theLawsHoldForDataClasses() {
        for (type in listOf(Profile::class, Form::class, Firm::class, Wrapped::class, Ticket::class, Book::class)) {
            val laws = RecordLaws.of(type.java)
            Scale.seeds(10, 30).forEach(laws::check)
        }
        data class Rows(val rows: List<String>)
        assertEquals("NoSurprises", assertThrows<LawViolation> { RecordLaws.of(Rows::class.java).check() }.law())
    }

    @Test
    fun unchangedItemsAreTheSameObjects_unlessTheyHaveAVar() {
        dublin.doc.write(Book(Page(Tick(1), null, listOf(Tick(2))), Page(Step("a", "up"), null, listOf(Step("b", "down")))))
        val first = dublin.doc.read<Book>()
        first.ticks.first.done = true
        first.ticks.all[0].done = true
        dublin.doc.updateOrCreate<Book> { it.copy(steps = it.steps.copy(all = it.steps.all + Step("c", "out"))) }
        val second = dublin.doc.read<Book>()

        assertEquals(Page(Tick(1), null, listOf(Tick(2))), second.ticks)
        assertSame(first.steps.all[0], second.steps.all[0])
    }

    @Test
    fun anAssignmentInsideAnUpdateIsWritten() {
        dublin.doc.write(Form("old", Tick(1), listOf(Tick(2), Tick(3)), mapOf("a" to Tick(4))))
        dublin.doc.updateOrCreate<Form> { form ->
            form.name = "new"
            listOf(form.first!!, form.ticks[0], form.byName.getValue("a")).forEach { it.done = true }
            form
        }
        dublin.doc.update { it.at("ticks").records(Tick::class.java, "id").update(3) { tick -> tick.apply { done = true } } }
        dublin.sendTo(madrid)

        assertEquals(Form("new", Tick(1, true), listOf(Tick(2, true), Tick(3, true)), mapOf("a" to Tick(4, true))), madrid.doc.read<Form>())
    }

    @Test
    fun valueClassesAreStoredAsWhatTheyWrap() {
        val java = replica(1)
        dublin.doc.write(TOUR)
        java.doc.write(JAVA_TOUR)

        assertEquals(java.bytes, dublin.bytes)
        assertEquals(TOUR, java.doc.read<Tour>())
    }

    @Test
    fun aValueClassThatWrapsNullIsRefused() {
        assertThrows<IllegalArgumentException> { dublin.doc.write(Remarked(Remark(null), emptySet())) }
        assertThrows<IllegalArgumentException> { dublin.doc.write(Remarked(Remark("good"), setOf(Remark(null)))) }
        assertEquals(VersionVector.empty(), dublin.version())
    }

    @Test
    fun aCollectionHasItsDeclaredClassAtAPeer() {
        val specific = Specific(arrayListOf("ann"), sortedSetOf("z", "y"), hashMapOf("tea" to 2))
        dublin.doc.write(specific)
        dublin.sendTo(madrid)

        assertEquals(specific, madrid.doc.read<Specific>())
    }

    @Test
    fun aClassThatIsNeitherADataClassNorRegisteredIsRefused() {
        assertThrows<IllegalArgumentException> { dublin.doc.read<Holder>() }
        assertThrows<IllegalArgumentException> { dublin.doc.write("text") }
        assertThrows<IllegalArgumentException> { dublin.doc.write(Settings(), Address("Cork")) }
        assertEquals(Holder(), replica(1, Codec.builder().register(ValuesTest.Ordinary::class.java, 100).build()).doc.read<Holder>())
    }

    @Test
    fun inARecordADataClassRemainsARegister() {
        val document = replica(1, Codec.builder().register(Settings::class.java, 100).build()).doc
        document.write(OfEarlierRelease(Settings()))

        assertEquals(setOf(FieldName("settings", Kind.REGISTER)), document.snapshot().keys)
        assertEquals(OfEarlierRelease(Settings()), document.read<OfEarlierRelease>())
    }

    @Test
    fun aTransactionWritesDataClasses() {
        dublin.update { it.document("doc").write(JOB) }

        assertEquals(JOB, dublin.doc.find<Job>())
    }
}
