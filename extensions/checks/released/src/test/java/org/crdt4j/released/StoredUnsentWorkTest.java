// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.released.JobsApp.Job;
import org.crdt4j.released.JobsApp.Line;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.junit.jupiter.api.Test;

/** The unsent changes in a file of a release are shown offline, and reach the server exactly once. */
final class StoredUnsentWorkTest extends StoredDeviceCases {
    private static final Job EDITED_JOB =
            new Job("New roof", 100, List.of(new Line("b", "nails", 250), new Line("c", "glue", 1)));

    @Test
    void changesOfSeveralTypes_mergeWithThoseOfTheServer() throws Exception {
        unpack("ann");
        try (Spaces ann = app.offline("ann")) {
            Space space = ann.space("unsent");
            assertEquals(
                    new Content(13, Set.of("roof", "urgent"), Map.of("bob", "222"), "Our roof leaks badly", EDITED_JOB),
                    Content.of(space));
            assertEquals(
                    Map.of("glue", BigInteger.valueOf(-1)),
                    space.counterMap("stock").snapshot());
            assertTrue(space.sync().status().hasUnsent());
            assertEquals(List.of(), ann.sync().setAside());
        }

        Spaces server = app.strictServer();
        Content merged = new Content(
                113, Set.of("roof", "urgent", "paid"), Map.of("bob", "222"), "Our old roof leaks badly", EDITED_JOB);
        afterEachOfTwoStarts("ann", List.of("unsent"), ann -> {
            // The app has not opened this space since the release wrote to it.
            assertEquals(7, server.space("only-on-device").counter("visits").value());
            for (Space space : List.of(server.space("unsent"), ann.space("unsent"))) {
                assertEquals(merged, Content.of(space));
                assertEquals(
                        Map.of("glue", BigInteger.valueOf(-1)),
                        space.counterMap("stock").snapshot());
            }
            assertFalse(ann.sync().report().status().hasUnsent());
            assertEquals(List.of(), ann.sync().setAside());
        });
    }

    @Test
    void changesInASnapshot_areSent() throws Exception {
        unpack("abe");
        Content edited = new Content(13, Set.of("roof"), Map.of("office", "111"), "The roof leaks", JobsApp.ROOF);
        try (Spaces abe = app.offline("abe")) {
            assertEquals(edited, Content.of(abe.space("snapshot")));
            assertTrue(abe.space("snapshot").sync().status().hasUnsent());
        }

        Space stored = app.lenientServer().space("snapshot");
        assertEquals(Content.SHARED, Content.of(stored));
        afterEachOfTwoStarts("abe", List.of("snapshot"), abe -> {
            assertEquals(edited, Content.of(stored));
            assertEquals(Optional.of("final"), stored.register("draft").value());
        });
    }

    @Test
    void changeThatTheServerHasButNeverAcknowledged_countsOnce() throws Exception {
        unpack("amy");
        Space stored = app.strictServer().space("unacknowledged");
        assertEquals(11, stored.counter("visits").value());

        afterEachOfTwoStarts("amy", List.of("unacknowledged"), amy -> {
            assertEquals(13, stored.counter("visits").value());
            assertEquals("The roof leaks again", stored.text("notes").toString());
            assertEquals(Content.of(stored), Content.of(amy.space("unacknowledged")));
        });
    }
}
