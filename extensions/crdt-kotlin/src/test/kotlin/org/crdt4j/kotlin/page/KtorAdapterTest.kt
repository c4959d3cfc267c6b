// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.page

import io.ktor.server.application.install
import io.ktor.server.cio.CIO
import io.ktor.server.engine.embeddedServer
import io.ktor.server.routing.routing
import io.ktor.server.websocket.WebSockets
import io.ktor.server.websocket.webSocketRaw
import java.net.URI
import java.net.http.HttpClient
import java.net.http.WebSocket
import java.nio.ByteBuffer
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.TimeUnit
import kotlinx.coroutines.runBlocking
import org.crdt4j.kotlin.page.ktor.serve
import org.crdt4j.spaces.socket.SocketEndpoint
import org.crdt4j.spaces.socket.SocketSession
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test

/** Runs the adapter of the page "Kotlin" on a raw socket of Ktor, which delivers pings and pongs as other frameworks do. */
@Tag("slow")
class KtorAdapterTest {
    private val received = CopyOnWriteArrayList<String>()
    private val ended = CompletableFuture<Unit>()
    private val session = object : SocketSession {
        override fun maxMessageBytes() = 100

        override fun receive(message: ByteArray) {
            received.add(message.decodeToString())
        }

        override fun closed() {
            ended.complete(Unit)
        }
    }

    @Test
    fun pingsAndPongsAreIgnored_andTextEndsTheSession() {
        val server = embeddedServer(CIO, host = "127.0.0.1", port = 0) {
            install(WebSockets)
            routing { webSocketRaw("/") { serve(SocketEndpoint { _, _ -> session }) } }
        }.start()
        try {
            val port = runBlocking { server.engine.resolvedConnectors().first().port }
            val client = HttpClient.newHttpClient().newWebSocketBuilder()
                .buildAsync(URI("ws://127.0.0.1:$port/"), object : WebSocket.Listener {})
                .get(3, TimeUnit.MINUTES)
            client.sendBinary(bytesOf("first"), true).join()
            client.sendPong(bytesOf("")).join()
            client.sendPing(bytesOf("ping")).join()
            client.sendBinary(bytesOf("second"), true).join()
            client.sendText("text", true).join()

            ended.get(3, TimeUnit.MINUTES)
            client.abort()
            assertEquals(listOf("first", "second"), received)
        } finally {
            server.stop(0, 1_000)
        }
    }

    private fun bytesOf(text: String) = ByteBuffer.wrap(text.toByteArray())
}
