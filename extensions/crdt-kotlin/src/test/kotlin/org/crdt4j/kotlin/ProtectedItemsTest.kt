// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin

import java.util.Optional
import java.util.concurrent.TimeUnit
import org.crdt4j.document.Kind
import org.crdt4j.document.MergeAs
import org.crdt4j.document.MergeById
import org.crdt4j.document.MergeByKey
import org.crdt4j.replica.ReplicatedDocument
import org.crdt4j.spaces.SpaceEndpoint
import org.crdt4j.spaces.sync.Access
import org.crdt4j.spaces.sync.UploadRule
import org.crdt4j.testkit.spaces.TestServer
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test

/** The rule that protects a property of items follows the defaults and the required properties of data classes. */
class ProtectedItemsTest {
    @MergeAs(Kind.DOCUMENT)
    data class Tax(val name: String, val percent: Int = 19)

    data class Line(val id: String, val name: String, val tax: Tax, val price: Long = 10, val extra: Tax? = null)

    data class Order(@MergeById("id") val lines: List<Line>, @MergeByKey val taxes: Map<String, Tax>)

    private val rule = UploadRule.readOnly<String>("", Order::class.java, "lines.price", "lines.tax.percent", "lines.extra.percent", "taxes.percent")
    private val server = TestServer.builder()
        .endpoint { SpaceEndpoint.builder<String>(it, { token, _ -> Optional.of(token) }, { _, _ -> Access.WRITE }).rule(rule).build() }
        .start()
    private val office = server.space("s")
    private val ann = server.client("ann").spaces().space("s")
    private val usual = Tax("usual")

    @BeforeEach
    fun start() {
        val order = Order(listOf(Line("a", "tiles", usual, 100)), mapOf("food" to Tax("low", 7)))
        office.confirm { office.document("order").write(order) }.get(2, TimeUnit.MINUTES)
        ann.sync().synced().get(2, TimeUnit.MINUTES)
    }

    @AfterEach
    fun close() = server.close()

    private fun accepts(change: ReplicatedDocument.() -> Unit): Boolean {
        ann.document("order").change()
        ann.sync().synced().get(2, TimeUnit.MINUTES)
        return ann.sync().setAside().onEach { it.discard() }.isEmpty()
    }

    private fun acceptsLines(change: (List<Line>) -> List<Line>) = accepts { updateOrCreate<Order> { it.copy(lines = change(it.lines)) } }

    @Test
    fun anItemIsAddedAndRemovedWithTheDefaultsOfItsParameters() {
        assertFalse(acceptsLines { it + Line("b", "nails", usual, price = 0) })
        assertFalse(acceptsLines { it + Line("b", "nails", Tax("none", 0)) })
        assertFalse(acceptsLines { it + Line("b", "nails", usual, extra = Tax("none", 0)) })
        assertTrue(acceptsLines { it + Line("b", "nails", usual, extra = usual) })
        assertTrue(acceptsLines { lines -> lines.map { it.copy(name = "more", extra = null) } })
        assertTrue(acceptsLines { it.take(1) })
        assertFalse(acceptsLines { emptyList() })
        assertTrue(accepts { updateOrCreate<Order> { it.copy(taxes = it.taxes + ("other" to usual)) } })

        assertEquals(listOf(Line("a", "more", usual, 100)), office.document("order").read<Order>().lines)
    }

    @Test
    fun removingARequiredPropertyDoesNotRemoveAProtectedValue() {
        assertFalse(accepts { update { it.at("taxes", "food", "name").remove() } })
    }

    @Test
    fun anIncompleteItemDoesNotGetZeroInPlaceOfTheDefault() {
        assertTrue(
            accepts {
                update {
                    it.at("lines", "b", "id").assign("b")
                    it.at("lines", "b", "@id").assignMultiValue("id")
                }
            },
        )

        assertFalse(accepts { update { it.at("lines", "b", "price").assign(0L) } })
        assertFalse(accepts { update { it.at("lines", "b", "tax", "percent").assign(0) } })
    }
}
