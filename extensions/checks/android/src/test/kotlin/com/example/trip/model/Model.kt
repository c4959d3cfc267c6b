// SPDX-License-Identifier: Apache-2.0
package com.example.trip.model

import com.example.trip.Model.Urgency
import kotlin.time.Duration
import kotlin.time.Duration.Companion.minutes
import kotlin.time.Instant
import kotlin.uuid.Uuid
import kotlinx.serialization.Serializable
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById

data class Item(val title: String, val note: String = "", val amount: Int = 1, val urgency: Urgency = Urgency.TODAY)

@MergeAs(Kind.DOCUMENT)
data class Address(val street: String = "High Street", val city: String = "")

@JvmInline
value class Seat(val name: String) {
    init {
        require(name.isNotEmpty())
    }
}

sealed interface Fare {
    data object Free : Fare

    data class Paid(val seat: Seat, val cents: Int) : Fare
}

data class Ride(
    val id: Uuid,
    val start: Instant,
    val length: Duration,
    val fare: Fare,
    val cars: IntRange,
    @MergeAs(Kind.DOCUMENT) val stop: Pair<String, Int>,
) {
    /** Returns a ride that depends on all parts of this one. */
    fun next() = copy(start = start + length, length = length + 1.minutes, fare = Fare.Paid(Seat("$fare ${stop.first}"), cars.last))
}

data class FirstScore(val home: Int, val away: Int)

@Serializable
data class Score(val home: Int = 0, val away: Int = 0, val period: Int = 1)

data class FirstLamp(val id: Int, val brightness: UByte)

data class Lamp(val id: Int, val brightness: UInt, val limit: UShort? = null)

data class FirstRoom(@MergeById("id") val lamps: List<FirstLamp>)

data class Room(@MergeById("id") val lamps: List<Lamp>)
