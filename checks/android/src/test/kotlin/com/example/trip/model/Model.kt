// SPDX-License-Identifier: Apache-2.0
package com.example.trip.model

import com.example.trip.Model.Urgency

data class Item(val title: String, val note: String = "", val amount: Int = 1, val urgency: Urgency = Urgency.TODAY)

data class Address(val street: String = "High Street", val city: String = "")
