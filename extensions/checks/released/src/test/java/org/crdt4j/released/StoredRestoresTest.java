// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.history.SpaceHistory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Since 2.0.0, a server stores where it has continued an identity, which identities have outlived a restore of the database, the age limit
 * of the history, and whose turn it is to restore a version. {@link #main} wrote the files with the jars of that release, and was started
 * like {@link DevicesProgram}. Never change them.
 */
@Tag("slow")
final class StoredRestoresTest {
    @TempDir
    Path directory;

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        loseTuesday(directory);
        try (JobsApp app = new JobsApp(directory)) {
            add(app.lenientServer(), "ann", "wednesday");
            synced(app.online("bob"), "bob"); // shows the restore to the server
        }
        SpaceHistory history = addVersions(
                office(directory).keepHistory(Duration.ofDays(36_500)).open());
        history.restore(history.at("approved"), name -> {
            Runtime.getRuntime().halt(0);
            return true;
        });
    }

    /** Restores a backup with its pool of identities. Ann and Bob each have a space with a change that the backup lacks. */
    private static void loseTuesday(Path directory) throws IOException {
        Path database = directory.resolve("server.db");
        addAndDownload(directory, "monday");
        byte[] backup = Files.readAllBytes(database);
        addAndDownload(directory, "tuesday");
        Files.write(database, backup); // the store would notice another file
    }

    private static void addAndDownload(Path directory, String day) {
        try (JobsApp app = new JobsApp(directory)) {
            Spaces server = app.lenientServer();
            for (String user : List.of("ann", "bob")) {
                add(server, user, day);
                synced(app.online(user), user);
            }
        }
    }

    private static void add(Spaces server, String name, String day) {
        Space space = server.space(name);
        Waiting.forResult(space.confirm(() -> space.set("days").add(day)));
    }

    private static Space synced(Spaces device, String name) {
        Space space = device.space(name);
        Waiting.forResult(space.sync().synced());
        return space;
    }

    private static SpacesBuilder office(Path directory) {
        return Spaces.builder("office").store(JdbcStore.file(directory.resolve("history.db")));
    }

    private static SpaceHistory addVersions(Spaces office) {
        Space plan = office.space("plan");
        plan.text("title").append("Open a shop");
        plan.history().label("approved");
        Waiting.forResult(plan.confirm(() -> plan.text("title").append(" on Mars")));
        return plan.history();
    }

    @BeforeEach
    void unpack() throws IOException {
        Recordings.unzip("2.0.0-restores.zip", directory);
    }

    @Test
    void deviceWhoseLostEventHasGotAnotherContent_returnsToTheCopyOfTheServer() {
        try (JobsApp app = new JobsApp(directory)) {
            try (Spaces ann = app.offline("ann")) {
                assertEquals(
                        Set.of("monday", "tuesday"),
                        ann.space("ann").set("days").snapshot());
            }
            Spaces server = app.lenientServer();
            Space space = app.online("ann").space("ann");

            Waiting.untilEqual(
                    Set.of("monday", "wednesday"), () -> space.set("days").snapshot());
            assertEquals(
                    Set.of("monday", "wednesday"),
                    server.space("ann").set("days").snapshot());
        }
    }

    @Test
    void spaceThatADeviceHasRepaired_goesOn() {
        try (JobsApp app = new JobsApp(directory)) {
            add(app.lenientServer(), "bob", "thursday");

            assertEquals(
                    Set.of("monday", "tuesday", "thursday"),
                    synced(app.online("bob"), "bob").set("days").snapshot());
        }
    }

    @Test
    void historyIsKeptWithoutASetting_andTheTurnOfAKilledProcessHoldsUpNoRestore() {
        try (Spaces office = office(directory).open()) {
            Space plan = office.space("plan");
            assertEquals("Open a shop on Mars", plan.text("title").toString());

            plan.history().restore(plan.history().at("approved"));
            assertEquals("Open a shop", plan.text("title").toString());
        }
    }
}
