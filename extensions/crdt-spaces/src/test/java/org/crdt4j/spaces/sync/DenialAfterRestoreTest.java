// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A device whose user is denied deletes a space only if the server does not need that copy. */
@Tag("slow")
final class DenialAfterRestoreTest {

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Server server = devices.server(database);
    private final Device ann = devices.device("ann", server);

    @AfterEach
    void close() {
        devices.close();
    }

    private static void add(Space space, String day) {
        stored(space, () -> space.set("days").add(day));
    }

    private static Set<Object> days(Space space) {
        return space.set("days").snapshot();
    }

    private void addOnTheDevice(String space, String day) {
        done(ann.space(space).sync().confirm(() -> ann.space(space).set("days").add(day)));
    }

    private void connectWithoutAccess(Server next) {
        ann.goOffline("s");
        devices.access.put("ann s", Access.NONE);
        ann.cable().leadTo(next.endpoint());
        ann.goOnline();
    }

    private void assertKeeps(Object... expected) {
        until(() -> ann.space("s").sync().report().hasReason(SyncReason.Kind.NO_ACCESS));
        assertEquals(SyncStatus.State.OFFLINE, ann.status("s").state());
        assertEquals(Set.of(expected), days(ann.space("s")));
        assertEquals(List.of(), ann.losses());
    }

    private void awaitTheDeletion() {
        until(() -> {
            ann.cable().fire(delay -> delay.toSeconds() < 15);
            return ann.status("s").state() == SyncStatus.State.DENIED;
        });
        assertEquals(Set.of(), days(ann.space("s")));
    }

    /* The backup has only "monday". */
    private Store loseTuesday() {
        add(server.space("s"), "monday");
        Store backup = Devices.backup(database);
        addOnTheDevice("s", "tuesday");
        return backup;
    }

    @Test
    void storedWorkComesBackWithTheRight_andNothingIsExchangedBefore() {
        Server restored = devices.server(loseTuesday());
        add(restored.space("s"), "secret");
        connectWithoutAccess(restored);
        add(ann.space("s"), "offline");

        assertKeeps("monday", "tuesday", "offline");
        assertEquals(Set.of("monday", "secret"), days(restored.space("s")));
        devices.access.clear();
        ann.syncedAt(restored, "s");
        assertEquals(Set.of("monday", "tuesday", "offline", "secret"), days(restored.space("s")));
    }

    @Test
    void contentThatTheServerHasWrittenIsKept() {
        Store backup = Devices.backup(database);
        add(server.space("s"), "monday");
        ann.synced("s");
        connectWithoutAccess(devices.server(backup));

        assertKeeps("monday");
    }

    @Test
    void theStatusKeepsItsReasonWhileTheDeviceAsksAgain() {
        connectWithoutAccess(devices.server(loseTuesday()));
        assertKeeps("monday", "tuesday");
        SpaceSync sync = ann.space("s").sync();
        SyncStatus before = sync.status();
        CompletableFuture<SyncStatus> whileAsking = new CompletableFuture<>();
        ann.cable().cutAt(frame -> {
            if (frame instanceof Frame.Sync) {
                whileAsking.complete(sync.status());
            }
            return false;
        });

        until(() -> {
            ann.cable().fire(delay -> delay.toSeconds() < 15);
            return whileAsking.isDone();
        });

        assertEquals(before, done(whileAsking));
    }

    @Test
    void aNewDatabaseDeletesNothing() {
        addOnTheDevice("s", "monday");
        connectWithoutAccess(devices.server(new MemoryStore()));

        assertKeeps("monday");
    }

    @Test
    void aSpaceThatWasCreatedAgainAfterTheBackupIsKept() {
        add(server.space("s"), "monday");
        Store backup = Devices.backup(database);
        server.space("s").delete();
        ann.synced("s");
        addOnTheDevice("s", "tuesday");
        connectWithoutAccess(devices.server(backup));

        assertKeeps("tuesday");
    }

    @Test
    void otherEventsUnderTheSameNumbersDoNotCountAsItsContent() {
        add(server.space("s"), "monday");
        Store image = Devices.image(database);
        add(server.space("s"), "tuesday");
        ann.synced("s");
        Clock later = Clock.offset(Clock.systemUTC(), Duration.ofSeconds(1));
        Server restored =
                devices.server(image, settings -> settings.replicas(replica -> replica.time(later)), limits -> limits);
        add(restored.space("s"), "wednesday");
        add(restored.space("s"), "thursday");
        connectWithoutAccess(restored);

        assertKeeps("monday", "tuesday");
    }

