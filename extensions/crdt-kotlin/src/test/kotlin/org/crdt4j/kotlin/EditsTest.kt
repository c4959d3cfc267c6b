// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.concurrent.CompletableFuture
import java.util.concurrent.CountDownLatch
import kotlin.concurrent.thread
import kotlin.time.Duration
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.cancel
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.crdt4j.spaces.Spaces
import org.crdt4j.spaces.store.MemoryStore
import org.crdt4j.testkit.spaces.TestServer
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** Edits are made in the order of their calls, and each call is carried out. */
class EditsTest {
    private val store = MemoryStore()

    private fun open() = Spaces.builder("phone").store(store).open()

    private fun stored() = open().use { it.space("notes").list<Int>("calls").snapshot() }

    @Test
    fun allFormsShareOneOrder_alsoThroughSeveralHandles() = patiently {
        TestServer.start().use { server ->
            val spaces = server.offlineClient("ann", ::MemoryStore) { it }.spaces()
            val calls = List(300) { call ->
                launch {
                    val space = spaces.space("notes")
                    when (call % 3) {
                        0 -> space.edit { list<Int>("calls").add(call) }
                        1 -> space.submit { list<Int>("calls").add(call) }
                        else -> space.editAndSync { list<Int>("calls").add(call) }
                    }
                }
            }

            assertEquals((0..<300).toList(), spaces.space("notes").list<Int>("calls").snapshots { throw it }.first { it.size == 300 })
            calls.forEach { it.cancelAndJoin() }
        }
    }

    @Test
    fun loadingASpaceThatIsInMemoryKeepsTheOrder() = patiently {
        open().use { spaces ->
            spaces.load("notes")
            repeat(100) { call ->
                launch(start = CoroutineStart.UNDISPATCHED) { spaces.load("notes").edit { list<Int>("calls").add(call) } }.cancelAndJoin()
            }
        }
        assertEquals((0..<100).toList(), stored())
    }

    @Test
    fun cancellingEndsOnlyTheWait_andASlowEditDelaysOnlyItsSpace() = patiently {
        val slow = CountDownLatch(1)
        open().use { spaces ->
            repeat(100) { spaces.space("slow/$it").submit { slow.await() } }
            val notes = spaces.space("notes")
            notes.submit { slow.await() }
            launch(start = CoroutineStart.UNDISPATCHED) { notes.edit { list<Int>("calls").add(1) } }.cancelAndJoin()
            launch {
                cancel()
                notes.edit { list<Int>("calls").add(2) }
            }.join()

            assertEquals(7, spaces.space("other").edit { 7 })
            assertEquals(emptyList<Int>(), notes.list<Int>("calls").snapshot())
            slow.countDown()
            assertEquals(listOf(1, 2), notes.edit { list<Int>("calls").snapshot() })
        }
    }

    @Test
    fun closingWaitsForTheEditsThatWereCalled_andRefusesLaterOnes() = patiently {
        val slow = CountDownLatch(1)
        val spaces = open()
        val notes = spaces.space("notes")
        notes.submit { slow.await() }
        repeat(3) { call -> notes.submit { list<Int>("calls").add(call) } }

        val closing = thread { spaces.close() }
        while (closing.state == Thread.State.RUNNABLE) Thread.yield()
        slow.countDown()
        closing.join()

        val failure = CompletableDeferred<Throwable>()
        notes.submit({ failure.complete(it) }) { list<Int>("calls").add(9) }
        assertTrue(failure.await() is IllegalStateException)
        assertThrows<IllegalStateException> { notes.edit { list<Int>("calls").add(9) } }
        assertEquals(listOf(0, 1, 2), stored())
    }

    @Test
    fun aFailedEditIsReported_andTheNextIsMade() = patiently {
        open().use { spaces ->
            val failure = CompletableDeferred<Throwable>()
            spaces.space("notes").submit({ failure.complete(it) }) { error("refused") }
            spaces.space("notes").submit { list<Int>("calls").add(1) }

            assertEquals("refused", failure.await().message)
        }
        assertEquals(listOf(1), stored())
    }

    @Test
    fun anInterruptOfOneEditDoesNotReachTheNext() = patiently {
        open().use { spaces ->
            val notes = spaces.space("notes")
            val isInterrupted = CompletableDeferred<Boolean>()
            notes.submit {
                // These two wait together, so one thread makes them in one turn.
                submit { Thread.currentThread().interrupt() }
                submit { isInterrupted.complete(Thread.currentThread().isInterrupted) }
            }

            assertEquals(false, isInterrupted.await())
        }
    }

    @Test
    fun sendingIncludesTheEditsThatWait() = patiently {
        TestServer.start().use { server ->
            val spaces = server.client("ann").spaces()
            val waits = listOf<suspend () -> Unit>({ spaces.sendAll(Duration.INFINITE) }, { spaces.space("notes").awaitSynced() })
            for ((round, wait) in waits.withIndex()) {
                val slow = CountDownLatch(1)
                spaces.space("notes").submit { slow.await() }
                spaces.space("notes").submit { counter("edits").increment() }
                val sent = launch(start = CoroutineStart.UNDISPATCHED) { wait() }
                spaces.space("other").awaitSynced()
                slow.countDown()
                sent.join()

                assertEquals(round + 1L, server.space("notes").counter("edits").value())
            }
        }
    }

    @Test
    fun aListenerMayWaitForAnEdit_andAnUnconfinedCallerDelaysNone() = patiently {
        open().use { spaces ->
            val notes = spaces.space("notes")
            notes.onChange("source") { runBlocking { notes.edit { counter("copy").increment() } } }.use {
                notes.edit { counter("source").increment() }
            }
            withContext(Dispatchers.Unconfined) {
                assertThrows<IllegalStateException> { notes.edit { error("refused") } }
                val next = CompletableFuture<Long>()
                notes.submit { next.complete(counter("copy").value()) }
                assertEquals(1, next.get())
            }
        }
    }
}
