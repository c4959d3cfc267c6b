// SPDX-License-Identifier: Apache-2.0
// Needs io.ktor:ktor-server-websockets, and an engine such as io.ktor:ktor-server-cio.
package org.crdt4j.kotlin.page.ktor

import io.ktor.server.application.install
import io.ktor.server.application.log
import io.ktor.server.cio.CIO
import io.ktor.server.engine.embeddedServer
import io.ktor.server.request.queryString
import io.ktor.server.routing.Route
import io.ktor.server.routing.application
import io.ktor.server.routing.routing
import io.ktor.server.websocket.WebSocketServerSession
import io.ktor.server.websocket.WebSockets
import io.ktor.server.websocket.webSocket
import io.ktor.websocket.CloseReason
import io.ktor.websocket.Frame
import io.ktor.websocket.WebSocketSession
import java.net.URI
import java.util.Optional
import java.util.concurrent.atomic.AtomicLong
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.crdt4j.kotlin.*
import org.crdt4j.spaces.SpaceEndpoint
import org.crdt4j.spaces.Spaces
import org.crdt4j.spaces.socket.Handshake
import org.crdt4j.spaces.socket.SocketConnection
import org.crdt4j.spaces.socket.SocketEndpoint
import org.crdt4j.spaces.store.MemoryStore
import org.crdt4j.spaces.sync.Access

/** Serves an endpoint at a path. The calls of an endpoint may block, so they run on [Dispatchers.IO]. */
fun Route.endpoint(path: String, endpoint: SocketEndpoint) {
    application.launch(Dispatchers.IO) {
        while (true) {
            runCatching(endpoint::tick).onFailure { application.log.error("the tick of $path has failed", it) }
            delay(100)
        }
    }
    webSocket(path) { serve(endpoint) }
}

/** Passes the binary messages of one socket to an endpoint, until the socket closes. */
suspend fun WebSocketServerSession.serve(endpoint: SocketEndpoint) {
    val headers = call.request.headers.entries().associate { (name, values) -> name to values.first() }
    val handshake = Handshake.of("/?" + call.request.queryString(), headers, null)
    val connection = Connection()
    val sending = launch { connection.sendTo(this@serve) }
    withContext(Dispatchers.IO) {
        val session = endpoint.open(handshake, connection)
        try {
            for (frame in incoming) {
                // A device sends pongs unasked. Ktor's webSocket hides them, but other frameworks, such as Spring WebFlux, do not.
                if (frame is Frame.Ping || frame is Frame.Pong) continue
                if (frame !is Frame.Binary || frame.data.size > session.maxMessageBytes()) {
                    connection.close(if (frame is Frame.Binary) 1009 else 1003, "")
                    sending.join()
                    break
                }
                session.receive(frame.data)
            }
        } finally {
            connection.close(1000, "")
            session.closed()
        }
    }
}

/** Queues the messages of an endpoint, which must not wait for the socket. It limits the queue itself, by [queuedBytes]. */
private class Connection : SocketConnection {
    private val frames = Channel<Frame>(Channel.UNLIMITED)
    private val queued = AtomicLong()

    override fun send(message: ByteArray) = enqueue(Frame.Binary(true, message))

    override fun queuedBytes() = queued.get()

    override fun close(code: Int, reason: String) {
        enqueue(Frame.Close(CloseReason(code.toShort(), reason.take(40)))) // 40 characters have at most 120 bytes
        frames.close()
    }

    private fun enqueue(frame: Frame) {
        if (frames.trySend(frame).isSuccess) queued.addAndGet(frame.data.size.toLong())
    }

    suspend fun sendTo(socket: WebSocketSession) {
        for (frame in frames) {
            if (runCatching { socket.send(frame) }.isFailure) break // the socket has closed
            queued.addAndGet(-frame.data.size.toLong())
        }
    }
}

fun main() = runBlocking {
    val data = Spaces.builder("server").store(MemoryStore()).open()
    val spaces = SpaceEndpoint.builder<String>(
        data,
        { token, _ -> Optional.of(token).filter { it != "eve" } }, // returns the user; a real server checks the token here
        { _, space -> if (space == "home") Access.WRITE else Access.NONE },
    ).build()
    val server = embeddedServer(CIO, host = "127.0.0.1", port = 0) {
        install(WebSockets) { maxFrameSize = 16L shl 20 } // the default of maxMessageBytes; Ktor has no limit of its own
        routing { endpoint("/spaces", spaces) }
    }.start()
    val address = URI("ws://127.0.0.1:${server.engine.resolvedConnectors().first().port}/spaces")
    val (ann, bob, eve) = listOf("ann", "bob", "eve").map { user ->
        Spaces.builder(user).store(MemoryStore()).server(address) { user }.open()
    }

    ann.space("home").editAndSync { register<ByteArray>("photo").assign(kotlin.random.Random(1).nextBytes(1_000_000)) }
    val photo = bob.space("home").watch("", { throw it }) { register<ByteArray>("photo").value() }.first { it.isPresent }
    println(photo.get().size) // prints 1000000
    println(eve.space("home").reports().first { it.reason().isPresent }.reason().get().kind()) // prints LOGIN_NEEDED

    listOf(ann, bob, eve).forEach { it.close() }
    server.stop(0, 1_000)
    listOf(spaces, data).forEach { it.close() }
}
