// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.Test;

/** A rule is asked about the value that a user has given to an item of a movable list, also if a newer value hides it. */
final class LosingItemsTest {

    private static final UploadRule<String> NO_DRAFTS =
            (user, upload) -> upload.after().movableList("tasks").snapshot().contains("draft")
                    ? Verdict.refuse("no drafts")
                    : Verdict.accept();

    @Test
    void anInvalidValueIsRefused_andAMoveIsNotBlamedForTheValueThatItRepeats() {
        try (Devices devices = new Devices()) {
            Server server =
                    devices.server(new MemoryStore(), settings -> settings, endpoint -> endpoint.rule(NO_DRAFTS));
            Space office = server.space("s");
            Processes.stored(office, () -> List.of("a", "b", "draft").forEach(office.movableList("tasks")::add));
            Device ann = devices.device("ann", server);
            var tasks = ann.synced("s").movableList("tasks");
            ann.goOffline("s");
            tasks.set(0, "draft");
            tasks.set(1, "valid");
            tasks.move(2, 0);
            long written = System.currentTimeMillis();
            Line.until(() -> System.currentTimeMillis() > written + 1);
            for (int index = 0; index < 3; index++) {
                office.movableList("tasks").set(index, "final " + index);
            }

            ann.goOnline();

            assertEquals(
                    List.of(List.of("draft")),
                    ann.synced("s").sync().setAside().stream()
                            .map(work -> work.read().movableList("tasks").snapshot())
                            .toList());
            assertEquals(List.of("final 2", "final 0", "final 1"), tasks.snapshot());
            assertEquals(tasks.snapshot(), office.movableList("tasks").snapshot());
        }
    }
}
