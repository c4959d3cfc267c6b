// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class FirstSignInTest {
    private static final String TOO_LARGE = "x".repeat(70_000);

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();

    @AfterEach
    void close() {
        devices.close();
    }

    private final Server server = devices.server(database);
    private final MemoryStore file = new MemoryStore();

    private void withoutServer(Consumer<Spaces> use) {
        try (Spaces alone = Spaces.builder("ann").store(file).open()) {
            use.accept(alone);
        }
    }

    private static void write(Space space, String word) {
        space.list("list").add(word);
        space.movableList("movable").add(0, word);
        space.text("text").insert(0, word + " ");
        space.richText("rich").insert(0, word);
        space.richText("rich").mark(0, 2, "bold", true);
        space.counter("counter").increment(2);
        space.pnCounter("pn").increment(3);
        space.<String>counterMap("counts").increment(word, 4);
        space.map("map").put("key", word);
        space.removeWinsSet("set").add(word);
        space.document("doc").update(it -> it.at("a", word).assign(1));
        space.register("gone").assign(word);
        space.register("gone").delete();
    }

    private static List<Optional<Object>> values(Space space) {
        return space.names("", "", 100).stream().map(space::plainValue).toList();
    }

    @Test
    void allTypesOfSeveralWritersGoUpWithoutBeingOpened() {
        List<Optional<Object>> expected = new ArrayList<>();
        withoutServer(one -> withoutServer(two -> {
            for (Spaces writer : List.of(one, two, one)) {
                writer.space("s").refresh();
                done(writer.space("s").confirm(() -> write(writer.space("s"), "w" + expected.hashCode())));
                expected.clear();
                expected.addAll(values(writer.space("s")));
            }
            one.space("s").history().erase();
        }));
        Device ann = devices.device(() -> "ann", new Cable(server.endpoint()), file);
        until(() -> values(server.space("s")).equals(expected));
        assertEquals(expected, values(ann.synced("s")));

        ann.space("s").movableList("movable").move(0, 2);
        write(ann.space("s"), "later");
        assertEquals(values(ann.synced("s")), values(server.space("s")));
        assertFalse(ann.status("s").hasUnsent());
    }

    @Test
    void theContentMergesOnceWithThatOfTheServerAlsoAfterSigningOutAndIn() {
        server.space("s").counter("n").increment(100);
        server.space("s").register("name").assign("server");
        for (int round = 1; round <= 2; round++) {
            withoutServer(alone -> alone.space("s").counter("n").increment());
            offline("ann", file).spaces().close();
            Device ann = devices.device(() -> "ann", new Cable(server.endpoint()), file);
            assertEquals(100 + round, ann.synced("s").counter("n").value());
            assertEquals(100 + round, server.space("s").counter("n").value());
            ann.spaces().close();
        }
    }

    @Test
    void anObjectThatWasDeletedWhileSignedOutLeavesTheServer() {
        server.space("s").register("name").assign("server");
        Device ann = devices.device(() -> "ann", new Cable(server.endpoint()), file);
        ann.synced("s");
        ann.spaces().close();
        withoutServer(alone -> {
            alone.space("s").register("name").delete();
            alone.space("s").history().erase();
        });
        devices.device(() -> "ann", new Cable(server.endpoint()), file).synced("s");
        assertEquals(Optional.empty(), server.space("s").register("name").value());
    }

    @Test
    void anObjectThatIsStoredInPiecesGoesUpWhole() {
        withoutServer(alone -> alone.space("s")
                .update(tx -> IntStream.range(0, 20_000)
                        .forEach(each -> tx.map("large").put(each, each))));
        devices.device(() -> "ann", new Cable(server.endpoint()), file).synced("s");
        assertEquals(20_000, server.space("s").map("large").size());
    }

    @Test
    void refusedContentOfASnapshotIsSetAsideWithoutTheContentOfOthers() {
        Server strict = devices.server(
                new MemoryStore(),
                settings -> settings,
                endpoint -> endpoint.rule((user, upload) -> Verdict.refuse("it is closed")));
        Space office = strict.space("s");
        done(office.confirm(() -> office.growOnlySet("tags").add("theirs")));
        withoutServer(alone -> {
            Space space = alone.space("s");
            done(space.confirm(() -> space.growOnlySet("tags").add("mine")));
            space.history().erase();
        });
        Device ann = devices.device(() -> "ann", new Cable(strict.endpoint()), file);
        until(() -> !ann.spaces().sync().setAside().isEmpty());

        ReplicaObjects work = ann.spaces().sync().setAside().get(0).read();
        assertEquals(Set.of("mine"), work.growOnlySet("tags").snapshot());
    }

    @Test
    void aRefusedObjectWhoseDefaultsWereDeletedTakesNoOtherOneWithIt() {
        Server strict = devices.server(
                new MemoryStore(),
                settings -> settings,
                endpoint -> endpoint.rule((user, upload) ->
                        upload.names().contains("tags") ? Verdict.refuse("it is closed") : Verdict.accept()));
        Space office = strict.space("s");
        done(office.confirm(() -> office.initialize(tx -> tx.set("tags").add("default"))));
        withoutServer(alone -> {
            Space space = alone.space("s");
            space.initialize(tx -> tx.set("tags").add("default"));
            space.set("tags").delete();
            space.set("notes").add("milk");
            space.history().erase();
        });
        Device ann = devices.device(() -> "ann", new Cable(strict.endpoint()), file);
        until(() -> !ann.spaces().sync().setAside().isEmpty());

        assertEquals(Set.of("default"), ann.synced("s").set("tags").snapshot());
        assertEquals(Set.of("milk"), office.set("notes").snapshot());
        assertEquals(
                List.of(Set.of("tags")),
                ann.spaces().sync().setAside().stream()
                        .map(SetAsideWork::objects)
                        .toList());
    }

    @Test
    void workShowsAnOperationThatFollowsBothASnapshotAndOperationsOfOthers() {
        Server strict = devices.server(
                new MemoryStore(),
                settings -> settings,
                endpoint -> endpoint.maxMessageBytes(64 << 10).rule((user, upload) -> Verdict.refuse("it is closed")));
        Space office = strict.space("s");
        done(office.confirm(() -> addNode(office, "theirs")));
        withoutServer(alone -> {
            Space space = alone.space("s");
            done(space.confirm(() -> {
                addNode(space, "early");
                space.register("photo").assign(TOO_LARGE);
            }));
            space.history().erase();
        });
        Device ann = devices.device(() -> "ann", new Cable(strict.endpoint()), file);
        ann.await("s", SyncStatus.State.REFUSED);
        ann.space("s").update(objects -> {
            addNode(objects, "late");
            objects.register("photo").delete();
        });
        until(() -> !ann.spaces().sync().setAside().isEmpty());

        ReplicaObjects work = ann.spaces().sync().setAside().get(0).read();
        String tree = work.operations("tree", MovableTree.type())
                .read(it -> it.value().toString());
        assertTrue(tree.contains("early") && tree.contains("late") && !tree.contains("theirs"), tree);
    }

    private static void addNode(ReplicaObjects objects, String name) {
        objects.operations("tree", MovableTree.type()).update(tree -> tree.addTop(name, name));
    }

    @Test
    void aClientWithoutATokenKeepsItsTransactionsApartUntilTheSignIn() {
        Server strict = devices.server(
                new MemoryStore(),
                settings -> settings,
                endpoint -> endpoint.rule((user, upload) ->
                        upload.names().contains("price") ? Verdict.refuse("it is fixed") : Verdict.accept()));
        Supplier<String> noToken = () -> {
            throw new IllegalStateException("the user has not signed in");
        };
        Device before = devices.device(noToken, new Cable(strict.endpoint()), file);
        for (int edit = 0; edit < 1_000; edit++) {
            before.space("s").counter(edit == 500 ? "price" : "n").increment();
        }
        before.spaces().close();

        Device ann = devices.device(() -> "ann", new Cable(strict.endpoint()), file);
        until(() -> strict.space("s").counter("n").value() == 999);
        assertEquals(
                List.of(Set.of("price")),
                ann.spaces().sync().setAside().stream()
                        .map(SetAsideWork::objects)
                        .toList());
    }

    @Test
    void noPartOfASnapshotGoesUpWhileOneOfItsValuesIsTooLarge() {
        Server small =
                devices.server(new MemoryStore(), settings -> settings, endpoint -> endpoint.maxMessageBytes(64 << 10));
        withoutServer(alone -> {
            Space space = alone.space("s");
            done(space.confirm(() -> {
                space.map("order").put("title", "roses");
                space.map("order").put("photo", TOO_LARGE);
            }));
            space.history().erase();
        });
        Device ann = devices.device(() -> "ann", new Cable(small.endpoint()), file);
        ann.await("s", SyncStatus.State.REFUSED);
        assertEquals(List.of(), small.space("s").names("", "", 10));

        done(ann.space("s").sync().confirm(() -> ann.space("s").map("order").remove("photo")));
        assertEquals(Map.of("title", "roses"), small.space("s").map("order").snapshot());
    }

    @Test
    void theRightsOfTheStoreGoToTheServer() throws InterruptedException {
        withoutServer(alone -> {
            alone.space("s").boundedCounter("stock").increment(5);
            alone.space("s").boundedCounter("stock").decrement(2);
        });
        devices.device(() -> "ann", new Cable(server.endpoint()), file).synced("s");
        assertTrue(server.space("s").boundedCounter("stock").requestRights(3, Duration.ofMinutes(1)));
    }

    @Test
    void theStoreOfAServerIsLeftAlone() {
        server.space("s").counter("n").increment();
        devices.device("ann", server).synced("s");
        server.process().spaces().close();
        offline("bob", database).spaces().close();
        assertEquals(null, database.read("s", 0).snapshot());
    }

    private Device offline(String user, Store store) {
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        return devices.device(() -> user, cable, store);
    }
}
