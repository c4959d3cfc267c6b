// SPDX-License-Identifier: Apache-2.0
@file:OptIn(ExperimentalCoroutinesApi::class)

package org.crdt4j.kotlin.page

import java.io.File
import java.net.URI
import java.util.Optional
import java.util.concurrent.TimeUnit
import kotlin.time.Duration.Companion.minutes
import kotlin.time.Instant
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.ExperimentalCoroutinesApi
import kotlinx.coroutines.cancel
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.launchIn
import kotlinx.coroutines.test.TestScope
import kotlinx.coroutines.test.UnconfinedTestDispatcher
import kotlinx.coroutines.test.runTest
import kotlinx.coroutines.withContext
import org.crdt4j.error.IncompatibleTypeException
import org.crdt4j.error.LimitExceededException
import org.crdt4j.house.Scale
import org.crdt4j.kotlin.*
import org.crdt4j.kotlin.page.second.Plan as SecondPlan
import org.crdt4j.kotlin.page.second.Task as SecondTask
import org.crdt4j.kotlin.page.second.codec as secondCodec
import org.crdt4j.server.SocketServer
import org.crdt4j.spaces.SpaceEndpoint
import org.crdt4j.spaces.Spaces
import org.crdt4j.spaces.store.MemoryStore
import org.crdt4j.spaces.sync.Access
import org.crdt4j.testkit.spaces.TestServer
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.CsvSource

/** Runs the code of the page "Kotlin" with files and a server on a socket, and checks that the page shows it. */
@Tag("slow")
class PageTest {
    @TempDir
    lateinit var folder: File

    private val opened = ArrayDeque<AutoCloseable>()
    private val data = Spaces.builder("server").store(MemoryStore()).open().closedLater()
    private val endpoint = SpaceEndpoint
        .builder<String>(data, { token, _ -> Optional.of(token).filter { it != EXPIRED } }, { _, space -> ACCESS[space] ?: Access.WRITE })
        .build()
        .closedLater()
    private val server = SocketServer.builder().port(0).endpoint("/spaces", endpoint).start().closedLater()
    private val address = URI("ws://127.0.0.1:${server.port()}/spaces")

    private fun <T : AutoCloseable> T.closedLater() = also(opened::addFirst)

    @AfterEach
    fun close() = opened.forEach { it.close() }

    private fun phoneOf(user: String, token: String = user) = logIn(user, folder.resolve(user), address) { token }.closedLater()

    private fun withScreens(test: suspend TestScope.() -> Unit) = runTest(timeout = 3.minutes, testBody = test)

    @Test
    fun twoUsersShareAList() = withScreens {
        val (ann, bob) = listOf("ann", "bob").map { TodoModel(phoneOf(it).space("home"), backgroundScope) }
        ann.add("Buy milk")
        ann.add("Call the roofer")
        val (milk, roofer) = bob.state.first { it.tasks.size == 2 }.tasks

        ann.setTitle(milk.id, "Buy oat milk")
        bob.setDone(milk.id, true)
        bob.remove(roofer.id)

        val expected = TodoState(listOf(milk.copy(title = "Buy oat milk", done = true)), "All sent")
        listOf(ann, bob).forEach { model -> model.state.first { it == expected } }
    }

    @Test
    fun whatIsTypedOfflineOutlivesTheScreenAndTheApp_andIsSentAtTheLogout() = withScreens {
        val offline = phoneOf("ann", EXPIRED)
        val screen = CoroutineScope(UnconfinedTestDispatcher(testScheduler))
        val model = TodoModel(offline.space("home"), screen)
        model.state.launchIn(screen)
        model.add("")
        val task = model.state.first { it.tasks.isNotEmpty() && it.status == "Please log in" }.tasks.single()
        val title = "Check the roof before the winter"
        for (length in 1..title.length) model.setTitle(task.id, title.take(length))
        screen.cancel()
        offline.close()

        logOut(phoneOf("ann"), folder.resolve("ann"))

        assertEquals(listOf(task.copy(title = title)), data.space("home").document("plan").read<Plan>().tasks)
        assertFalse(folder.resolve("ann").exists())
    }

    @Test
    fun workThatWasSetAsideOutlivesTheLogout() = withScreens {
        val phone = phoneOf("ann")
        val space = phone.space("notices")
        space.awaitSynced()
        space.edit { set<String>("notes").add("Tile is broken") }
        space.reports().first { it.reason().isPresent }
        space.sync().reset()

        logOut(phone, folder.resolve("ann"))

        assertEquals(setOf("Tile is broken"), phoneOf("ann").sync().setAside().single().read().set<String>("notes").elements())
    }

    @Test
    fun theStatusSaysThatASpaceIsDenied_orThatItsChangesAreRefused() = withScreens {
        val phone = phoneOf("ann")
        val (denied, readOnly) = listOf("private", "notices").map { TodoModel(phone.space(it), backgroundScope) }
        denied.state.first { it.status == "You have no access" }
        readOnly.state.first { it.status == "All sent" }

        readOnly.add("Buy milk")

        readOnly.state.first { it.status == "The server refuses your changes" }
    }

