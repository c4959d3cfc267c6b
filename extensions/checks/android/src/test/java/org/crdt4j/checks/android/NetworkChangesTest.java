// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.robolectric.Shadows.shadowOf;

import android.app.Application;
import android.content.Intent;
import android.os.Looper;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.crdt4j.android.AppSpaces;
import org.crdt4j.android.NetworkChanges;
import org.crdt4j.android.OpenSpace;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.SyncReason;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.robolectric.RobolectricTestRunner;
import org.robolectric.RuntimeEnvironment;

/** A client whose timer never fires connects again only because of Android's broadcast. */
@RunWith(RobolectricTestRunner.class)
public class NetworkChangesTest {

    private static final String CHANGE = "android.net.conn.CONNECTIVITY_CHANGE";

    private final Semaphore attempts = new Semaphore(0);

    private final ClientNetwork unreachable = new ClientNetwork() {
        @Override
        public CompletableFuture<SocketConnection> connect(String token, SocketSession session) {
            attempts.release();
            return CompletableFuture.failedFuture(new IOException("no network"));
        }

        @Override
        public void schedule(Duration delay, Runnable task) {}
    };

    @Test
    public void networkThatReturns_startsAnAttempt() throws Exception {
        Application application = RuntimeEnvironment.getApplication();
        AppSpaces app = AppSpaces.of(() -> Spaces.builder("phone")
                .store(new MemoryStore())
                .server(unreachable, () -> "ann")
                .open());
        Subscription changes = NetworkChanges.reconnect(application, app);
        broadcast(application);
        assertTrue("the broadcast has opened the spaces", app.whenClosed().isDone());

        try (OpenSpace open = app.open("list")) {
            CompletableFuture<Void> offline = new CompletableFuture<>();
            open.spaces().get(3, TimeUnit.MINUTES).sync().onReport(report -> {
                if (report.hasReason(SyncReason.Kind.NO_NETWORK)) {
                    offline.complete(null);
                }
            });
            offline.get(3, TimeUnit.MINUTES);
            assertEquals(1, attempts.drainPermits());

            broadcast(application);
            assertTrue(attempts.tryAcquire(3, TimeUnit.MINUTES));
        }
        changes.close();
        changes.close();
        assertTrue(shadowOf(application).getRegisteredReceivers().stream()
                .noneMatch(each -> each.intentFilter.hasAction(CHANGE)));
        app.whenClosed().get(3, TimeUnit.MINUTES);
    }

    private static void broadcast(Application application) {
        application.sendBroadcast(new Intent(CHANGE));
        shadowOf(Looper.getMainLooper()).idle();
    }
}
