// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.released

import java.nio.file.Path
import java.time.Instant
import org.crdt4j.kotlin.write
import org.crdt4j.replica.Replica

/** Writes each export `VERSION-kotlin.bin` of the test resources to the given file, for [DataClassesRecordingsTest]. */
fun main(arguments: Array<String>) {
    Replica.builder("phone").codec(CODEC).time { Instant.parse("2020-01-01T00:00:00Z") }.open().use { replica ->
        writeDocuments(replica)
        writeValues(replica)
        replica.exportTo(Path.of(arguments[0]))
    }
}

private fun writeDocuments(replica: Replica) {
    PROJECTS.forEach { (name, project) -> replica.document("project/$name").write(project) }
    replica.document("project/edited").write(FULL)
    replica.document("project/edited").write(EDITED)
    DURATIONS.forEach { (name, length) -> replica.document("timer/$name").write(Timer(length)) }
    SCHEDULES.forEach { (name, schedule) -> replica.document("schedule/$name").write(schedule) }
}

private fun writeValues(replica: Replica) {
    replica.map<String, Project>("projects").putAll(PROJECTS)
    replica.map<String, Schedule>("schedules").putAll(SCHEDULES)
    replica.set<Timer>("timers").addAll(DURATIONS.values.map(::Timer))
    replica.map<Timer, String>("names of timers").putAll(DURATIONS.entries.associate { Timer(it.value) to it.key })
    replica.list<Payment>("payments").addAll(PAYMENTS)
    replica.register<Stage>("stage").assign(Stage.RUNNING)
}
