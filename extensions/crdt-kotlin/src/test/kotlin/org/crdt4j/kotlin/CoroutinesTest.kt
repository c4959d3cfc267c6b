// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.Optional
import java.util.function.Consumer
import java.util.function.Function
import kotlin.concurrent.thread
import kotlin.time.Duration
import kotlin.time.Duration.Companion.minutes
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.async
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.produceIn
import kotlinx.coroutines.launch
import org.crdt4j.codec.Codec
import org.crdt4j.replica.ReplicaObjects
import org.crdt4j.replica.Transaction
import org.crdt4j.spaces.SpaceEndpoint
import org.crdt4j.spaces.Spaces
import org.crdt4j.spaces.store.MemoryStore
import org.crdt4j.spaces.sync.Access
import org.crdt4j.spaces.sync.SyncException
import org.crdt4j.spaces.sync.SyncStatus
import org.crdt4j.spaces.sync.UploadRule
import org.crdt4j.testkit.spaces.TestServer
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertNotSame
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** Flows and suspending functions, at replicas and between clients and a server. */
class CoroutinesTest {
    @Test
    fun snapshotsDoNotChange() = patiently {
        val tags = replica().set<String>("tags")
        val snapshots = tags.snapshots { throw it }.produceIn(this)
        val first = snapshots.receive()
        tags.add("new")

        assertEquals(setOf("new"), snapshots.receive())
        assertEquals(emptySet<String>(), first)
        snapshots.cancel()
    }

    @Test
    fun aLiveViewIsEmittedAsASnapshot() = patiently {
        val replica = replica()
        val lists = replica.watch("items", { throw it }) { list<String>("items").elements() }.distinctUntilChanged().produceIn(this)
        val first = lists.receive()
        replica.list<String>("items").add("milk")

        assertEquals(listOf("milk"), lists.receive())
        assertEquals(emptyList<String>(), first)
        lists.cancel()
    }

    @Test
    fun aQuerySeesNoPartOfATransaction() = patiently {
        val replica = replica()
        assertEquals(0L, replica.watch("", { throw it }) { sumDuringATransfer(this, replica::update) }.first())
        Spaces.builder("app").store(MemoryStore()).open().use { spaces ->
            val space = spaces.load("bank")
            assertEquals(0L, space.watch("", { throw it }) { sumDuringATransfer(this, space::update) }.first())
            assertNull(space.watch("", { throw it }) { register<String>("note").value().orElse(null) }.first())
            space.watch("", { throw it }) { counter("to").value() }.first { it > 0 }
            assertEquals(listOf("to"), space.watch("", { throw it }) { names("t", "", 10) }.first())
        }
        replica.watch("", { throw it }) { names("t").toList() }.first { it == listOf("to") }
    }

    /* Between its two reads, another thread makes a transaction, or gets as far as it can. */
    private fun sumDuringATransfer(objects: ReplicaObjects, update: (Consumer<Transaction>) -> Unit): Long {
        val from = objects.counter("from").value()
        val transfer = thread {
            update(
                Consumer {
                    it.counter("from").decrement()
                    it.counter("to").increment()
                },
            )
        }
        while (transfer.state == Thread.State.RUNNABLE) {
            Thread.yield()
        }
        return from + objects.counter("to").value()
    }

    @Test
    fun aDocumentIsNullWhileItDoesNotExist() = patiently {
        val document = replica().document("job")
        val jobs = document.watch<Job> { throw it }.produceIn(this)
        assertNull(jobs.receive())
        document.write(JOB)
        assertEquals(JOB, jobs.receive())
        document.delete()
        assertNull(jobs.receive())
        jobs.cancel()
    }

    @Test
    fun theLastOfManyChangesArrives() = patiently {
        val counter = replica().counter("clicks")
        val last = async(start = CoroutineStart.UNDISPATCHED) { counter.snapshots { throw it }.first { it == 1_000L } }
        repeat(1_000) { counter.increment() }

        assertEquals(1_000L, last.await())
    }

    @Test
    fun aTokenIsAwaited() = patiently {
        val dublin = replica(1)
        val madrid = replica(2)
        dublin.counter("orders").increment()
        val token = dublin.readToken()
        assertFalse(madrid.await(token, Duration.ZERO))

        val arrived = async(start = CoroutineStart.UNDISPATCHED) { madrid.await(token, Duration.INFINITE) }
        dublin.sendTo(madrid)
        assertTrue(arrived.await())
    }

