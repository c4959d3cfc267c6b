// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A rule judges the result of a merge. It sees a write that has lost only when an upload would make that write visible. */
final class LosingWritesTest {
    record Shift(int start, int end, String remark) {
        Shift {
            if (start > end) {
                throw new IllegalArgumentException("the shift is negative");
            }
        }
    }

    private final Devices devices = new Devices();
    private volatile UploadRule<String> rule = UploadRule.documents("shift", Shift.class);
    private final Server server = devices.server(
            new MemoryStore(),
            settings -> settings,
            endpoint -> endpoint.rule((user, upload) -> rule.check(user, upload)));
    private final Space office = server.space("s");

    @AfterEach
    void close() {
        devices.close();
    }

    private Device offlineDevice(String user) {
        Processes.stored(office, () -> {});
        Device device = devices.device(user, server);
        device.synced("s");
        device.goOffline("s");
        return device;
    }

    private void later(Runnable changeOfTheOffice) {
        long written = System.currentTimeMillis();
        Line.until(() -> System.currentTimeMillis() > written + 1);
        Processes.stored(office, changeOfTheOffice);
    }

    private static List<String> refusalsOf(Device device) {
        device.goOnline();
        return device.synced("s").sync().setAside().stream()
                .map(work -> work.reason().message())
                .toList();
    }

    @Test
    void aLosingFieldIsNotComparedWithTheFieldsOfTheWinner() {
        office.document("shift").write(new Shift(6, 8, "early"));
        Device ann = offlineDevice("ann");
        ann.space("s").document("shift").write(new Shift(6, 9, "longer"));
        later(() -> office.document("shift").write(new Shift(20, 22, "early")));

        assertEquals(List.of(), refusalsOf(ann));
        assertEquals(new Shift(20, 22, "longer"), office.document("shift").read(Shift.class));
    }

    @Test
    void aLosingStepForwardIsNoStepBack() {
        rule = (user, upload) ->
                upload.after().<String, Integer>map("steps").snapshot().get("roof")
                                < upload.before()
                                        .<String, Integer>map("steps")
                                        .snapshot()
                                        .get("roof")
                        ? Verdict.refuse("back")
                        : Verdict.accept();
        office.map("steps").put("roof", 0);
        Device ann = offlineDevice("ann");
        ann.space("s").update(tx -> {
            tx.map("steps").put("roof", 1);
            tx.counter("hours").increment(4);
        });
        later(() -> office.map("steps").put("roof", 2));

        assertEquals(List.of(), refusalsOf(ann));
        assertEquals(Map.of("roof", 2), office.map("steps").snapshot());
        assertEquals(4, office.counter("hours").value());
    }

    @Test
    void anInvalidValueThatLosesIsAccepted_andNoUploadMakesItVisible() {
        office.document("shift").write(new Shift(6, 8, "early"));
        Device ann = offlineDevice("ann");
        ann.space("s").document("shift").update(it -> it.at("start").assign(99));
        later(() -> office.document("shift").write(new Shift(7, 8, "early")));
        Device bob = offlineDevice("bob");
        bob.space("s").document("shift").write(Map.of("end", 8, "remark", "early"));

        assertEquals(List.of(), refusalsOf(ann));
        assertEquals(List.of("'shift' is not a valid Shift: the shift is negative"), refusalsOf(bob));
        assertEquals(new Shift(7, 8, "early"), office.document("shift").read(Shift.class));
    }

    @Test
    void losingValuesOfItemsAreAccepted_andAMoveIsNotBlamedForTheValueThatItRepeats() {
        rule = (user, upload) -> upload.after().movableList("tasks").snapshot().contains("draft")
                ? Verdict.refuse("no drafts")
                : Verdict.accept();
        List.of("a", "b", "draft").forEach(office.movableList("tasks")::add);
        Device ann = offlineDevice("ann");
        var tasks = ann.space("s").movableList("tasks");
        tasks.set(0, "draft");
        tasks.set(1, "valid");
        tasks.move(2, 0);
        later(() ->
                List.of(0, 1, 2).forEach(index -> office.movableList("tasks").set(index, "final " + index)));

        assertEquals(List.of(), refusalsOf(ann));
        assertEquals(List.of("final 2", "final 0", "final 1"), tasks.snapshot());
        assertEquals(tasks.snapshot(), office.movableList("tasks").snapshot());
    }
}
