// SPDX-License-Identifier: Apache-2.0
package com.example.trip

import com.example.trip.model.FirstLamp
import com.example.trip.model.FirstRoom
import com.example.trip.model.FirstScore
import com.example.trip.model.Lamp
import com.example.trip.model.Room
import com.example.trip.model.Score
import org.crdt4j.kotlin.items
import org.crdt4j.kotlin.read
import org.crdt4j.kotlin.write
import org.crdt4j.spaces.Space

/** Prints what the second version of some classes reads from the data of the first. */
fun printUpgrade(space: Space) {
    val match = space.document("match")
    match.write(FirstScore(5, 2))
    println("Version 2 reads ${match.read<Score>()}")

    val room = space.document("room")
    room.write(FirstRoom(listOf(FirstLamp(1, 200u))))
    val lamps = room.items(Room::lamps, Lamp::id)
    lamps.add(Lamp(2, 300u, 40_000u))
    lamps.move(2, before = 1)
    println("The lamps have ${room.read<Room>().lamps.map { "${it.brightness} of ${it.limit}" }}")
}
