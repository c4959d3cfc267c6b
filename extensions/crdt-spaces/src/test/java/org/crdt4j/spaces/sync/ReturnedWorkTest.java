// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.LatticeValue;
import org.crdt4j.crdt.LatticeVariable;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Processes;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Work that returns after a revocation does not depend on the changes that its user has made while the access was denied. */
final class ReturnedWorkTest {

    private static final CrdtType<LatticeVariable<Set<String>>, LatticeValue<Set<String>>, ValueChange<Set<String>>>
            TAGS = LatticeVariable.type("tags", Lattice.<String>union());

    private static final String LARGE = "x".repeat(70_000);

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Server server =
            devices.server(database, settings -> settings.type(TAGS), endpoint -> endpoint.maxMessageBytes(64 << 10));
    private final Space office = server.space("s");
    private final Cable cable = new Cable(server.endpoint());
    private final Spaces app = Spaces.builder("app")
            .store(new MemoryStore())
            .type(TAGS)
            .server(cable, () -> "ann")
            .patience(Processes.LONG)
            .open();
    private final Space space = app.space("s");

    @AfterEach
    void close() {
        app.close();
        devices.close();
    }

    /* Writes one value before a revocation and one that is too large after it, and discards what is held back when the access has returned. */
    private void writeAroundARevocation(BiConsumer<Space, String> write) {
        writeAroundARevocation(write, "early", LARGE);
        until(() -> reasons().equals(List.of(SyncReason.Kind.LIMIT)));
        space.sync().setAside().forEach(SetAsideWork::discard);
        until(() -> space.sync().status().state() == SyncStatus.State.STORED);
    }

    private void writeAroundARevocation(BiConsumer<Space, String> write, String early, String late) {
        Processes.done(space.sync().confirm(() -> space.flag("started").enable()));
        cable.cut();
        stored(space, () -> write.accept(space, early));
        long written = System.currentTimeMillis();
        devices.access.put("ann s", Access.NONE);
        cable.mend();
        until(() -> {
            app.reconnect();
            return space.sync().status().state() == SyncStatus.State.DENIED
                    && !space.sync().setAside().isEmpty();
        });
        until(() -> System.currentTimeMillis() > written);
        stored(space, () -> write.accept(space, late));
        devices.access.clear();
        server.endpoint().accessChanged("s");
    }

    private List<SyncReason.Kind> reasons() {
        return space.sync().setAside().stream()
                .map(work -> work.reason().kind())
                .toList();
    }

    @Test
    void anOperationIsNotHeldBackWithALaterOne() {
        var type = MovableTree.<String, String>type();
        writeAroundARevocation((it, name) -> it.operations("folders", type).update(tree -> tree.addTop(name)));

        assertEquals(List.of("early"), office.operations("folders", type).read(MovableTree::tops));
    }

    @Test
    void anEditOfANodeIsNotHeldBackWithALaterAdditionOfThatNode() {
        var type = MovableTree.<String, String>type();
        space.operations("folders", type).update(tree -> tree.addTop("inbox", "first"));

        writeAroundARevocation((it, name) -> it.operations("folders", type)
                .update(tree -> tree.contains("inbox") ? tree.rename("inbox", name) : tree.addTop("inbox", name)));

        assertEquals(
                "early",
                office.operations("folders", type)
                        .read(tree -> tree.name("inbox").orElseThrow()));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void theLaterWriteWinsWhicheverIsHeldBack(boolean isEarlyHeldBack, boolean isLateHeldBack) {
        var type = OpLastWriterWinsMap.<String, String>type();
        writeAroundARevocation(
                (it, value) -> it.update(tx -> {
                    tx.operations("operations", type).update(map -> map.put("key", value));
                    tx.map("states").put("key", value);
                    tx.counter("writes").increment();
                }),
                "soon" + (isEarlyHeldBack ? LARGE : ""),
                "late" + (isLateHeldBack ? LARGE : ""));
        until(() -> Set.copyOf(reasons()).equals(Set.of(SyncReason.Kind.LIMIT)));

        Server larger = devices.server(database, settings -> settings, endpoint -> endpoint);
        cable.leadTo(larger.endpoint());
        cable.cut();
        cable.mend();
        until(() -> {
            app.reconnect();
            return larger.space("s").counter("writes").value() == 2;
        });

        for (Space each : List.of(space, larger.space("s"))) {
            String ofOperations =
                    each.operations("operations", type).read(map -> map.value().get("key"));
            assertEquals("late", ofOperations.substring(0, 4));
            assertEquals(
                    "late",
                    each.<String, String>map("states").snapshot().get("key").substring(0, 4));
        }
    }

    @Test
    void heldBackWorkShowsAPostThatAnswersOneInOtherWork() {
        var type = OpCausalLog.<String>type();
        BiConsumer<Space, String> post =
                (it, text) -> it.operations("chat", type).update(log -> log.append(text));
        writeAroundARevocation(post, "soon" + LARGE, "late" + LARGE);
        until(() -> reasons().equals(List.of(SyncReason.Kind.LIMIT, SyncReason.Kind.LIMIT)));
        var answer = space.sync().confirm(() -> post.accept(space, "both"));
        until(answer::isCompletedExceptionally);

        assertEquals(
                List.of("both", "late", "soon"),
                space.sync().setAside().stream()
                        .flatMap(work -> work.read().operations("chat", type).read(OpCausalLog::value).stream())
                        .map(text -> text.substring(0, 4))
                        .sorted()
                        .toList());
    }

    @Test
    void anEditOfAnOwnTypeIsNotHeldBackWithALaterOne() {
        writeAroundARevocation((it, name) -> it.object("tags", TAGS).update(tags -> tags.update(Set.of(name))));

        assertEquals(Set.of("early"), office.object("tags", TAGS).read(LatticeVariable::value));
    }
}
