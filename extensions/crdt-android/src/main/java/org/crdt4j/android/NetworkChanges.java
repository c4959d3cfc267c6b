// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import android.content.BroadcastReceiver;
import android.content.Context;
import android.content.Intent;
import android.content.IntentFilter;
import android.net.ConnectivityManager;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.crdt4j.replica.Subscription;

/**
 * Lets a client connect as soon as the device has a network again, or another one. Otherwise it notices that within about a minute.
 *
 * <p>It listens to the broadcast {@code CONNECTIVITY_ACTION}.
 */
public final class NetworkChanges {

    private NetworkChanges() {}

    /**
     * Calls {@link AppSpaces#reconnect} whenever the device gets a network. Call it once, in {@code onCreate} of your {@code Application}. It
     * neither opens the spaces nor keeps them open.
     *
     * @return a subscription that ends this, for example when the next user gets other spaces
     */
    public static Subscription reconnect(Context context, AppSpaces spaces) {
        Objects.requireNonNull(spaces, "spaces");
        Context application = Objects.requireNonNullElse(context.getApplicationContext(), context);
        BroadcastReceiver receiver = new BroadcastReceiver() {
            @Override
            public void onReceive(Context source, Intent change) {
                if (!change.getBooleanExtra(ConnectivityManager.EXTRA_NO_CONNECTIVITY, false)) {
                    spaces.reconnect();
                }
            }
        };
        /* Android sends this broadcast only to receivers that are registered at run time, as this one is. */
        application.registerReceiver(receiver, new IntentFilter(ConnectivityManager.CONNECTIVITY_ACTION));
        AtomicBoolean isClosed = new AtomicBoolean();
        return () -> {
            if (!isClosed.getAndSet(true)) {
                application.unregisterReceiver(receiver);
            }
        };
    }
}
