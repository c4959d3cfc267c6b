// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import kotlinx.serialization.Serializable
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.document.MergeByKey
import org.crdt4j.replica.Replica
import org.crdt4j.house.Scale
import org.crdt4j.testkit.RecordLaws
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

/** The plugin of kotlinx.serialization adds a constructor. In a class of Ints, it has nearly the parameters of the one for defaults. */
class SerializableTest {
    object Plain {
        @MergeAs(Kind.DOCUMENT)
        data class Score(val home: Int = 0, val away: Int = 0, val period: Int = 1)

        data class Seat(val id: Int, val row: Int = 7)

        @JvmInline
        value class Team(val name: String)

        sealed interface End {
            data object Open : End

            data class After(val minutes: Int, val added: Int = 3) : End
        }

        data class Match(
            val team: Team = Team("Cork"),
            val score: Score = Score(period = 2),
            val best: Score? = null,
            val end: End = End.Open,
            @MergeAs(Kind.COUNTER) val fans: Int = 0,
            @MergeById("id") val seats: List<Seat> = emptyList(),
            @MergeByKey val earlier: Map<String, Score> = emptyMap(),
        )
    }

    object Annotated {
        @Serializable
        @MergeAs(Kind.DOCUMENT)
        data class Score(val home: Int = 0, val away: Int = 0, val period: Int = 1)

        @Serializable
        data class Seat(val id: Int, val row: Int = 7)

        @Serializable
        @JvmInline
        value class Team(val name: String)

        @Serializable
        sealed interface End {
            @Serializable
            data object Open : End

            @Serializable
            data class After(val minutes: Int, val added: Int = 3) : End
        }

        @Serializable
        data class Match(
            val team: Team = Team("Cork"),
            val score: Score = Score(period = 2),
            val best: Score? = null,
            val end: End = End.Open,
            @MergeAs(Kind.COUNTER) val fans: Int = 0,
            @MergeById("id") val seats: List<Seat> = emptyList(),
            @MergeByKey val earlier: Map<String, Score> = emptyMap(),
        )
    }

    object First {
        @MergeAs(Kind.DOCUMENT)
        data class Score(val home: Int, val away: Int)

        data class Seat(val id: Int)

        sealed interface End {
            data class After(val minutes: Int) : End
        }

        data class Match(val score: Score, val end: End, @MergeById("id") val seats: List<Seat>, @MergeByKey val earlier: Map<String, Score>)
    }

    private val dublin = replica(1)
    private val Replica.doc get() = document("doc")

    @Test
    fun thePluginHasAddedItsConstructor() {
        val markers = Annotated.Score::class.java.declaredConstructors.mapNotNull { it.parameterTypes.lastOrNull()?.simpleName }

        assertTrue("SerializationConstructorMarker" in markers, "$markers")
    }

    @Test
    fun anAddedPropertyHasItsDefault_andAnEditChangesOnlyWhatTheUserHasChanged() {
        dublin.doc.write(First.Score(5, 2))
        assertEquals(Annotated.Score(5, 2, 1), dublin.doc.read<Annotated.Score>())

        dublin.doc.updateOrCreate<Annotated.Score> { it.copy(away = it.away + 1) }
        assertEquals(Plain.Score(5, 3, 1), dublin.doc.read<Plain.Score>())
    }

    @Test
    fun nestedClassesItemsAndCasesAreReadAsWithoutTheAnnotation() {
        val seats = listOf(First.Seat(4), First.Seat(9))
        dublin.doc.write(First.Match(First.Score(5, 2), First.End.After(90), seats, mapOf("May" to First.Score(3, 1))))

        assertEquals(dublin.doc.read<Plain.Match>().toString(), dublin.doc.read<Annotated.Match>().toString())
        assertEquals(listOf(Annotated.Seat(4, 7), Annotated.Seat(9, 7)), dublin.doc.read<Annotated.Match>().seats)
    }

    @Test
    fun theLawsHoldWithAndWithoutTheAnnotation() {
        for (type in listOf(Plain.Score::class, Annotated.Score::class, Plain.Match::class, Annotated.Match::class)) {
            val laws = RecordLaws.of(type.java)
            repeat(Scale.of(10, 100)) { laws.check(it.toLong()) }
        }
    }
}
