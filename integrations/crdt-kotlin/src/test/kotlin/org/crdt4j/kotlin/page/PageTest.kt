// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.page

import java.io.File
import java.time.Instant
import java.util.UUID
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.map
import org.crdt4j.codec.ClassHistory
import org.crdt4j.codec.Codec
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.kotlin.*
import org.crdt4j.spaces.Space
import org.crdt4j.spaces.Spaces
import org.crdt4j.testkit.spaces.TestServer
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test

// snippet: kotlin-classes
data class Task(
    val title: String,
    val done: Boolean = false,
    val due: Instant? = null,
    val id: UUID = UUID.randomUUID(),
)

data class Plan(
    val name: String = "My plan",
    @MergeAs(Kind.COUNTER) val visits: Long = 0,
    @MergeById("id") val tasks: List<Task> = emptyList(),
)
// end

// snippet: kotlin-documents
suspend fun addTask(spaces: Spaces, title: String) {
    spaces.load("plans/ann").edit {
        document("plan").update<Plan> { it.copy(tasks = it.tasks + Task(title)) }
    }
}

fun openTasks(space: Space): Flow<List<Task>> =
    space.document("plan").watch<Plan>().map { plan -> plan?.tasks.orEmpty().filterNot { it.done } }
// end

// snippet: kotlin-values
data class Product(val name: String, val cents: Long, val unit: String = "piece")

val codec: Codec = Codec.builder()
    .register<Product>(100, ClassHistory.start("name", "cents").added("unit", "piece"))
    .build()
// end

// snippet: kotlin-flows
fun basket(space: Space): Flow<Set<Product>> = space.set<Product>("basket").snapshots()

fun total(space: Space): Flow<Long> = space.watch {
    set<Product>("basket").sumOf { it.cents } - counter("discount").value()
}

fun hasUnsent(space: Space): Flow<Boolean> = space.statuses().map { it.hasUnsent() }
// end

/** Runs the code of the page "Kotlin", and checks that the page shows it. */
@Tag("slow")
class PageTest {
    @Test
    fun aTaskReachesAnotherClient() = patiently {
        TestServer.start().use { server ->
            addTask(server.client("ann").spaces(), "Buy milk")
            val tasks = openTasks(server.client("bob").space("plans/ann")).first { it.isNotEmpty() }

            assertEquals(listOf("Buy milk"), tasks.map { it.title })
        }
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
            hasUnsent(space).first { !it }
        }
    }

    @Test
    fun thePageShowsTheseSnippetsAndNoOtherKotlin() {
        val source = File("src/test/kotlin/org/crdt4j/kotlin/page/PageTest.kt").readText()
        val page = File("../../docs/integrations/kotlin.md").readText()

        assertEquals(all("(?ms)^// snippet: [\\w-]+\n(.*?)^// end", source), all("(?ms)^```kotlin\n(.*?)^```", page))
    }

    @Test
    fun everyPublicFunctionHasAComment() {
        val files = File("src/main/kotlin").walk().filter { it.isFile }

        assertEquals(emptyList<String>(), files.flatMap { all("(?<!\\*/)\n(public .*)", it.readText()) }.toList())
    }

    private fun all(pattern: String, text: String) = Regex(pattern).findAll(text).map { it.groupValues[1] }.toList()
}
