// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.released

import java.nio.file.Path
import java.time.Instant
import kotlin.time.Duration
import kotlin.time.Duration.Companion.minutes
import org.crdt4j.kotlin.write
import org.crdt4j.replica.Replica

// These classes describe recorded data, so never change them.

sealed interface Delivery

data object Pickup : Delivery

data class Courier(val site: Site, val window: Duration, val note: String? = "ring") : Delivery

enum class Post : Delivery { LETTER, PARCEL }

@JvmInline
value class Locker(val number: Int) : Delivery

data class Shipment(val chosen: Delivery = Pickup, val offered: Set<Delivery> = emptySet())

val DELIVERIES: List<Delivery> = listOf(Pickup, Courier(Site("Cork", 0), 30.minutes, null), Post.PARCEL, Locker(7))

/** Wrote the export `0.5.0-cases.bin`, which has each kind of case of a sealed type. It was started like `StoringProgram.kt`. */
fun main(arguments: Array<String>) {
    Replica.builder("phone").time { Instant.parse("2020-01-01T00:00:00Z") }.open().use { replica ->
        DELIVERIES.forEachIndexed { index, chosen -> replica.document("shipment/$index").write(Shipment(chosen, DELIVERIES.toSet())) }
        replica.exportTo(Path.of(arguments[0]))
    }
}
