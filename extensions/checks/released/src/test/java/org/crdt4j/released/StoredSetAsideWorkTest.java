// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.spaces.sync.SyncReason.Kind.DELETED;
import static org.crdt4j.spaces.sync.SyncReason.Kind.NO_ACCESS;
import static org.crdt4j.spaces.sync.SyncReason.Kind.RESET;
import static org.crdt4j.spaces.sync.SyncReason.Kind.RULE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.released.JobsApp.Job;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SyncStatus;
import org.junit.jupiter.api.Test;

/** The work that a device of a release has taken out of its spaces stays readable. Only revoked work is sent, and only when access returns. */
final class StoredSetAsideWorkTest extends StoredDeviceCases {
    /* The later releases were recorded on the day of the Recorder. */
    private static final Map<ReleasedVersion, Instant> DAY_OF_RECORDING = Map.ofEntries(
            Map.entry(ReleasedVersion.V0_4_0, Instant.parse("2020-12-29T00:00:00Z")),
            Map.entry(ReleasedVersion.V0_5_0, Instant.parse("2020-12-30T00:00:00Z")),
            Map.entry(ReleasedVersion.V0_6_0, Instant.parse("2020-12-31T00:00:00Z")),
            Map.entry(ReleasedVersion.V0_7_0, Instant.parse("2021-01-01T00:00:00Z")),
            Map.entry(ReleasedVersion.V0_8_0, Instant.parse("2021-01-01T00:00:00Z")),
            Map.entry(ReleasedVersion.V0_9_0, Instant.parse("2021-01-02T00:00:00Z")),
            Map.entry(ReleasedVersion.V0_10_0, Instant.parse("2021-01-02T00:00:00Z")),
            Map.entry(ReleasedVersion.V1_0_0, Instant.parse("2021-01-03T00:00:00Z")),
            Map.entry(ReleasedVersion.V1_1_0, Instant.parse("2021-01-04T00:00:00Z")),
            Map.entry(ReleasedVersion.V1_2_0, Instant.parse("2021-01-05T00:00:00Z")),
            Map.entry(ReleasedVersion.V1_3_0, Instant.parse("2021-01-05T00:00:00Z")),
            Map.entry(ReleasedVersion.V1_4_0, Instant.parse("2021-01-06T00:00:00Z")));

    @Test
    void refusedWork_isReadable_andIsNotSentToAServerWithoutTheRule() throws Exception {
        unpack("cyd");
        try (Spaces cyd = app.offline("cyd")) {
            assertRefusedWork(cyd.space("refused"));
        }

        Space stored = app.lenientServer().space("refused");
        afterEachOfTwoStarts("cyd", List.of("refused"), cyd -> {
            assertEquals(Content.SHARED.withVisits(13), Content.of(stored));
            assertEquals(0, stored.counter("discounts").value());
            assertRefusedWork(cyd.space("refused"));
        });

        try (Spaces cyd = app.offline("cyd")) {
            cyd.sync().setAside().get(0).discard();
        }
        assertEquals(List.of(), app.offline("cyd").sync().setAside());
    }

    private void assertRefusedWork(Space space) {
        assertEquals(Content.SHARED.withVisits(13), Content.of(space));
        assertEquals(0, space.counter("discounts").value());

        SetAsideWork work = onlyWork(space, RULE, "job/1", "discounts", "tags", "notes");
        assertEquals("clients cannot change 'price' of 'job/1'", work.reason().message());
        Instant usualDay = Recorder.DAY_IN_THE_PAST.atStartOfDay(ZoneOffset.UTC).toInstant();
        assertEquals(
                DAY_OF_RECORDING.getOrDefault(release, usualDay), work.time().truncatedTo(ChronoUnit.DAYS));
        ReplicaObjects refused = work.read();
        assertEquals(Map.of("price", 1L), refused.document("job/1").toMap());
        assertEquals(5, refused.counter("discounts").value());
        assertEquals(Set.of("cheap"), refused.set("tags").snapshot());
        assertEquals(" a little", refused.text("notes").toString());
    }

    @Test
    void workOfResetAndDeletedSpaces_isReadable_andIsNotSent() throws Exception {
        unpack("cat");
        Spaces server = app.lenientServer();
        afterEachOfTwoStarts("cat", List.of("reset", "deleted"), cat -> {
            ReplicaObjects reset = onlyWork(cat.space("reset"), RESET, "visits").read();
            ReplicaObjects deleted =
                    onlyWork(cat.space("deleted"), DELETED, "visits").read();
            assertEquals(1, reset.counter("visits").value());
            assertEquals(2, deleted.counter("visits").value());
            assertEquals(Content.SHARED, Content.of(server.space("reset")));
            assertEquals(List.of(), server.space("deleted").names("", "", 10));
        });
    }

    @Test
    void revokedWork_isReadable_andArrivesOnceWhenAccessReturns() throws Exception {
        unpack("dan");
        try (Spaces dan = app.offline("dan")) {
            assertRevokedWork(dan.space("revoked"));
        }

        Space stored = app.lenientServer().space("revoked");
        app.revoke("dan");
        try (Spaces dan = app.online("dan")) {
            Space space = dan.space("revoked");
            Waiting.untilEqual(
                    SyncStatus.State.DENIED, () -> space.sync().status().state());
            assertRevokedWork(space);
        }
        assertEquals(Content.SHARED, Content.of(stored));

        app.grantAll();
        Job job = new Job("New roof", 100, JobsApp.ROOF.lines());
        Content edited = new Content(13, Set.of("new", "roof", "urgent"), Map.of(), "The roof leaks badly", job);
        afterEachOfTwoStarts("dan", List.of("revoked"), dan -> {
            assertEquals(edited, Content.of(stored));
            assertEquals(edited, Content.of(dan.space("revoked")));
            Waiting.untilEqual(List.of(), dan.sync()::setAside);
        });
    }

    private static void assertRevokedWork(Space space) {
        assertEquals(List.of(), space.names("", "", 10));
        assertTrue(space.sync().status().hasUnsent());
        ReplicaObjects revoked = onlyWork(space, NO_ACCESS, "visits", "tags", "phones", "notes", "job/1")
                .read();
        assertEquals(3, revoked.counter("visits").value());
        assertEquals(Set.of("urgent"), revoked.set("tags").snapshot());
        assertEquals(" badly", revoked.text("notes").toString());
        assertEquals(Map.of("title", "New roof"), revoked.document("job/1").toMap());
    }
}
