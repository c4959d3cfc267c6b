// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What closing finds out, and what it waits for. */
final class CloseTest {

    private final MemoryStore database = new MemoryStore();
    private final Processes processes = new Processes(database);

    @AfterEach
    void close() {
        processes.close();
    }

    private static void add(Space space, String item) {
        stored(space, () -> space.<String>set("items").add(item));
    }

    private Store failOverAndLoseACommit(Running process) {
        add(process.space("ann"), "old");
        Store standby = Devices.backup(database);
        add(process.space("ann"), "lost");
        process.line().failOverTo(standby);
        return standby;
    }

    @Test
    void afterAFailover_storesTheLostCommitsAgain() {
        Running one = processes.start();
        Store standby = failOverAndLoseACommit(one);

        one.spaces().close();

        Running next = processes.start(new Line(standby), builder -> builder);
        assertEquals(Set.of("old", "lost"), next.space("ann").set("items").snapshot());
        assertEquals(List.of(), one.losses());
    }

    @Test
    void afterAFailover_handsASpaceThatCannotBeLoadedToOnLost() {
        Running one = processes.start(builder -> builder.patience(Duration.ofMillis(1)));
        failOverAndLoseACommit(one);
        Line unreachable = new Line(database);
        unreachable.cut();
        one.line().readFrom(unreachable.store(), Integer.MAX_VALUE);

        assertThrows(StoreException.class, one.spaces()::close);

        assertEquals(
                Set.of("old", "lost"), one.losses().get(0).copy().set("items").snapshot());
    }

    @Test
    void inAnOutage_withAllChangesConfirmed_reportsNothing() {
        Running one = processes.start();
        add(one.space("ann"), "milk");
        one.line().cut();

        one.spaces().close();

        assertEquals(List.of(), one.losses());
    }
}
