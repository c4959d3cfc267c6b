// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.spaces.sync.SyncReason.Kind.CONFLICTING_CLASSES;
import static org.crdt4j.spaces.sync.SyncReason.Kind.LIMIT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.crdt4j.released.JobsApp.Stamp;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.junit.jupiter.api.Test;

/** The values that a device of a release has held back stay readable, block no other change, and are sent once when the server takes them. */
final class StoredHeldBackWorkTest extends StoredDeviceCases {
    private static final String TOO_LARGE = "too-large";
    private static final String UNKNOWN_CLASS = "unknown-class";
    private static final List<String> BOTH = List.of(TOO_LARGE, UNKNOWN_CLASS);

    @Test
    void values_areShownOffline_andArriveOnceAtAServerThatTakesThem() throws Exception {
        unpack("bob");
        try (Spaces bob = app.offline("bob")) {
            assertHeldBack(bob);
        }

        Spaces server = app.lenientServer();
        try (Spaces bob = app.online("bob")) {
            Waiting.untilEqual(List.of(), bob.sync()::setAside);
        }
        afterEachOfTwoStarts("bob", BOTH, bob -> {
            assertBothValues(server);
            assertBothValues(bob);
        });
    }

    @Test
    void values_stayHeldBackFromAServerThatCannotTakeThem_whileOtherChangesArrive() throws Exception {
        unpack("bob");
        Spaces server = app.strictServer();
        Spaces bob = app.online("bob");
        for (String name : BOTH) {
            Space space = bob.space(name);
            Waiting.forResult(space.sync().confirm(() -> space.flag("seen").enable()));
            assertEquals(Content.SHARED.withVisits(13), Content.of(server.space(name)));
            assertNoAttachment(server.space(name));
        }
        assertHeldBack(bob);
    }

    @Test
    void valueThatWasDiscardedOffline_isNeverSent() throws Exception {
        unpack("bea");
        Spaces server = app.lenientServer();
        afterEachOfTwoStarts("bea", List.of("discarded"), bea -> {
            for (Space space : List.of(server.space("discarded"), bea.space("discarded"))) {
                assertNoAttachment(space);
                assertEquals(Content.SHARED.withVisits(11), Content.of(space));
            }
            assertEquals(List.of(), bea.sync().setAside());
        });
    }

    private static void assertHeldBack(Spaces bob) {
        assertBothValues(bob);
        assertPhoto(
                onlyWork(bob.space(TOO_LARGE), LIMIT, "attachments", "attached").read());
        assertStamp(onlyWork(bob.space(UNKNOWN_CLASS), CONFLICTING_CLASSES, "attachments", "attached")
                .read());
    }

    private static void assertBothValues(Spaces spaces) {
        assertPhoto(spaces.space(TOO_LARGE));
        assertStamp(spaces.space(UNKNOWN_CLASS));
        BOTH.forEach(name -> assertEquals(Content.SHARED.withVisits(13), Content.of(spaces.space(name)), name));
    }

    private static void assertPhoto(ReplicaObjects objects) {
        assertArrayEquals(
                JobsApp.photo(1),
                objects.<String, byte[]>map("attachments").get("first").orElseThrow());
        assertEquals(1, objects.counter("attached").value());
    }

    private static void assertStamp(ReplicaObjects objects) {
        assertEquals(
                Map.of("first", new Stamp("Bob", 3)), objects.map("attachments").snapshot());
        assertEquals(1, objects.counter("attached").value());
    }

    private static void assertNoAttachment(Space space) {
        assertEquals(Map.of(), space.map("attachments").snapshot());
        assertEquals(0, space.counter("attached").value());
    }
}
