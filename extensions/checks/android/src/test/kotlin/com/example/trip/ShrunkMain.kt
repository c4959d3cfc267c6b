// SPDX-License-Identifier: Apache-2.0
package com.example.trip

import com.example.trip.model.Address
import com.example.trip.model.Item
import com.example.trip.model.Ride
import java.net.URI
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.TimeUnit
import kotlin.system.exitProcess
import org.crdt4j.android.AppSpaces
import org.crdt4j.android.OkHttpNetwork
import org.crdt4j.codec.Codec
import org.crdt4j.kotlin.updateOrCreate
import org.crdt4j.kotlin.write
import org.crdt4j.spaces.Spaces
import org.crdt4j.spaces.store.MemoryStore

/** Does what [KotlinMain] does, but without coroutines, which are no part of the size that is measured after R8. */
object ShrunkMain {

    /** The rules of the app do not keep this. */
    data class Forgotten(val to: String, val from: String)

    @JvmStatic
    fun main(arguments: Array<String>) {
        Main.claimToBeAndroid()
        Main.tryToRegister("A data class") { it.registerAsRecord(Forgotten::class.java, 100, null) }
        try {
            exchange(URI(arguments[0]))
            exitProcess(0)
        } catch (failure: Throwable) {
            failure.printStackTrace()
            exitProcess(1)
        }
    }

    private fun exchange(server: URI) {
        val store = MemoryStore()
        val codec = Codec.builder().registerAsRecord(Item::class.java, 100, null).register(Model.Urgency::class.java, 101).build()
        val app = AppSpaces.of { Spaces.builder("phone").codec(codec).server(OkHttpNetwork.to(server)) { "ann" }.store(store).open() }
        app.open("kotlin").use { open ->
            val space = open.space().get(3, TimeUnit.MINUTES)
            val items = space.movableList<Item>("items")
            val arrived = CompletableFuture<Unit>()
            space.onChange("items") { arrived.complete(Unit) }
            if (items.size() == 0) {
                arrived.get(3, TimeUnit.MINUTES)
            }
            println(items.snapshot())
            items.add(Item("bread"))
            space.document("address").write(Address(city = "York"))
            space.document("ride").updateOrCreate<Ride> { it.next() }
            printUpgrade(space)
        }
        app.sendAll(Duration.ofMinutes(3)).get()
    }
}
