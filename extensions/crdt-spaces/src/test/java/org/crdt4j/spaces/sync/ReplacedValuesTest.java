// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.OpType;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpText;
import org.crdt4j.op.OperationObject;
import org.crdt4j.op.PureLog;
import org.crdt4j.op.PureOperationLog;
import org.crdt4j.op.PureSpecification;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rule sees only the result of an upload, so no listener may hear a value that the same upload replaces. */
final class ReplacedValuesTest {

    private static final String SPACE = "shop";
    private static final String NAME = "object";

    private static final class Latest implements PureSpecification<String, List<String>> {
        @Override
        public List<String> value(List<String> kept) {
            return List.copyOf(kept);
        }

        @Override
        public boolean makesRedundant(String newer, String older) {
            return true;
        }

        @Override
        public boolean redundantOnArrival(String operation) {
            return false;
        }
    }

    private static final OpType<PureOperationLog<String, List<String>>, String, PureLog<String>> LATEST =
            PureOperationLog.type("latest", new Latest(), WireFormat.value());

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();

    @AfterEach
    void close() {
        devices.close();
    }

    private Server server() {
        return serverOf(database);
    }

    private Server serverOf(Store store) {
        return devices.server(
                store,
                builder -> builder.type(OperationObject.of(LATEST)),
                endpoint -> endpoint.rule((user, upload) -> Verdict.accept()));
    }

    /** Makes edits offline, and returns the one change that the listeners of two servers hear. */
    private Object heardOf(Consumer<Space> edits) {
        Server east = server();
        Server west = server();
        List<Object> atEast = new CopyOnWriteArrayList<>();
        List<Object> atWest = new CopyOnWriteArrayList<>();
        east.space(SPACE).onChange("", change -> atEast.add(change.change()));
        west.space(SPACE).onChange("", change -> atWest.add(change.change()));
        Device ann = devices.device("ann", east);
        ann.goOffline(SPACE);
        edits.accept(ann.space(SPACE));
        ann.goOnline();
        ann.synced(SPACE);
        east.space(SPACE).flag("end").enable();
        until(() -> atEast.size() >= 2 && atWest.size() >= 2);
        assertEquals(2, atEast.size(), atEast::toString);
        assertEquals(atEast, atWest);
        assertEquals(ann.space(SPACE).plainValue(NAME), west.space(SPACE).plainValue(NAME));
        assertFalse(atEast.toString().contains("rude"), atEast::toString);
        return atEast.get(0);
    }

    private static String logOf(Store store) {
        return store.read(SPACE, 0).entries().stream()
                .map(entry -> new String(entry.data(), StandardCharsets.ISO_8859_1))
                .collect(Collectors.joining());
    }

    record Tags(Set<String> tags) {}

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theDatabaseGetsNoElementThatAnUploadAddsAndRemoves(boolean isOneTransaction) {
        Server east = server();
        Device ann = devices.device("ann", east);
        Space space = ann.space(SPACE);
        space.document(NAME).update(it -> it.updateOrCreate(Tags.class, old -> new Tags(Set.of("old", "gone"))));
        ann.synced(SPACE);
        ann.goOffline(SPACE);
        Consumer<ReplicaObjects> edits = objects -> {
            objects.document(NAME).update(it -> it.updateOrCreate(Tags.class, old -> new Tags(Set.of("old", "rude"))));
            objects.document(NAME).update(it -> it.updateOrCreate(Tags.class, old -> new Tags(Set.of("old", "kind"))));
            objects.set("plain").add("rude");
            objects.set("plain").remove("rude");
        };
        if (isOneTransaction) {
            space.update(edits);
        } else {
            edits.accept(space);
        }
        ann.goOnline();
        ann.synced(SPACE);

        String stored = logOf(database);
        assertTrue(stored.contains("kin"), stored); // the last character of a string has a further bit
        assertFalse(stored.contains("rud"), stored);
        assertEquals(
                new Tags(Set.of("old", "kind")),
                server().space(SPACE).document(NAME).read(Tags.class));
    }

    private static void greet(Space space, String word) {
        space.register("state").assign(word);
        space.operations("operations", LATEST).update(it -> word + "!");
    }

    /* The app has another identity after its restart, so the device has the two greetings as changes of different writers. */
    @Test
    void aValueThatWasReplacedAfterARestartStaysUnheardAfterARestore() {
        Server east = server();
        Device first = devices.device("ann", east);
        done(first.space(SPACE).sync().confirm(() -> greet(first.space(SPACE), "hello")));
        Store backup = Devices.backup(database);
        first.goOffline(SPACE);
        greet(first.space(SPACE), "rude");
        first.spaces().close();
        Device ann = devices.device(() -> "ann", first.cable(), first.store());
        greet(ann.space(SPACE), "kind");
        ann.syncedAt(east, SPACE);

        Server restored = serverOf(backup);
        List<Object> heard = new CopyOnWriteArrayList<>();
        restored.space(SPACE).onChange("", change -> heard.add(change.change()));
        ann.syncedAt(restored, SPACE);
        until(() -> heard.toString().contains("[kind]") && heard.toString().contains("[kind!]"));

        assertFalse(heard.toString().contains("rude"), heard::toString);
        assertFalse(logOf(backup).contains("rud"));
    }

    @Test
    void set() {
        Object change = heardOf(space -> {
            var set = space.operations(NAME, OpAddWinsSet.<String>type());
            set.update(it -> it.add("rude"));
            set.update(it -> it.add("kind"));
            set.update(it -> it.remove("rude"));
        });
        assertEquals(Set.of("kind"), ((SetChange<?>) change).added());
    }

    @Test
    void map() {
        Object change = heardOf(space -> {
            var map = space.operations(NAME, OpLastWriterWinsMap.<String, String>type());
            map.update(it -> it.put("greeting", "rude"));
            map.update(it -> it.put("greeting", "kind"));
        });
        assertEquals(Set.of("greeting"), ((MapChange<?, ?>) change).added().keySet());
    }

    @Test
    void text() {
        Object change = heardOf(space -> {
            var text = space.operations(NAME, OpText.type());
            text.update(it -> it.append("a rude "));
            text.update(it -> it.append("word"));
            text.update(it -> it.delete(2, 6));
            text.update(it -> it.insert(2, "kind"));
        });
        StringBuilder mirror = new StringBuilder();
        ((TextChange) change).applyTo(mirror);
        assertEquals("a kind word", mirror.toString());
    }

    @Test
    void counter() {
        Object change = heardOf(space -> {
            var counter = space.operations(NAME, OpPnCounter.type());
            counter.update(it -> it.increment(1_000));
            counter.update(it -> it.decrement(998));
        });
        assertEquals(new ValueChange<>(BigInteger.ZERO, BigInteger.TWO), change);
    }

    @Test
    void counterMap() {
        Object change = heardOf(space -> {
            var counts = space.operations(NAME, OpCounterMap.<String>type());
            counts.update(it -> it.increment("tea", 1_000));
            counts.update(it -> it.increment("tea", -998));
        });
        assertEquals(
                Map.of("tea", new ValueChange<>(BigInteger.ZERO, BigInteger.TWO)), ((MapChange<?, ?>) change).added());
    }

    @Test
    void pureOperations() {
        Object change = heardOf(space -> {
            var latest = space.operations(NAME, LATEST);
            latest.update(it -> "rude");
            latest.update(it -> "kind");
        });
        assertEquals(new ValueChange<>(List.of(), List.of("kind")), change);
    }
}