    @Test
    fun aKotlinClientWorksWithAJavaServer() = patiently {
        val java = TestServer.builder().spaces { it.codec(Codec.builder().register(Records.Settings::class.java, 100).build()) }
        java.endpoint(endpointWith(UploadRule.documents("job", Records.Job::class.java))).start().use { server ->
            val codec = Codec.builder().register<Settings>(100).build()
            val client = server.offlineClient("ann", ::MemoryStore) { it.codec(codec) }
            val space = client.spaces().load("work")
            space.edit {
                document("job").write(JOB)
                register<Settings>("settings").assign(Settings())
            }
            space.statuses().first { it.state() == SyncStatus.State.OFFLINE && it.hasUnsent() }
            client.goOnline()
            client.spaces().sendAll(Duration.INFINITE)

            val atServer = server.spaces().load("work")
            assertEquals(JAVA_JOB, atServer.document("job").read(Records.Job::class.java))
            assertEquals(Records.Settings("light", 5, "hello"), atServer.register<Any>("settings").value().get())

            val token = atServer.edit {
                register<Any>("settings").assign(Records.Settings("dark", 0, null))
                readToken()
            }
            assertTrue(atServer.await(token, Duration.INFINITE))
            space.register<Settings>("settings").snapshots { throw it }.first { it == Optional.of(Settings("dark", 0, null)) }
            space.awaitSynced()
            space.reports().first { it.status().state() == SyncStatus.State.STORED }
            client.spaces().reports().first { it.status().state() == SyncStatus.State.STORED }
        }
    }

    @Test
    fun aRuleTakesADataClass_andItsRefusalIsThrown() = patiently {
        TestServer.builder().endpoint(endpointWith(UploadRule.readOnly("settings", Settings::class.java, "volume"))).start().use { server ->
            val space = server.client("ann").spaces().load("home")
            space.editAndSync { document("settings").write(Settings(theme = "dark")) }
            assertEquals(Settings(theme = "dark"), server.space("home").document("settings").read<Settings>())

            assertThrows<SyncException> { space.editAndSync { document("settings").updateOrCreate<Settings> { it.copy(volume = 0) } } }
        }
    }

    @Test
    fun changesRunOffTheCallingThread_andStayIfTheWaitIsCancelled() = patiently {
        TestServer.start().use { server ->
            val client = server.offlineClient("ann", ::MemoryStore) { it }
            val space = client.spaces().load("home")
            assertNotSame(Thread.currentThread(), space.edit { Thread.currentThread() })
            assertThrows<ArithmeticException> { space.edit { Math.addExact(Int.MAX_VALUE, 1) } }

            val waiting = launch { space.editAndSync { counter("orders").increment() } }
            space.watch("", { throw it }) { counter("orders").value() }.first { it == 1L }
            waiting.cancelAndJoin()
            client.goOnline()
            client.spaces().sendAll(2.minutes)

            assertEquals(1, server.space("home").counter("orders").value())
        }
    }

    @Test
    fun theStoreOfAFormerPlainClassOpens() = patiently {
        val store = MemoryStore()
        fun open(codec: Codec.Builder) = Spaces.builder("app").store(store).codec(codec.build()).open()
        open(Codec.builder().register(Settings::class.java, 100)).use { spaces ->
            spaces.load("home").edit { set<Settings>("presets").addAll(listOf(Settings(), Settings("dark"))) }
        }
        open(Codec.builder().register<Settings>(100)).use { spaces ->
            spaces.load("home").edit {
                set<Settings>("presets").remove(Settings())
                set<Settings>("presets").add(Settings(volume = 0))
            }
        }

        open(Codec.builder().register<Settings>(100)).use { spaces ->
            assertEquals(setOf(Settings("dark"), Settings(volume = 0)), spaces.load("home").set<Settings>("presets").snapshot())
        }
    }

    private fun endpointWith(rule: UploadRule<String>) = Function { spaces: Spaces ->
        SpaceEndpoint.builder<String>(spaces, { token, _ -> Optional.of(token) }, { _, _ -> Access.WRITE }).rule(rule).build()
    }
}