    @Test
    void aRightThatEndsBeforeTheAnswerIsSentDeletesNothing() {
        Store backup = loseTuesday();
        Server restored = devices.server(backup);
        AtomicInteger questions = new AtomicInteger();
        try (var endpoint = SpaceEndpoint.<String>builder(
                        restored.process().spaces(),
                        (token, handshake) -> Optional.of(token),
                        (user, space) -> questions.incrementAndGet() <= 2 ? Access.WRITE : Access.NONE)
                .build()) {
            // The rule is asked when the space is watched, when it is requested, and before the answer.
            ann.goOffline("s");
            ann.cable().leadTo(endpoint);
            ann.goOnline();

            assertKeeps("monday", "tuesday");
        }
    }

    @Test
    void theCopyLeavesWhenAnotherDeviceHasBroughtItsContentBack() {
        Server restored = devices.server(loseTuesday());
        Device bob = devices.device("bob", server);
        bob.synced("s");
        connectWithoutAccess(restored);
        assertKeeps("monday", "tuesday");

        bob.syncedAt(restored, "s");

        awaitTheDeletion();
        assertEquals(Set.of("monday", "tuesday"), days(restored.space("s")));
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void lostNotesOfTheLibraryDoNotKeepTheCopyAtALaterRevocation(boolean hasRule, boolean losesContent) {
        add(server.space("s"), "monday");
        Store backup = Devices.backup(database);
        if (losesContent) {
            addOnTheDevice("s", "tuesday");
        }
        int entries = database.read("s", 0).entries().size();
        Server expiring = devices.server(
                database, settings -> settings.timeToLive("days", Duration.ofHours(1)), limits -> limits);
        Set<Object> days = days(expiring.space("s"));
        until(() -> database.read("s", 0).entries().size() > entries);
        ann.syncedAt(expiring, "s");
        Device bob = devices.device("bob", expiring);
        bob.synced("s");
        Server restored = devices.server(
                backup,
                settings -> settings.timeToLive("days", Duration.ofHours(1)),
                limits -> hasRule ? limits.rule((_, _) -> Verdict.refuse("no change is allowed")) : limits);
        ann.syncedAt(restored, "s");
        assertEquals(days, days(bob.syncedAt(restored, "s")));

        connectWithoutAccess(restored);

        awaitTheDeletion();
        assertEquals(days, days(restored.space("s")));
        add(restored.space("s"), "friday");
        assertEquals(days(restored.space("s")), days(bob.synced("s")));
        assertEquals(
                days(restored.space("s")), days(devices.device("eve", restored).synced("s")));
    }

    @Test
    void theCopyLeavesWhenTheSpaceIsDeleted() {
        Server restored = devices.server(loseTuesday());
        connectWithoutAccess(restored);
        assertKeeps("monday", "tuesday");

        restored.space("s").delete();

        awaitTheDeletion();
    }

    @Test
    void aLargeUploadOfARevokedSpaceThatIsBusyHoldsUpNoOtherSpace() {
        addOnTheDevice("s", "monday");
        CompletableFuture<Void> isBusy = new CompletableFuture<>();
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        Thread.ofPlatform()
                .start(() -> server.space("s").update(job -> {
                    isBusy.complete(null);
                    done(mayEnd);
                }));
        done(isBusy);
        devices.access.put("ann s", Access.NONE);
        try {
            byte[] photo = new byte[200_000];
            new Random(1).nextBytes(photo);
            ann.space("s").register("photo").assign(photo);

            until(() -> ann.space("s").sync().report().hasReason(SyncReason.Kind.NO_ACCESS));
            ann.cable().fire(delay -> delay.toSeconds() < 15);
            Space other = ann.space("other");
            CompletableFuture<Void> stored =
                    other.sync().confirm(() -> other.set("days").add("tuesday"));
            until(() -> {
                server.tick(Duration.ofMillis(100));
                return stored.isDone();
            });
            done(stored);
        } finally {
            mayEnd.complete(null);
        }

        awaitTheDeletion();
        assertEquals(Set.of("days"), Set.copyOf(server.space("s").names("", "", 9)));
    }
}
