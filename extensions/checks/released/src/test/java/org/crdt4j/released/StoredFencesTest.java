// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncException;
import org.crdt4j.spaces.sync.SyncReason;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The server of {@link DevicesProgram} has refused an upload of Cyd. Its fence has 16 bytes: the time of the refusal, and a random number. */
final class StoredFencesTest {
    private static final String SPACE = "refused";

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(from = "V1_2_0")
    void serverAcceptsAndRefusesUploads_andTheFenceGetsALaterTime(ReleasedVersion release) throws IOException {
        Recordings.unzip(release + "-devices.zip", directory);
        Instant recorded = timeOfTheFence();
        assertTrue(recorded.toString().startsWith("2021-01"), recorded.toString());

        try (JobsApp app = new JobsApp(directory)) {
            Space stored = app.strictServer().space(SPACE);
            Spaces cyd = app.online("cyd");
            Space space = cyd.space(SPACE);
            Waiting.forResult(cyd.sync().sendAll(Duration.ofMinutes(2)));
            assertEquals(13, stored.counter("visits").value());

            var upload = space.sync()
                    .confirm(() -> space.document("job/1")
                            .update(job -> job.at("price").assign(2L)));
            Throwable failure = assertThrows(CompletionException.class, () -> Waiting.forResult(upload))
                    .getCause();
            assertEquals(
                    SyncReason.Kind.RULE,
                    assertInstanceOf(SyncException.class, failure).reason().kind());
            assertEquals(JobsApp.ROOF, stored.document("job/1").read(JobsApp.Job.class));
        }

        assertTrue(timeOfTheFence().isAfter(recorded));
    }

    private Instant timeOfTheFence() {
        try (Store store = JdbcStore.file(directory.resolve("server.db"))) {
            List<Store.Mark> fences = store.marks(SPACE, "fence of ", "", 2);
            assertEquals(1, fences.size());
            assertEquals(16, fences.get(0).value().length);
            return Instant.ofEpochMilli(ByteBuffer.wrap(fences.get(0).value()).getLong());
        }
    }
}
