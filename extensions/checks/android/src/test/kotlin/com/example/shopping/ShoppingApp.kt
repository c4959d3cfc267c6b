// SPDX-License-Identifier: Apache-2.0
package com.example.shopping

import android.app.Application
import java.net.URI
import org.crdt4j.android.AndroidStore
import org.crdt4j.android.AppSpaces
import org.crdt4j.android.NetworkChanges
import org.crdt4j.android.OkHttpNetwork
import org.crdt4j.spaces.Spaces

/** What the sign-in of an app provides. The test sets the address. */
object Account {
    @Volatile lateinit var server: URI

    @Volatile var isSignedIn = true

    fun token(): String = if (isSignedIn) "ann" else error("nobody has signed in")
}

// snippet: android-application
class ShoppingApp : Application() {
    val spaces: AppSpaces = AppSpaces.of {
        Spaces.builder("phone")
            .server(OkHttpNetwork.to(Account.server), Account::token)
            .store(AndroidStore.file(getDatabasePath("spaces.db")))
            .open()
    }

    override fun onCreate() {
        super.onCreate()
        NetworkChanges.reconnect(this, spaces)
    }
}
// end
