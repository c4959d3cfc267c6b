// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.released

import java.time.Instant
import java.util.UUID
import kotlin.time.Duration
import kotlin.time.Duration.Companion.days
import kotlin.time.Duration.Companion.hours
import kotlin.time.Duration.Companion.microseconds
import kotlin.time.Duration.Companion.milliseconds
import kotlin.time.Duration.Companion.minutes
import kotlin.time.Duration.Companion.nanoseconds
import kotlin.time.Duration.Companion.seconds
import org.crdt4j.codec.Codec
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.document.MergeByKey
import org.crdt4j.kotlin.register

// The classes and the instances in the files of the releases. They describe recorded data, so never change them.

enum class Stage { PLANNED, RUNNING, DONE }

@JvmInline
value class Email(val text: String)

@JvmInline
value class Cents(val amount: Long)

@JvmInline
value class Timeout(val length: Duration)

@MergeAs(Kind.DOCUMENT)
data class Site(val city: String, val floor: Int = 1)

data class Task(val id: UUID, val title: String, val done: Boolean = false, val effort: Duration = 30.minutes)

data class Project(
    val name: String,
    val site: Site,
    val owner: Email,
    val stage: Stage = Stage.PLANNED,
    val budget: Cents = Cents(500),
    val priority: Int = 3,
    val isPublic: Boolean = true,
    val motto: String? = "onwards",
    val deputy: Email? = null,
    val branch: Site? = null,
    val due: Instant? = null,
    val seats: UInt = 0u,
    @MergeAs(Kind.REGISTER) val aliases: List<String>? = null,
    val readers: Set<Email> = emptySet(),
    @MergeAs(Kind.REGISTER) val costs: Map<Stage, Cents> = emptyMap(),
    @MergeAs(Kind.COUNTER) val visits: Long = 0,
    @MergeAs(Kind.TEXT) val notes: String = "",
    @MergeById("id") val tasks: List<Task> = emptyList(),
    @MergeByKey val depots: Map<String, Site> = emptyMap(),
)

data class Timer(val length: Duration)

data class Schedule(
    val pause: Duration? = null,
    val warning: Duration = 10.seconds,
    val timeout: Timeout = Timeout(Duration.ZERO),
    val timer: Timer? = null,
    @MergeAs(Kind.REGISTER) val laps: List<Duration> = emptyList(),
    val reminders: Set<Duration> = emptySet(),
    @MergeAs(Kind.REGISTER) val limits: Map<String, Duration> = emptyMap(),
    @MergeAs(Kind.LIST) val steps: List<Duration> = emptyList(),
    @MergeByKey val quotas: Map<String, Duration> = emptyMap(),
    @MergeByKey val labels: Map<Duration, String> = emptyMap(),
)

sealed interface Payment

data class Card(val holder: Email, val amount: Cents) : Payment

data object Cash : Payment

val CODEC: Codec = Codec.builder()
    .register<Stage>(100)
    .register<Site>(101)
    .register<Task>(102)
    .register<Project>(103)
    .register<Timer>(104)
    .register<Schedule>(105)
    .register<Card>(106)
    .register<Cash>(107)
    .build()

val SURVEY = Task(UUID(0, 1), "survey", done = true, effort = 2.hours)
val BUILD = Task(UUID(0, 2), "build")
val PAINT = Task(UUID(0, 3), "paint", effort = Duration.ZERO)

val WITH_DEFAULTS = Project("Shed", Site("Cork"), Email("ann@example.org"))

/** Has zero, false and null where the defaults are other values. */
val WITH_ZEROS = WITH_DEFAULTS.copy(site = Site("Cork", 0), budget = Cents(0), priority = 0, isPublic = false, motto = null)

val FULL = Project(
    name = "Bridge",
    site = Site("Sligo", 4),
    owner = Email("bob@example.org"),
    stage = Stage.RUNNING,
    budget = Cents(-1_250),
    priority = 7,
    motto = "across",
    deputy = Email("cyd@example.org"),
    branch = Site("Bray"),
    due = Instant.parse("2020-05-01T12:00:00.000000123Z"),
    seats = UInt.MAX_VALUE,
    aliases = listOf("span", "crossing"),
    readers = setOf(Email("dan@example.org"), Email("eve@example.org")),
    costs = mapOf(Stage.PLANNED to Cents(10), Stage.DONE to Cents(0)),
    visits = 5,
    notes = "Steel",
    tasks = listOf(SURVEY, BUILD),
    depots = mapOf("north" to Site("Derry", 2), "south" to Site("Cobh")),
)

/** What an update has made of [FULL]. */
val EDITED = FULL.copy(
    stage = Stage.DONE,
    deputy = null,
    branch = null,
    readers = setOf(Email("eve@example.org")),
    visits = 8,
    notes = "Steel and stone",
    tasks = listOf(BUILD.copy(effort = 3.days), PAINT, SURVEY),
    depots = mapOf("north" to Site("Derry", 3)),
)

/** Kotlin keeps a duration of more than about 146 years in milliseconds, and a shorter one in nanoseconds. */
val DURATIONS: Map<String, Duration> = mapOf(
    "zero" to Duration.ZERO,
    "nanoseconds" to 1.nanoseconds,
    "microseconds" to 7.microseconds,
    "milliseconds" to 250.milliseconds,
    "seconds" to 45.seconds,
    "minutes" to 5.minutes,
    "hours" to 36.hours,
    "days" to 400.days,
    "centuries" to 100_000.days + 1.milliseconds,
    "negative" to (-90).seconds,
    "negative centuries" to (-100_000).days,
    "infinite" to Duration.INFINITE,
    "negative infinite" to -Duration.INFINITE,
)

val SCHEDULE = Schedule(
    pause = 15.minutes,
    warning = Duration.ZERO,
    timeout = Timeout(30.seconds),
    timer = Timer((-1).hours),
    laps = DURATIONS.values.toList(),
    reminders = DURATIONS.values.toSet(),
    limits = DURATIONS,
    steps = DURATIONS.values.toList(),
    quotas = DURATIONS,
    labels = DURATIONS.entries.associate { it.value to it.key },
)

val PROJECTS: Map<String, Project> = mapOf("defaults" to WITH_DEFAULTS, "zeros" to WITH_ZEROS, "full" to FULL)

val SCHEDULES: Map<String, Schedule> = mapOf(
    "defaults" to Schedule(),
    "zero pause" to Schedule(pause = Duration.ZERO),
    "infinite pause" to Schedule(pause = Duration.INFINITE),
    "full" to SCHEDULE,
)

val PAYMENTS: List<Payment> = listOf(Card(Email("ann@example.org"), Cents(995)), Cash)
