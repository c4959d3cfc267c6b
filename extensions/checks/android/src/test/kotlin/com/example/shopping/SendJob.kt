// SPDX-License-Identifier: Apache-2.0
package com.example.shopping

import android.app.job.JobInfo
import android.app.job.JobParameters
import android.app.job.JobScheduler
import android.app.job.JobService
import android.content.ComponentName
import android.content.Context
import java.time.Duration
import java.util.concurrent.Future

class SendJob : JobService() {
    private var sending: Future<*>? = null

    override fun onStartJob(job: JobParameters?): Boolean {
        val sent = (application as ShoppingApp).spaces.sendAll(Duration.ofMinutes(2))
        sent.whenComplete { _, failure -> jobFinished(job, failure != null) }
        sending = sent
        return true
    }

    override fun onStopJob(job: JobParameters?): Boolean {
        sending?.cancel(false)
        return true
    }

    companion object {
        fun schedule(context: Context) {
            val job = JobInfo.Builder(1, ComponentName(context, SendJob::class.java))
                .setRequiredNetworkType(JobInfo.NETWORK_TYPE_ANY)
                .setPersisted(true)
                .build()
            context.getSystemService(JobScheduler::class.java)?.schedule(job)
        }
    }
}
