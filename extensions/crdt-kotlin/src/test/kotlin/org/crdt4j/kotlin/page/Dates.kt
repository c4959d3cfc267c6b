// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.page.dates

import kotlinx.datetime.LocalDate
import kotlinx.datetime.toJavaLocalDate
import org.crdt4j.codec.Codec
import org.crdt4j.document.MergeByKey
import org.crdt4j.kotlin.*
import org.crdt4j.replica.Replica

// snippet: kotlin-dates
val codec: Codec = Codec.builder()
    .register(LocalDate::class.java, 100, LocalDate::toString) { text: String -> LocalDate.parse(text) }
    .build()
// end

data class Trip(
    val start: LocalDate,
    val end: LocalDate? = null,
    @MergeByKey val hotels: Map<java.time.LocalDate, String> = emptyMap(), // a key cannot have a custom codec
)

fun main() {
    val (ann, bob) = listOf("ann", "bob").map { Replica.builder(it).codec(codec).open() }
    val start = LocalDate(2027, 5, 1)
    ann.document("trip").write(Trip(start, LocalDate(2027, 5, 9), mapOf(start.toJavaLocalDate() to "Ritz")))

    ann.deltasSince(bob.version()).forEach { bob.receive(it) }

    println(bob.document("trip").read<Trip>()) // prints Trip(start=2027-05-01, end=2027-05-09, hotels={2027-05-01=Ritz})
    listOf(ann, bob).forEach { it.close() }
}
