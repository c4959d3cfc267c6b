// SPDX-License-Identifier: Apache-2.0
package com.example.trip

import com.example.trip.model.Address
import com.example.trip.model.Item
import com.example.trip.model.Ride
import java.net.URI
import kotlin.system.exitProcess
import kotlin.time.Duration.Companion.minutes
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.future.await
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout
import org.crdt4j.android.AppSpaces
import org.crdt4j.android.OkHttpNetwork
import org.crdt4j.codec.Codec
import org.crdt4j.kotlin.editAndSync
import org.crdt4j.kotlin.register
import org.crdt4j.kotlin.snapshots
import org.crdt4j.kotlin.updateOrCreate
import org.crdt4j.kotlin.write
import org.crdt4j.spaces.Spaces
import org.crdt4j.spaces.store.MemoryStore

/** Exchanges data classes with the server at the address of the first argument, which has Java records in their place. */
object KotlinMain {

    @JvmStatic
    fun main(arguments: Array<String>) {
        Main.claimToBeAndroid()
        val outcome = runCatching { runBlocking { withTimeout(3.minutes) { exchange(URI(arguments[0])) } } }
        outcome.exceptionOrNull()?.printStackTrace()
        exitProcess(if (outcome.isSuccess) 0 else 1)
    }

    private suspend fun exchange(server: URI) {
        val app = AppSpaces.of {
            Spaces.builder("phone")
                .codec(Codec.builder().register<Item>(100).register<Model.Urgency>(101).build())
                .server(OkHttpNetwork.to(server)) { "ann" }
                .store(MemoryStore())
                .open()
        }
        app.open("kotlin").use { open ->
            val space = open.space().await()
            val items = space.movableList<Item>("items")
            println(items.snapshots { throw it }.first { it.isNotEmpty() })
            space.editAndSync {
                items.add(Item("bread"))
                document("address").write(Address(city = "York"))
                document("ride").updateOrCreate<Ride> { it.next() }
                printUpgrade(this)
            }
        }
    }
}
