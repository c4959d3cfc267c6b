// SPDX-License-Identifier: Apache-2.0
package com.example.shopping.model

import java.util.UUID
import org.crdt4j.document.MergeById

// snippet: android-model
data class Item(val title: String, val amount: Int = 1, val id: UUID = UUID.randomUUID())

data class Shopping(@MergeById("id") val items: List<Item> = emptyList())
// end
