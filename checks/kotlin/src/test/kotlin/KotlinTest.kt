// SPDX-License-Identifier: Apache-2.0
import java.io.File
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.OrElse
import org.crdt4j.replica.Replica
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

// snippet: kotlin
@JvmRecord
data class Profile(@OrElse("guest") val name: String, @MergeAs(Kind.COUNTER) val visits: Long)

fun visit(replica: Replica): Profile {
    val profile = replica.document("profile/ann")
    profile.update(Profile::class.java) { it.copy(visits = it.visits + 1) }
    return profile.read(Profile::class.java)
}
// end

class KotlinTest {
    @Test
    fun theAnnotationsOfADataClassApply() {
        val dublin = Replica.builder("dublin").open()
        val madrid = Replica.builder("madrid").open()
        visit(madrid)
        visit(dublin)
        madrid.deltasSince(dublin.version()).forEach { dublin.receive(it) }

        assertEquals(Profile("guest", 3), visit(dublin))
    }

    @Test
    fun theManualShowsThisSnippet() {
        val source = File("src/test/kotlin/KotlinTest.kt").readText()
        val snippet = source.substringAfter("// snippet: kotlin\n").substringBefore("// end")
        val pages = File("../../docs").walk().filter { it.extension == "md" }

        assertTrue(pages.any { "```kotlin\n$snippet```" in it.readText() })
    }
}
