// SPDX-License-Identifier: Apache-2.0
// snippet: android-model
package com.example.shopping.model

data class Item(val title: String, val amount: Int = 1)
// end
