// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.crdt4j.released.JobsApp.Job;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.junit.jupiter.api.Test;

/** The initial content in a file of a release exists once, with the user's edits, although the app initialises its spaces at each start. */
final class StoredInitialContentTest extends StoredDeviceCases {

    @Test
    void confirmedContent_getsTheUnsentEdits() throws Exception {
        unpack("eve");
        assertOffline("eve", List.of("confirmed"));

        Space stored = app.lenientServer().space("confirmed");
        stored.initialize(JobsApp::defaults);
        assertEquals(List.of("milk", "bread"), stored.list("items").snapshot());
        assertEquals(11, stored.counter("credit").value());
        afterEachOfTwoStarts("eve", List.of("confirmed"), eve -> {
            assertEdited(stored);
            assertEdited(eve.space("confirmed"));
        });
    }

    @Test
    void contentThatWasNeverSent_arrivesOnce_orYieldsToOtherContentOfTheServer() throws Exception {
        unpack("fay");
        List<String> names = List.of("never-sent", "same-at-server", "other-at-server");
        assertOffline("fay", names);

        Spaces server = app.lenientServer();
        afterEachOfTwoStarts("fay", names, fay -> {
            for (Spaces spaces : List.of(server, fay)) {
                assertEdited(spaces.space("never-sent"));
                assertEdited(spaces.space("same-at-server"));
                Space other = spaces.space("other-at-server");
                assertEquals(
                        List.of("eggs", "tea"),
                        other.<String>list("items").snapshot().stream().sorted().toList());
                assertEquals(53, other.counter("credit").value());
            }
            assertEquals(List.of(), fay.sync().setAside());
        });
    }

    @Test
    void contentFromBeforeTheSignIn_isNotDoubled() throws Exception {
        unpack("gus");
        Spaces server = app.lenientServer();
        afterEachOfTwoStarts("gus", List.of("before-sign-in"), gus -> {
            assertEdited(server.space("before-sign-in"));
            assertEdited(gus.space("before-sign-in"));
        });
    }

    private void assertOffline(String user, List<String> names) {
        try (Spaces device = app.offline(user)) {
            for (String name : names) {
                assertEdited(device.space(name));
                assertTrue(device.space(name).sync().status().hasUnsent(), name);
            }
        }
    }

    /** Checks the space before and after a further initialisation, which would otherwise hide a loss of the initial content. */
    private static void assertEdited(Space space) {
        assertDefaultsWithEdits(space);
        space.initialize(JobsApp::defaults);
        assertDefaultsWithEdits(space);
    }

    private static void assertDefaultsWithEdits(Space space) {
        assertEquals(List.of("bread", "eggs"), space.list("items").snapshot(), space.name());
        assertEquals(13, space.counter("credit").value(), space.name());
        assertEquals(Optional.of("light"), space.register("theme").value(), space.name());
        assertEquals("Welcome home", space.text("notes").toString(), space.name());
        assertEquals(
                new Job("New roof", 100, JobsApp.ROOF.lines()),
                space.document("plan").read(Job.class),
                space.name());
    }
}
