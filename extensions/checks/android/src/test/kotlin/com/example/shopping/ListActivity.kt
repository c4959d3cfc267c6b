// SPDX-License-Identifier: Apache-2.0
package com.example.shopping

import android.app.Activity
import android.os.Bundle
import android.widget.ArrayAdapter
import android.widget.Button
import android.widget.EditText
import android.widget.LinearLayout
import android.widget.ListView
import android.widget.Toast
import com.example.shopping.model.Item
import com.example.shopping.model.Shopping
import kotlinx.coroutines.Job
import kotlinx.coroutines.MainScope
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import org.crdt4j.kotlin.items
import org.crdt4j.kotlin.submit
import org.crdt4j.kotlin.watch
import org.crdt4j.spaces.Space

class ListActivity : Activity() {
    private val input by lazy { EditText(this) }
    private val add by lazy { Button(this).apply { text = "Add" } }
    private val rows by lazy { ArrayAdapter<String>(this, android.R.layout.simple_list_item_1) }
    private var showing: Job? = null

    override fun onCreate(state: Bundle?) {
        super.onCreate(state)
        val list = ListView(this).apply { adapter = rows }
        val column = LinearLayout(this).apply { orientation = LinearLayout.VERTICAL }
        listOf(input, add, list).forEach(column::addView)
        setContentView(column)
    }

    // snippet: android-activity
    override fun onStart() {
        super.onStart()
        val spaces = (application as ShoppingApp).spaces
        showing = MainScope().launch {
            spaces.open("list/family").use { open -> show(open.space().await()) }
        }
    }

    private suspend fun show(family: Space) {
        val document = family.document("shopping")
        add.setOnClickListener {
            val item = Item(input.text.toString())
            family.submit(::warn) { document.items(Shopping::items, Item::id).add(item) } // online or not
        }
        document.watch<Shopping>(::warn).collect { shopping ->
            rows.clear()
            rows.addAll(shopping?.items.orEmpty().map { "${it.amount} ${it.title}" })
        }
    }
    // end

    /* Without this, a failed edit and a list that cannot be read would only be logged. The library calls it on any thread. */
    private fun warn(failure: Throwable) = runOnUiThread { Toast.makeText(this, failure.toString(), Toast.LENGTH_LONG).show() }

    override fun onStop() {
        add.setOnClickListener(null)
        showing?.cancel()
        SendJob.schedule(this)
        super.onStop()
    }
}
