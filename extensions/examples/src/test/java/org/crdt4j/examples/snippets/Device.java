// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.net.URI;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.codec.Codec;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.SyncReason;

public class Device {
    /** Opens the file of a user. This returns at once, and connects in the background. */
    static Spaces open(String user, Codec codec) {
        Path file = Path.of(System.getProperty("data", "data"), user + ".db");
        URI server = URI.create(System.getProperty("server", "ws://127.0.0.1:7410/spaces"));
        // snippet: plan-device
        return Spaces.builder(user)
                .store(JdbcStore.file(file))
                .codec(codec)
                .server(server, () -> "token-of-" + user)
                .open();
        // end
    }

    /** Waits until the device and the server agree, or until there is a reason why they cannot. */
    static String trySync(Space space) {
        // These two reasons also occur for a moment while all is well, for example if the server is slow.
        Set<SyncReason.Kind> passing = Set.of(SyncReason.Kind.CONNECTING, SyncReason.Kind.SERVER_CANNOT_STORE);
        CompletableFuture<String> problem = new CompletableFuture<>();
        Subscription reports = space.sync()
                .onReport(report -> report.reason()
                        .filter(reason -> !passing.contains(reason.kind()))
                        .ifPresent(reason -> problem.complete("only on this device: " + reason.kind())));
        try (reports) {
            CompletableFuture<Void> synced = space.sync().synced();
            CompletableFuture.anyOf(synced, problem)
                    .exceptionally(refusal -> null)
                    .join();
            boolean isStored = synced.isDone() && !synced.isCompletedExceptionally();
            return isStored ? "stored at the server" : problem.join();
        }
    }
}
