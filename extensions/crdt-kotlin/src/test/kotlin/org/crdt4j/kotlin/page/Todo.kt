// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.page.program

import java.net.URI
import java.util.Optional
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.runBlocking
import org.crdt4j.document.MergeById
import org.crdt4j.kotlin.*
import org.crdt4j.server.SocketServer
import org.crdt4j.spaces.SpaceEndpoint
import org.crdt4j.spaces.Spaces
import org.crdt4j.spaces.store.MemoryStore
import org.crdt4j.spaces.sync.Access

data class Task(val id: Int, val title: String, val done: Boolean = false)

data class Plan(@MergeById("id") val tasks: List<Task> = emptyList())

fun main() = runBlocking {
    val data = Spaces.builder("server").store(MemoryStore()).open()
    val endpoint = SpaceEndpoint.builder<String>(
        data,
        { token, _ -> Optional.of(token) }, // returns the user; a real server checks the token here
        { _, space -> if (space == "home") Access.WRITE else Access.NONE },
    ).build()
    val server = SocketServer.builder().port(0).endpoint("/spaces", endpoint).start()
    val address = URI("ws://127.0.0.1:${server.port()}/spaces")
    val (ann, bob) = listOf("ann", "bob").map { user ->
        Spaces.builder(user).store(MemoryStore()).server(address) { user }.open()
    }

    ann.space("home").submit { // returns at once, with or without a network
        document("plan").items(Plan::tasks, Task::id).add(Task(1, "Buy milk"))
    }
    val plan = bob.space("home").document("plan").watch<Plan> { throw it }.first { it != null }
    println(plan) // prints Plan(tasks=[Task(id=1, title=Buy milk, done=false)])

    listOf(ann, bob, server, endpoint, data).forEach { it.close() }
}
