// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SpaceListTest {
    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();

    @AfterEach
    void close() {
        devices.close();
    }

    private final Map<String, Set<String>> lists = new ConcurrentHashMap<>(Map.of("ann", Set.of("a", "b")));
    private final Server server = listing();

    private Server listing() {
        return devices.server(database, builder -> builder, builder -> builder.spacesOf(lists::get));
    }

    @Test
    void aNewDeviceFetchesTheListedSpacesAndKnowsThemOffline() {
        done(server.space("a").confirm(() -> server.space("a").counter("n").increment(3)));
        Device ann = devices.device("ann", server);
        assertEquals(Set.of("a", "b"), done(ann.spaces().mySpaces().refresh()));
        until(() -> ann.store().list("", "", 10).contains("a"));
        ann.spaces().close();

        Device again = offline("ann", ann.store());
        assertEquals(Optional.of(Set.of("a", "b")), again.spaces().mySpaces().names());
        assertEquals(3, again.space("a").counter("n").value());
        assertEquals(
                Optional.empty(),
                offline("ann", new MemoryStore()).spaces().mySpaces().names());

        again.goOnline();
        done(again.spaces().mySpaces().refresh());
        assertTrue(again.cable().frames.stream()
                .noneMatch(frame ->
                        frame instanceof Frame.Listed listed && !listed.names().isEmpty()));
    }

    @Test
    void aDeviceAtAnotherServerHearsOfAdditionsAndRemovals() {
        done(server.space("a").confirm(() -> server.space("a").counter("n").increment(3)));
        Device ann = devices.device("ann", listing());
        List<Set<String>> heard = new CopyOnWriteArrayList<>();
        ann.spaces().mySpaces().onChange(heard::add);
        until(() -> heard.contains(Set.of("a", "b")));
        ann.synced("a");

        lists.put("ann", Set.of("b", "c"));
        devices.access.put("ann a", Access.NONE);
        server.endpoint().spacesChanged("ann");
        until(() -> heard.contains(Set.of("b", "c")));
        ann.await("a", State.DENIED);
        assertEquals(0, ann.space("a").counter("n").value());
    }

    @Test
    void unsentWorkInASpaceThatLeavesTheListStillGoesUp() {
        Device ann = devices.device("ann", server);
        done(ann.spaces().mySpaces().refresh());
        ann.goOffline("a");
        ann.space("a").counter("n").increment();
        lists.put("ann", Set.of());
        ann.goOnline();
        assertEquals(Set.of(), done(ann.spaces().mySpaces().refresh()));
        until(() -> server.space("a").counter("n").value() == 1);
    }

    @Test
    void aFunctionThatFailsIsAskedAgainAndALongListArrivesWhole() {
        Device bob = devices.device("bob", server);
        bob.synced("x");
        CompletableFuture<Set<String>> listed = bob.spaces().mySpaces().refresh();
        assertEquals(Optional.empty(), bob.spaces().mySpaces().names());

        lists.put("bob", IntStream.range(0, 1_100).mapToObj(each -> "s" + each).collect(Collectors.toSet()));
        until(() -> {
            server.tick(Duration.ofMillis(100));
            return listed.isDone();
        });
        assertEquals(lists.get("bob"), done(listed));
    }

    @Test
    void aServerWithoutAListSaysSo() {
        Device ann = devices.device("ann", devices.server(database));
        CompletionException failure =
                assertThrows(CompletionException.class, ann.spaces().mySpaces().refresh()::join);
        assertTrue(String.valueOf(failure.getMessage()).contains("spacesOf"), failure::toString);
    }

    private Device offline(String user, Store store) {
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        return devices.device(() -> user, cable, store);
    }
}
