// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.released

import java.nio.file.Path
import org.crdt4j.kotlin.read
import org.crdt4j.kotlin.updateOrCreate
import org.crdt4j.replica.Replica
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test

/** Opens the export that `CasesProgram.kt` wrote with the jars of 0.5.0; never change it. */
@Tag("thresholds")
class StoredCasesTest {
    @Test
    fun casesOfASealedTypeAreReadAndFoundAsElements() {
        Replica.builder("today").open().use { replica ->
            assertEquals(emptyList<Any>(), replica.importFrom(Path.of(checkNotNull(javaClass.getResource("0.5.0-cases.bin")).toURI())))
            DELIVERIES.forEachIndexed { index, chosen ->
                val document = replica.document("shipment/$index")
                assertEquals(Shipment(chosen, DELIVERIES.toSet()), document.read<Shipment>())

                document.updateOrCreate<Shipment> { it.copy(offered = it.offered - chosen) }

                assertEquals(Shipment(chosen, DELIVERIES.toSet() - chosen), document.read<Shipment>())
            }
        }
    }
}
