// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import com.sun.management.ThreadMXBean
import java.lang.management.ManagementFactory
import java.util.function.Consumer
import kotlin.random.Random
import kotlinx.collections.immutable.ImmutableList
import kotlinx.collections.immutable.toImmutableList
import org.crdt4j.document.Document
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.document.RecordList
import org.crdt4j.replica.Replica
import org.crdt4j.replica.ReplicatedDocument
import org.crdt4j.house.Scale
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test

/** The calls of [Items] have the results and about the costs of those of a [RecordList]. */
class ItemsLikeJavaTest {
    data class Task(val id: Int, val title: String = "", @MergeById("id") val steps: List<Step> = emptyList())

    data class Plan(val name: String = "plan", @MergeById("id") val tasks: List<Task> = emptyList())

    data class CheckedPlan(val name: String = "plan", @MergeById("id") val tasks: List<Task> = emptyList()) {
        init {
            require(tasks.size < 1_000)
        }
    }

    data class Archive(@MergeById("id") val tasks: List<Task>)

    data class RichPlan(
        val name: String,
        @MergeById("id") val tasks: ImmutableList<Task>,
        @MergeById("id") val others: List<Task>,
        val towns: Set<Town>,
        val archive: Archive,
        @MergeAs(Kind.TEXT) val notes: String = "",
        var owner: String? = null,
    ) {
        init {
            require(name.isNotEmpty())
        }
    }

    /** One change in both languages. */
    private class Change(val text: String, val inKotlin: Items<Task, Int>.() -> Any, val inJava: RecordList<Task>.() -> Any) {
        fun applyTo(items: Items<Task, Int>): Any = items.inKotlin()

        fun inJava(document: ReplicatedDocument): Any {
            lateinit var result: Any
            document.update(Consumer { it: Document -> result = it.at("tasks").records(Task::class.java, "id").inJava() })
            return result
        }

        override fun toString() = text
    }

    private fun add(task: Task) = Change("add ${task.id}", { add(task) }, { add(task) })

    private fun remove(id: Int) = Change("remove $id", { remove(id) }, { remove(id) })

    private fun move(id: Int, next: Int?) =
        Change("move $id before $next", { move(id, next) }, { if (next == null) moveToEnd(id) else moveBefore(id, next) })

    private fun rename(id: Int, title: String) =
        Change("rename $id", { update(id) { it.copy(title = title) } }, { update(id) { it.copy(title = title) } })

    private val Replica.plan get() = document("plan")

    private val inJava = { replica: Replica, change: Change -> change.inJava(replica.plan) }

    private val inKotlin = listOf(
        { replica: Replica, change: Change -> change.inKotlin(replica.plan.items(Plan::tasks, Task::id)) },
        { replica: Replica, change: Change -> change.inKotlin(replica.plan.items(CheckedPlan::tasks, Task::id)) },
    )

    /** Returns the results of all calls and the plans after each round. The replicas exchange their changes between the rounds. */
    private fun outcome(rounds: List<List<Pair<Int, Change>>>, make: (Replica, Change) -> Any, deletes: Boolean = false): List<Any?> {
        val replicas = listOf(replica(1), replica(2))
        replicas[0].plan.write(Plan("house", List(4) { Task(it) }))
        return rounds.flatMapIndexed { index, round ->
            exchange(replicas[0], replicas[1])
            val results = round.map { (who, change) -> make(replicas[who], change) }
            if (deletes && index == rounds.lastIndex) replicas[0].plan.delete()
            exchange(replicas[0], replicas[1])
            results + replicas.map { it.plan.find<Plan>() }
        }
    }

    @Test
    fun aMoveDownDoesNotUndoTheMoveOfTheNeighbour() {
        val merged = outcome(listOf(listOf(0 to move(1, null), 1 to move(0, 2))), inKotlin[0]).last() as Plan

        assertEquals(listOf(0, 2, 3, 1), merged.tasks.map { it.id })
    }

    @Test
    @Tag("slow")
    fun allPairsOfMovesMergeAsInJava() {
        val ids = if (Scale.isFull()) listOf(0, 1, 2, 3) else listOf(0, 1, 2)
        val moves = ids.flatMap { id -> (ids + null).map { move(id, it) } }
        for (rounds in moves.flatMap { one -> moves.map { other -> listOf(listOf(0 to one, 1 to other)) } }) {
            assertEquals(outcome(rounds, inJava), outcome(rounds, inKotlin[0]), "$rounds")
        }
    }

    @Test
    fun randomChangesMergeAsInJava() = repeat(Scale.of(10, 150)) { seed ->
        val random = Random(seed)
        var next = 4
        fun anyChange() = when (random.nextInt(5)) {
            0 -> add(Task(next++))
            1 -> remove(random.nextInt(next))
            2 -> rename(random.nextInt(next), "title ${random.nextInt(9)}")
            else -> move(random.nextInt(next), random.nextInt(next + 1).takeIf { it < next })
        }
        val rounds = List(3) { List(5) { random.nextInt(2) to anyChange() } }
        val deletes = random.nextInt(4) == 0

        inKotlin.forEach { assertEquals(outcome(rounds, inJava, deletes), outcome(rounds, it, deletes), "seed $seed: $rounds") }
    }

    @Test
    @Tag("slow")
    fun aChangeAllocatesAtMostThreeTimesWhatJavaDoes() {
        val tasks = List(SIZE) { Task(it, steps = listOf(Step("a", "plan"))) }
        val rich = RichPlan("house", tasks.toImmutableList(), tasks, List(SIZE) { Town("$it") }.toSet(), Archive(tasks))
        val models = mapOf<Any, (ReplicatedDocument) -> Items<Task, Int>>(
            Plan("house", tasks) to { it.items(Plan::tasks, Task::id) },
            rich to { it.items(RichPlan::tasks, Task::id) },
        )
        for ((plan, items) in models) {
            val java = costs(plan) { document, change -> change.inJava(document) }
            val kotlin = costs(plan) { document, change -> change.applyTo(items(document)) }

            assertEquals(emptyMap<String, Long>(), kotlin.filter { (name, bytes) -> bytes > 3 * java.getValue(name) }, "Java: $java")
        }
    }

    private fun costs(plan: Any, make: (ReplicatedDocument, Change) -> Unit): Map<String, Long> {
        val (author, peer) = listOf(replica(1), replica(2))
        author.plan.write(plan)
        author.sendTo(peer)
        val threads = ManagementFactory.getThreadMXBean() as ThreadMXBean
        val changes = mapOf<String, (Int) -> Change>(
            "add" to { add(Task(SIZE + it)) }, "move" to { move(it, it + 9) }, "update" to { rename(it, "new") }, "remove" to { remove(it) },
        )
        val ways = mapOf<String, (Change) -> Unit>(
            "alone" to { make(author.plan, it) },
            "in a transaction" to { change -> author.update { make(it.document("plan"), change) } },
            "with a listener" to { change -> author.plan.onChange { }.use { make(author.plan, change) } },
            "at a peer" to { change -> make(peer.plan, change).also { exchange(peer, author) } },
        )
        var id = 0
        return ways.flatMap { (where, way) ->
            changes.map { (name, change) ->
                repeat(5) { way(change(id++)) }
                val start = threads.currentThreadAllocatedBytes
                repeat(10) { way(change(id++)) }
                "$name $where" to (threads.currentThreadAllocatedBytes - start) / 10
            }
        }.toMap().also { assertTrue(id < SIZE) }
    }

    private companion object {
        const val SIZE = 500
    }
}
