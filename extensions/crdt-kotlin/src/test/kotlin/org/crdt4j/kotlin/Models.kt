// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.time.Instant
import java.util.Optional
import kotlin.time.Duration.Companion.minutes
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout
import org.crdt4j.causality.ReplicaId
import org.crdt4j.codec.Codec
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.document.MergeByKey
import org.crdt4j.document.OrElse
import org.crdt4j.replica.Replica

data class Point(val to: String, val from: String, val stops: Int, val note: String?, val times: List<Long>)

@MergeAs(Kind.DOCUMENT)
data class Address(val city: String, val floor: Int = 0)

@MergeAs(Kind.DOCUMENT)
data class Step(val id: String, val title: String, val done: Boolean = false)

data class Job(
    val title: String,
    @OrElse("3") val priority: Int = 3,
    @MergeAs(Kind.COUNTER) val visits: Long = 0,
    @MergeAs(Kind.TEXT) val notes: String = "",
    var states: Set<Thread.State> = emptySet(), // the field of a var has a wildcard
    @MergeById("id") val steps: List<Step> = emptyList(),
    @MergeByKey val sites: Map<String, Address> = emptyMap(),
    val office: Address,
    val home: Address? = null,
    val owner: String? = null,
    val limit: Int? = null,
    @MergeAs(Kind.REGISTER) val aliases: List<String>? = null,
)

data class Settings(val theme: String = "light", val volume: Int = 5, val motto: String? = "hello")

@JvmInline
value class Town(val name: String)

@JvmInline
value class Route(val towns: List<Town>)

data class Tour(
    val visited: Set<Town>,
    @MergeByKey val distances: Map<Town, UInt>,
    @MergeAs(Kind.REGISTER) val routes: List<Route>,
    val seats: UInt? = null,
)

val TOUR = Tour(setOf(Town("Cork")), mapOf(Town("Bray") to 20u), listOf(Route(listOf(Town("Sligo")))), 4u)

val JAVA_TOUR = Records.Tour(setOf("Cork"), mapOf("Bray" to 20), listOf(listOf("Sligo")), 4)

val JOB =
    Job("roof", 3, 2, "leaks", setOf(Thread.State.NEW), listOf(Step("a", "climb")), mapOf("n" to Address("Sligo")), Address("Cork", 2))

val JAVA_JOB =
    Records.Job(
        "roof", 3, 2, "leaks", setOf(Thread.State.NEW), listOf(Records.Step("a", "climb", false)),
        mapOf("n" to Records.Address("Sligo", 0)), Records.Address("Cork", 2), Optional.empty(), null, null,
        Optional.empty(),
    )

/** Opens a replica whose bytes depend only on what is written. Of two concurrent assignments, that of the higher id wins. */
fun replica(id: Long = 1, codec: Codec = Codec.standard()): Replica =
    Replica.builder("replica-$id").parts().id(ReplicaId.of(id)).codec(codec).time { Instant.ofEpochSecond(1_700_000_000 + id) }.open()

fun Replica.sendTo(other: Replica) = deltasSince(other.version()).forEach { other.receive(it) }

fun exchange(one: Replica, other: Replica) {
    one.sendTo(other)
    other.sendTo(one)
}

fun patiently(test: suspend CoroutineScope.() -> Unit) = runBlocking { withTimeout(2.minutes, test) }