    @Test
    fun theStatusSaysThatThePlanCannotBeRead() = withScreens {
        val space = phoneOf("ann").space("home")
        space.edit { document("plan").update { it.at("name").assign(7) } }
        assertTrue(runCatching { space.document("plan").find<Plan>() }.isFailure)
        val model = TodoModel(space, backgroundScope)
        model.state.first { it.status == "The plan cannot be read" && it.failure is IncompatibleTypeException }

        space.edit { document("plan").update { it.at("name").assign("House") } }
        model.add("Buy milk")

        model.state.first { it.tasks.size == 1 && it.status == "All sent" }
    }

    @Test
    fun aStoredPlanNeverAppearsAsEmptyAndSent() = patiently {
        data.space("home").document("plan").write(Plan(tasks = List(50) { Task("Task $it") }))
        repeat(Scale.of(2, 5)) { device ->
            val space = phoneOf("user-$device").space("home")
            repeat(10) { // the first opening follows the first login
                val screen = CoroutineScope(Dispatchers.Unconfined)
                val first = withContext(Dispatchers.Unconfined) { TodoModel(space, screen).state.first { it.status == "All sent" } }
                screen.cancel()

                assertEquals(50, first.tasks.size)
            }
        }
    }

    @Test
    fun aFailedEditIsShownUntilItIsDismissed() = withScreens {
        val model = TodoModel(phoneOf("ann").space("home"), backgroundScope)
        model.add("x".repeat(20_000_000))
        model.state.first { it.status == "A change could not be saved" && it.failure is LimitExceededException }

        model.dismissFailure()

        model.state.first { it == TodoState(status = "All sent") }
    }

    @Test
    fun aTaskIsTicked_andThePlanRenamed() = withScreens {
        val space = spacesOf("ann", folder).open().closedLater().space("home")
        val tasks = listOf(Task("Roof"), Task("Door", due = Due.At(Instant.parse("2026-03-01T12:00:00Z"))))
        space.edit { document("plan").write(Plan(tasks = tasks)) }

        tick(space, tasks[0].id)
        rename(space, "House")

        assertEquals(tasks.drop(1), openTasks(space) { throw it }.first())
        assertEquals("House", space.document("plan").read<Plan>().name)
    }

    @Test
    fun bothVersionsWorkTogether() = withScreens {
        val first = phoneOf("ann").space("home")
        val second = spacesOf("bob", folder.resolve("bob")).codec(secondCodec).server(address) { "bob" }.open().closedLater().space("home")
        val roof = Task("Roof")
        first.editAndSync { document("plan").write(Plan(tasks = listOf(roof))) }
        second.awaitSynced()
        val items = second.document("plan").items(SecondPlan::tasks, SecondTask::id)
        assertEquals(SecondTask("Roof", id = roof.id), items.find(roof.id))

        second.editAndSync { items.update(roof.id) { it.copy(summary = "New roof", priority = 1) } }
        openTasks(first) { throw it }.first { it.single().title == "New roof" }
        tick(first, roof.id)
        first.awaitSynced()
        second.awaitSynced()

        assertEquals(SecondTask("New roof", done = true, id = roof.id, priority = 1), items.find(roof.id))
    }

    @Test
    fun theFlowsFollowTheBasket() = patiently {
        TestServer.builder().spaces { it.codec(codec) }.start().use { server ->
            val space = server.client("ann").spaces().load("shop")
            space.editAndSync {
                set<Product>("basket").add(Product("tea", 300))
                counter("discount").increment(50)
            }

            assertEquals(setOf(Product("tea", 300)), basket(space).first())
            assertEquals(250, total(space).first())
        }
    }

    @ParameterizedTest
    @CsvSource("Todo, program", "Dates, dates", "KtorServer, ktor")
    fun theProgramPrintsWhatItSays_andEnds(name: String, subpackage: String) {
        val (output, errors) = listOf("output", "errors").map(folder::resolve)
        val java = File(System.getProperty("java.home"), "bin/java").path
        val program = ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "org.crdt4j.kotlin.page.$subpackage.${name}Kt")
            .apply { environment()["CLASSPATH"] = System.getProperty("java.class.path") }
            .redirectOutput(output)
            .redirectError(errors)
            .start()
        opened.addFirst(AutoCloseable { program.destroyForcibly() })

        assertTrue(program.waitFor(3, TimeUnit.MINUTES))
        assertEquals(all("// prints (.*)", SOURCES.resolve("$name.kt").readText()), output.readLines(), errors.readText())
        assertEquals(0, program.exitValue(), errors.readText())
    }

    @Test
    fun thePageShowsTheseSnippetsAndNoOtherKotlin() {
        val snippets = SOURCES.walk().filter { it.isFile }.flatMap { all("(?ms)^// snippet: [\\w-]+\n(.*?)^// end", it.readText()) }
        val page = File("../docs/kotlin.md").readText()

        assertEquals(snippets.sorted().toList(), all("(?ms)^```kotlin\n(.*?)^```", page).sorted())
    }

    @Test
    fun everyPublicFunctionHasAComment() {
        val files = File("src/main/kotlin").walk().filter { it.isFile }

        assertEquals(emptyList<String>(), files.flatMap { all("(?<!\\*/)\n *(public .*)", it.readText()) }.toList())
    }

    private fun all(pattern: String, text: String) = Regex(pattern).findAll(text).map { it.groupValues[1] }.toList()

    private companion object {
        const val EXPIRED = "expired"
        val ACCESS = mapOf("private" to Access.NONE, "notices" to Access.READ)
        val SOURCES = File("src/test/kotlin/org/crdt4j/kotlin/page")
    }
}
