// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The moves and confirmations around a transaction that is too large for the server. */
final class BesideLargeValuesTest {

    private static final String LARGE = "x".repeat(100_000);

    private final Devices devices = new Devices();
    private final Server server = devices.server(
            new MemoryStore(),
            settings -> settings,
            endpoint -> endpoint.maxMessageBytes(64 << 10)
                    .rule((user, upload) -> upload.names().contains("price")
                            ? Verdict.refuse("the office sets it")
                            : Verdict.accept()));
    private final Device ann = devices.device("ann", server);
    private final Space space = ann.synced("s");

    @AfterEach
    void close() {
        devices.close();
    }

    private void offline(Runnable changes) {
        done(space.sync().confirm(() -> space.movableList("tasks").addAll(List.of("wash", "cook"))));
        ann.goOffline("s");
        changes.run();
        ann.goOnline();
        done(space.sync().confirm(() -> space.set("other").add("sent")));
    }

    private void addWithPhoto() {
        space.update(all -> {
            all.movableList("tasks").add("paint");
            all.set("photos").add(LARGE);
        });
    }

    private List<Object> stored() {
        return server.space("s").movableList("tasks").snapshot();
    }

    private List<Object> inWork() {
        return space.sync().setAside().stream()
                .flatMap(work -> work.read().movableList("tasks").snapshot().stream())
                .toList();
    }

    @Test
    void movesOfANewItemWaitForItsTransaction() {
        offline(() -> {
            addWithPhoto();
            space.movableList("tasks").move(2, 0);
            space.movableList("tasks").move(0, 1);
        });

        assertEquals(List.of("wash", "cook"), stored());
        assertEquals(List.of("paint"), inWork());
        space.set("photos").remove(LARGE);
        done(space.sync().synced());
        assertEquals(List.of("wash", "paint", "cook"), stored());
    }

    @Test
    void aMoveDoesNotSendANewValueOfItsItem() {
        offline(() -> {
            space.update(all -> {
                all.movableList("tasks").set(1, "bake");
                all.set("photos").add(LARGE);
            });
            space.movableList("tasks").move(1, 0);
        });

        assertEquals(List.of("wash", "cook"), stored());
        assertEquals(List.of("bake", "wash"), space.movableList("tasks").snapshot());
    }

    @Test
    void anItemThatIsMovedAndRemovedStaysAway() {
        offline(() -> {
            addWithPhoto();
            space.movableList("tasks").move(2, 0);
            space.movableList("tasks").remove(0);
        });
        space.set("photos").remove(LARGE);
        done(space.sync().synced());

        assertEquals(List.of("wash", "cook"), stored());
    }

    @Test
    void theWorkOfAMoveDoesNotShowTheStoredValue() {
        offline(() -> space.update(all -> {
            all.movableList("tasks").move(1, 0);
            all.set("photos").add(LARGE);
        }));

        assertEquals(1, space.sync().setAside().size());
        assertEquals(List.of(), inWork());
    }

    @Test
    void aStoredChangeWhoseAnswerWasLostIsConfirmed() {
        ann.cable()
                .cutAt(frame -> frame instanceof Frame.State state
                        && !state.version().entries().isEmpty());
        CompletableFuture<Void> small =
                space.sync().confirm(() -> space.set("notes").add("small"));
        until(() -> ann.status("s").state() == SyncStatus.State.OFFLINE);
        space.set("photos").add(LARGE);
        ann.goOnline();

        done(small);
    }
}
