// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.Optional
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.cancel
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.produceIn
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.joinAll
import kotlinx.coroutines.launch
import org.crdt4j.spaces.SpaceEndpoint
import org.crdt4j.spaces.store.MemoryStore
import org.crdt4j.spaces.sync.Access
import org.crdt4j.testkit.spaces.TestServer
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** How long flows last, and the flows of a client. */
class FlowsTest {
    data class Booking(val from: Int, val to: Int) {
        init {
            require(from <= to) { "ends before it begins" }
        }
    }

    data class Unchecked(val from: Int, val to: Int)

    @Test
    fun aValueThatCannotBeReadIsReported_andTheNextArrives() = patiently {
        val replica = replica()
        val document = replica.document("booking")
        document.write(Booking(1, 4))
        val failures = Channel<Exception>(Channel.UNLIMITED)
        val flows = listOf(
            document.watch<Booking> { failures.trySend(it) },
            replica.watch("", { failures.trySend(it) }) { document("booking").read<Booking>() },
        ).map { it.produceIn(this) }
        flows.forEach { assertEquals(Booking(1, 4), it.receive()) }

        document.write(Unchecked(6, 4))
        repeat(2) { assertEquals("ends before it begins", failures.receive().cause?.message) }
        document.write(Unchecked(2, 4))

        flows.forEach { assertEquals(Booking(2, 4), it.receive()) }
        replica.close()
        flows.forEach { assertTrue(it.receiveCatching().isClosed) }
    }

    @Test
    fun aClassThatCannotBeUsedEndsTheFlow() = patiently {
        assertThrows<IllegalArgumentException> { replica().document("text").watch<String> { throw it }.first() }
    }

    @Test
    fun allFlowsCompleteWhenTheSpacesAreClosed_alsoThoseThatStartLater() = patiently {
        listing().start().use { server ->
            val spaces = server.client("ann").spaces()
            val space = spaces.space("notes")
            val flows = listOf<Flow<*>>(
                space.document("booking").watch<Booking> { throw it },
                space.set<String>("tags").snapshots { throw it },
                space.watch("", { throw it }) { counter("visits").value() },
                space.statuses(),
                space.reports(),
                space.watchPresence(MutableStateFlow(mapOf("row" to "1"))),
                spaces.reports(),
                spaces.watchMySpaces(),
                spaces.watchSetAside(),
            )
            val collectors = flows.map { flow ->
                val hasValue = CompletableDeferred<Unit>()
                launch { flow.collect { hasValue.complete(Unit) } }.also { hasValue.await() }
            }

            spaces.close()

            collectors.joinAll()
            flows.forEach { it.toList() }
        }
    }

    @Test
    fun theSpacesOfTheUserArrive() = patiently {
        listing().start().use { server ->
            assertEquals(setOf("notes/ann"), server.client("ann").spaces().watchMySpaces().first())
        }
    }

    @Test
    fun aClientIsPresentUntilItsLastFlowEnds() = patiently {
        TestServer.start().use { server ->
            val ann = server.client("ann").space("notes")
            val seenByBob = MutableStateFlow<List<Pair<String, String?>>?>(null)
            val bob = launch {
                server.client("bob").space("notes").watchPresence().collect { all -> seenByBob.value = all.map { it.user() to it.state()["row"] } }
            }
            val row = MutableStateFlow(mapOf("row" to "1"))
            val screen = ann.watchPresence(row).produceIn(this)
            seenByBob.first { it == listOf("ann" to "1") }

            assertEquals(listOf("bob"), ann.watchPresence().first { it.isNotEmpty() }.map { it.user() })
            seenByBob.first { it == listOf("ann" to "1") }
            row.value = mapOf("row" to "2")
            seenByBob.first { it == listOf("ann" to "2") }
            screen.cancel()
            seenByBob.first { it.isNullOrEmpty() }
            bob.cancel()
        }
    }

    @Test
    fun workThatIsSetAsideComesAndGoes() = patiently {
        TestServer.start().use { server ->
            val spaces = server.offlineClient("ann", ::MemoryStore) { it }.spaces()
            val work = spaces.watchSetAside().produceIn(this)
            assertEquals(0, work.receive().size)
            spaces.space("notes").edit { counter("visits").increment() }

            spaces.space("notes").sync().reset()
            val piece = work.receive().single()
            assertEquals(setOf("visits"), piece.objects())
            piece.discard()

            do {
                val left = work.receive()
            } while (left.isNotEmpty())
            work.cancel()
        }
    }

    private fun listing() = TestServer.builder().endpoint { spaces ->
        SpaceEndpoint.builder<String>(spaces, { token, _ -> Optional.of(token) }, { _, _ -> Access.WRITE })
            .spacesOf { user -> listOf("notes/$user") }
            .build()
    }
}
