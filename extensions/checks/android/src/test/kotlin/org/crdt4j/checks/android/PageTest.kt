// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android

import android.app.job.JobScheduler
import android.os.Looper
import android.view.ViewGroup
import android.widget.EditText
import android.widget.ListView
import com.example.shopping.Account
import com.example.shopping.ListActivity
import com.example.shopping.SendJob
import com.example.shopping.ShoppingApp
import com.example.shopping.model.Item
import com.example.shopping.model.Shopping
import java.util.concurrent.TimeUnit
import java.util.concurrent.locks.LockSupport
import org.crdt4j.codec.Codec
import org.crdt4j.kotlin.read
import org.crdt4j.kotlin.write
import org.junit.Assert.assertEquals
import org.junit.Assert.assertFalse
import org.junit.Assert.assertTrue
import org.junit.Test
import org.junit.runner.RunWith
import org.robolectric.Robolectric
import org.robolectric.RobolectricTestRunner
import org.robolectric.Shadows.shadowOf
import org.robolectric.annotation.Config
import org.robolectric.shadows.ShadowToast

/** Runs the app of the page "Android" with a real server. */
@RunWith(RobolectricTestRunner::class)
@Config(application = ShoppingApp::class)
class PageTest {

    @Test
    fun list_synchronises_andTheJobSendsWhatWasAddedOffline() {
        Server(Codec.standard()).use { server ->
            Account.server = server.address()
            val document = server.spaces.space("list/family").document("shopping")
            document.write(Shopping(listOf(Item("tea", 3))))
            fun atServer() = document.read<Shopping>().items.map { it.title to it.amount }

            val screen = Robolectric.buildActivity(ListActivity::class.java).setup()
            val activity = screen.get()
            val spaces = (activity.application as ShoppingApp).spaces
            until { rowsOf(activity) == listOf("3 tea") }
            add(activity, "milk")
            until { rowsOf(activity) == listOf("3 tea", "1 milk") && atServer().size == 2 }
            screen.pause().stop()
            until { spaces.whenClosed().isDone }

            Account.isSignedIn = false
            screen.restart().resume()
            until { columnOf(activity).getChildAt(1).hasOnClickListeners() }
            add(activity, "bread")
            screen.pause().stop()
            until { spaces.whenClosed().isDone }
            assertEquals(2, atServer().size)
            assertEquals(1, activity.getSystemService(JobScheduler::class.java)!!.allPendingJobs.size)

            Account.isSignedIn = true
            val job = Robolectric.buildService(SendJob::class.java).create().get()
            assertTrue(job.onStartJob(null))
            until { shadowOf(job).isJobFinished }
            assertFalse(shadowOf(job).isRescheduleNeeded)
            assertEquals(listOf("tea" to 3, "milk" to 1, "bread" to 1), atServer())
            assertTrue(spaces.whenClosed().isDone)

            val tea = document.read<Shopping>().items[0]
            document.update { it.at("items", tea.id.toString(), "title").assign(7) }
            screen.restart().resume()
            until { "IncompatibleTypeException" in ShadowToast.getTextOfLatestToast().orEmpty() }
            screen.pause().stop()
            until { spaces.whenClosed().isDone }
        }
    }

    private fun columnOf(activity: ListActivity): ViewGroup =
        activity.findViewById<ViewGroup>(android.R.id.content)!!.getChildAt(0) as ViewGroup

    private fun add(activity: ListActivity, title: String) {
        (columnOf(activity).getChildAt(0) as EditText).setText(title)
        assertTrue(columnOf(activity).getChildAt(1).performClick())
    }

    private fun rowsOf(activity: ListActivity): List<Any> {
        val rows = (columnOf(activity).getChildAt(2) as ListView).adapter
        return List(rows.count, rows::getItem)
    }

    private fun until(condition: () -> Boolean) {
        val start = System.nanoTime()
        while (!condition()) {
            assertTrue("the condition did not become true", System.nanoTime() - start < TimeUnit.MINUTES.toNanos(3))
            shadowOf(Looper.getMainLooper()).idle()
            LockSupport.parkNanos(1_000_000)
        }
    }
}
