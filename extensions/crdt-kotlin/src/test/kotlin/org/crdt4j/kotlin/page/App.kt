// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.page

import java.io.File
import java.net.URI
import kotlin.time.Duration
import kotlin.time.Duration.Companion.minutes
import kotlin.time.Duration.Companion.seconds
import kotlin.time.Instant
import kotlin.uuid.Uuid
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.SharingStarted
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.channelFlow
import kotlinx.coroutines.flow.collectLatest
import kotlinx.coroutines.flow.combine
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.stateIn
import kotlinx.coroutines.withContext
import org.crdt4j.codec.ClassHistory
import org.crdt4j.codec.Codec
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.jdbc.JdbcStore
import org.crdt4j.kotlin.*
import org.crdt4j.spaces.Space
import org.crdt4j.spaces.Spaces
import org.crdt4j.spaces.SpacesBuilder
import org.crdt4j.spaces.sync.SyncReason
import org.crdt4j.spaces.sync.SyncReport
import org.crdt4j.spaces.sync.SyncStatus

// snippet: kotlin-model
data class Plan(
    val name: String = "My plan",
    @MergeById("id") val tasks: List<Task> = emptyList(),
)

data class Task(
    val title: String,
    val done: Boolean = false,
    @MergeAs(Kind.TEXT) val notes: String = "",
    val due: Due = Due.Never,
    val id: Uuid = Uuid.random(),
)

sealed interface Due {
    data object Never : Due
    data class At(val time: Instant, val warning: Duration = 10.minutes) : Due
}
// end

// snippet: kotlin-open
fun spacesOf(user: String, folder: File): SpacesBuilder {
    folder.mkdirs()
    return Spaces.builder("phone").user(user).store(JdbcStore.file(folder.toPath().resolve("spaces.db")))
}

fun logIn(user: String, folder: File, server: URI, token: () -> String): Spaces =
    spacesOf(user, folder).server(server, token).open()
// end

// snippet: kotlin-watch
fun openTasks(space: Space, showFailure: (Exception) -> Unit): Flow<List<Task>> =
    space.document("plan").watch<Plan>(showFailure).map { plan -> plan?.tasks.orEmpty().filterNot { it.done } }
// end

// snippet: kotlin-edit
fun tick(space: Space, id: Uuid) = space.submit {
    document("plan").items(Plan::tasks, Task::id).update(id) { it.copy(done = true) }
}

suspend fun rename(space: Space, name: String) = space.edit {
    document("plan").updateOrCreate<Plan> { it.copy(name = name) }
}
// end

fun statusOf(report: SyncReport): String = when {
    report.hasReason(SyncReason.Kind.LOGIN_NEEDED) -> "Please log in"
    report.state() == SyncStatus.State.DENIED -> "You have no access"
    report.state() == SyncStatus.State.REFUSED -> "The server refuses your changes"
    report.setAside() > 0 -> "Some changes could not be sent"
    report.status().hasUnsent() -> "Not sent yet"
    !report.hasSynced() -> "Loading"
    else -> "All sent"
}

data class TodoState(val tasks: List<Task> = emptyList(), val status: String = "Loading", val failure: Throwable? = null)

class TodoModel(private val space: Space, scope: CoroutineScope) {
    private val plan = space.document("plan")
    private val tasks = plan.items(Plan::tasks, Task::id)
    private val failedEdit = MutableStateFlow<Throwable?>(null)

    // The plan is read after each report, so a status never appears beside an older plan.
    private val stored = channelFlow {
        space.reports().collectLatest { report ->
            space.watch("plan", onUnreadable = { throw it }) { runCatching { plan.find<Plan>() } }.collect { read ->
                val status = if (read.isSuccess) statusOf(report) else "The plan cannot be read"
                send(TodoState(read.getOrNull()?.tasks.orEmpty(), status, read.exceptionOrNull()))
            }
        }
    }

    // A failed edit leaves nothing to send, so the report does not show it.
    val state: StateFlow<TodoState> =
        combine(stored, failedEdit) { state, failure ->
            if (failure == null) state else state.copy(status = "A change could not be saved", failure = failure)
        }.stateIn(scope, SharingStarted.WhileSubscribed(5_000), TodoState())

    fun add(title: String) = edit { tasks.add(Task(title)) }

    fun setTitle(id: Uuid, title: String) = edit { tasks.update(id) { it.copy(title = title) } }

    fun setDone(id: Uuid, done: Boolean) = edit { tasks.update(id) { it.copy(done = done) } }

    fun remove(id: Uuid) = edit { tasks.remove(id) }

    fun dismissFailure() {
        failedEdit.value = null
    }

    private fun edit(changes: Space.() -> Unit) = space.submit({ failedEdit.value = it }, changes)
}

// snippet: kotlin-log-out
suspend fun logOut(spaces: Spaces, folder: File) {
    spaces.sendAll(30.seconds) // throws a SyncException if changes stay unsent
    withContext(Dispatchers.IO) {
        val hasSetAsideWork = spaces.sync().setAside().isNotEmpty()
        spaces.close()
        if (!hasSetAsideWork) folder.deleteRecursively()
    }
}
// end

data class Product(val name: String, val cents: Long, val unit: String = "piece")

val codec: Codec = Codec.builder()
    .register<Product>(100, ClassHistory.start("name", "cents").added("unit", "piece"))
    .build()

fun basket(space: Space): Flow<Set<Product>> = space.set<Product>("basket").snapshots { throw it }

fun total(space: Space): Flow<Long> = space.watch(onUnreadable = { throw it }) {
    set<Product>("basket").sumOf { it.cents } - counter("discount").value()
}
