// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.released

import java.nio.file.Files
import java.nio.file.Path
import kotlin.time.Duration
import kotlin.time.Duration.Companion.minutes
import org.crdt4j.kotlin.read
import org.crdt4j.kotlin.updateOrCreate
import org.crdt4j.released.ReleasedVersion
import org.crdt4j.replica.Replica
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir
import org.junit.jupiter.params.ParameterizedClass
import org.junit.jupiter.params.provider.EnumSource

/**
 * Data classes that a release has stored are read with equal values, and can be changed. `StoringProgram.kt` wrote the export with the released
 * jars; never change it. If this test fails, users lose data.
 */
@ParameterizedClass
@EnumSource(ReleasedVersion::class, from = "V0_4_0")
class StoredDataClassesTest(private val release: ReleasedVersion) {
    private val replica = Replica.builder("today").codec(CODEC).open()

    @BeforeEach
    fun importTheExport(@TempDir directory: Path) {
        val file = directory.resolve("export")
        checkNotNull(javaClass.getResourceAsStream("$release-kotlin.bin")).use { Files.copy(it, file) }
        assertEquals(emptyList<Any>(), replica.importFrom(file))
    }

    @AfterEach
    fun close() = replica.close()

    @Test
    fun documentsHaveTheirValues() {
        (PROJECTS + ("edited" to EDITED)).forEach { (name, project) ->
            assertEquals(project, replica.document("project/$name").read<Project>(), name)
        }
    }

    @Test
    fun durationsInDocumentsHaveTheirValues() {
        DURATIONS.forEach { (name, length) -> assertEquals(Timer(length), replica.document("timer/$name").read<Timer>(), name) }
        SCHEDULES.forEach { (name, schedule) -> assertEquals(schedule, replica.document("schedule/$name").read<Schedule>(), name) }
    }

    @Test
    fun valuesAreEqual() {
        assertEquals(PROJECTS, replica.map<String, Project>("projects").snapshot())
        assertEquals(PAYMENTS, replica.list<Payment>("payments").snapshot())
        assertEquals(Stage.RUNNING, replica.register<Stage>("stage").value().orElseThrow())
    }

    @Test
    fun durationsInValuesAreEqual() {
        assertEquals(SCHEDULES, replica.map<String, Schedule>("schedules").snapshot())
        assertEquals(DURATIONS.values.map(::Timer).toSet(), replica.set<Timer>("timers").snapshot())
    }

    @Test
    fun anUpdateChangesTheStoredItemsAndKeepsTheRest() {
        val tasks = listOf(SURVEY.copy(effort = 1.minutes), BUILD.copy(done = true), PAINT)
        val changed = FULL.copy(visits = 6, tasks = tasks, readers = emptySet(), depots = FULL.depots - "south")

        replica.document("project/full").updateOrCreate<Project> { changed }

        assertEquals(changed, replica.document("project/full").read<Project>())
    }

    @Test
    fun storedDurationsAreFoundAsElementsAndKeysOfADocument() {
        val changed = SCHEDULE.copy(
            pause = null,
            steps = SCHEDULE.steps.drop(1) + 2.minutes,
            reminders = SCHEDULE.reminders - 5.minutes - Duration.INFINITE,
            labels = SCHEDULE.labels - Duration.ZERO + (5.minutes to "short"),
        )

        replica.document("schedule/full").updateOrCreate<Schedule> { changed }

        assertEquals(changed, replica.document("schedule/full").read<Schedule>())
    }

    @Test
    fun storedValuesWithADurationAreFoundAsElementsAndKeys() {
        val timers = replica.set<Timer>("timers")
        val names = replica.map<Timer, String>("names of timers")

        DURATIONS.forEach { (name, length) ->
            assertEquals(name, names.get(Timer(length)).orElseThrow())
            timers.remove(Timer(length))
        }

        assertEquals(emptySet<Timer>(), timers.snapshot())
    }
}
