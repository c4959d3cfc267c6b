// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.MergeById;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Processes;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpSequence;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.SyncReason.Kind;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change that the server cannot take for now holds back only what depends on it, and goes up by itself when the server can. */
@Tag("slow")
final class HeldBackTest {

    record Badge(String name) {}

    record Page(String id, String text) {}

    record Book(String title, @MergeById("id") List<Page> pages) {}

    private static final Codec WITH_BADGES =
            Codec.builder().register(Badge.class, 100).build();
    private static final Badge GOLD = new Badge("gold");
    private static final String LARGE = "x".repeat(100_000);

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final MemoryStore file = new MemoryStore();
    private volatile boolean isPriceProtected = true;
    private Server server = older(endpoint -> endpoint);
    private Cable cable = new Cable(server.endpoint());
    private Spaces app = open();
    private Space space = app.space("s");

    @AfterEach
    void close() {
        app.close();
        devices.close();
    }

    private Server older(UnaryOperator<SpaceEndpoint.Builder<String>> more) {
        return devices.server(
                database, settings -> settings, endpoint -> more.apply(endpoint.maxMessageBytes(64 << 10)));
    }

    private Server newer(UnaryOperator<SpaceEndpoint.Builder<String>> more) {
        return devices.server(database, settings -> settings.codec(WITH_BADGES), more);
    }

    private SpaceEndpoint.Builder<String> withRule(SpaceEndpoint.Builder<String> endpoint) {
        return endpoint.rule(
                (user, upload) -> isPriceProtected && upload.names().contains("price")
                        ? Verdict.refuse("the office sets it")
                        : Verdict.accept());
    }

    private Spaces open() {
        return Spaces.builder("app")
                .store(file)
                .codec(WITH_BADGES)
                .server(cable, () -> "ann")
                .patience(Processes.LONG)
                .open();
    }

    /* The app starts without a network, makes some changes, and starts again with a server. */
    private void restart(Server next, Runnable offline) {
        server = next;
        for (boolean isOnline : List.of(false, true)) {
            app.close();
            cable = new Cable(server.endpoint());
            if (!isOnline) {
                cable.cut();
            }
            app = open();
            if (!isOnline) {
                space = app.space("s");
                offline.run();
            }
        }
        space = app.space("s");
    }

    private void offline(Runnable changes) {
        restart(server, changes);
    }

    /* The app makes no call. */
    private Space upgrade(Server next) {
        server = next;
        cable.leadTo(next.endpoint());
        cable.cut();
        cable.mend();
        until(() -> {
            cable.fire(delay -> delay.toSeconds() < 3);
            return !space.sync().status().hasUnsent() && space.sync().status().state() == State.STORED;
        });
        return office();
    }

    private Space office() {
        return server.space("s");
    }

    private static Kind failureOf(CompletableFuture<Void> future) {
        CompletionException failure = assertThrows(CompletionException.class, future::join);
        return assertInstanceOf(SyncException.class, failure.getCause())
                .reason()
                .kind();
    }

    private void assertWaits(Kind kind) {
        assertEquals(kind, failureOf(space.sync().synced()));
        until(() -> space.sync().status().state() == State.REFUSED);
        assertTrue(space.sync().status().hasUnsent());
    }

    private List<Set<String>> setAside() {
        return space.sync().setAside().stream().map(SetAsideWork::objects).toList();
    }

    @Test
    void aRuleRefusesOnlySingleChangesOfRevokedWork() {
        restart(older(this::withRule), () -> {});
        workWithoutAccess(() -> space.register("price").assign(1));

        until(() -> setAside().equals(List.of(Set.of("price"))));
        done(space.sync().synced());
        assertEquals("before after", office().text("note").toString());
        assertEquals(3, office().counter("hours").value());
        assertEquals(Optional.empty(), office().register("price").value());
    }

    @Test
    void aLargeValueInRevokedWorkHoldsBackOnlyItself() {
        workWithoutAccess(() -> space.list("photos").add(LARGE));

        until(() -> setAside().equals(List.of(Set.of("photos"))));
        until(() -> office().text("note").toString().equals("before after"));
        assertEquals(
                List.of(LARGE),
                upgrade(newer(endpoint -> endpoint)).list("photos").elements());
        assertEquals(3, office().counter("hours").value());
    }

    /* Makes a change among good ones. All are set aside because the access is revoked, and then the access returns. */
    private void workWithoutAccess(Runnable change) {
        done(space.sync().confirm(() -> space.flag("started").enable()));
        offline(() -> {
            space.text("note").append("before");
            space.counter("hours").increment(1);
            change.run();
            space.text("note").append(" after");
            space.counter("hours").increment(2);
            devices.access.put("ann s", Access.NONE);
        });
        until(() -> space.sync().status().state() == State.DENIED
                && space.sync().report().setAside() == 1);
        devices.access.put("ann s", Access.WRITE);
        server.endpoint().accessChanged("s");
    }

    @Test
    void aResetGivesUpWorkThatIsHeldBack() {
        offline(() -> {
            space.list("photos").add(LARGE);
            space.text("note").append("hello");
        });
        until(() -> office().text("note").toString().equals("hello"));
        assertWaits(Kind.LIMIT);
        assertEquals(List.of(Set.of("photos")), setAside());

        space.sync().reset();
        done(space.sync().synced());
        assertEquals("hello", space.text("note").toString());

        restart(newer(endpoint -> endpoint), () -> {});
        done(space.sync().synced());
        assertEquals(List.of(), office().list("photos").elements());
        SetAsideWork work = space.sync().setAside().get(0);
        assertEquals(List.of(Set.of("photos")), setAside());
        assertEquals(Kind.RESET, work.reason().kind());
        assertEquals(List.of(LARGE), work.read().list("photos").elements());
    }

    @Test
    void deletingTheSpaceFromTheDeviceDeletesWorkThatIsHeldBack() {
        offline(() -> {
            space.list("photos").add(LARGE);
            space.text("note").append("hello");
        });
        until(() -> office().text("note").toString().equals("hello"));
        assertWaits(Kind.LIMIT);
        assertEquals(List.of(Set.of("photos")), setAside());

        space.sync().deleteFromDevice();
        assertEquals(List.of(), app.sync().setAside());

        restart(newer(endpoint -> endpoint), () -> {});
        done(space.sync().synced());
        assertEquals("hello", space.text("note").toString());
        assertEquals(List.of(), office().list("photos").elements());
    }

    @Test
    void aValueStaysInItsSpaceAndIsListedOnceItIsInTheWay() {
        assertEquals(
                Kind.CONFLICTING_CLASSES,
                failureOf(space.sync().confirm(() -> space.set("badges").add(GOLD))));
        assertEquals(Set.of(GOLD), space.set("badges").elements());
        assertEquals(List.of(), setAside());

        done(space.sync().confirm(() -> space.set("badges").add("plain")));
        assertEquals(Set.of("plain"), office().set("badges").elements());
        assertEquals(Set.of("plain", GOLD), space.set("badges").elements());
        assertEquals(
                Set.of(GOLD),
                space.sync().setAside().get(0).read().set("badges").elements());
        assertWaits(Kind.CONFLICTING_CLASSES);
        assertEquals(Kind.CONFLICTING_CLASSES, failureOf(app.sync().sendAll(Processes.LONG)));

        assertEquals(
                Set.of("plain", GOLD),
                upgrade(newer(endpoint -> endpoint)).set("badges").elements());
        assertEquals(Set.of("plain", GOLD), space.set("badges").elements());
        assertEquals(List.of(), setAside());
    }

    @Test
    void aLargeValueGoesUpAfterARestartAndTouchesNoOtherValue() {
        byte[] photo = new byte[100_000];
        new Random(1).nextBytes(photo);
        offline(() -> {
            space.map("photos").put("before", new byte[] {1});
            space.map("photos").put("harbour", photo);
            space.map("photos").put("after", new byte[] {2});
        });
        assertWaits(Kind.LIMIT);
        assertEquals(
                Set.of("before", "after"), office().map("photos").snapshot().keySet());
        assertEquals(
                Set.of("harbour"),
                space.sync().setAside().get(0).read().map("photos").snapshot().keySet());

        restart(newer(endpoint -> endpoint), () -> {});
        until(() -> setAside().isEmpty());
        assertArrayEquals(
                photo, office().<String, byte[]>map("photos").get("harbour").orElseThrow());
        assertEquals(3, space.map("photos").size());
    }

    @Test
    void aTransactionWithAnUnknownClassWaitsWholeAndCountsOnce() {
        assertWaitsWhole(GOLD, Kind.CONFLICTING_CLASSES);
    }

    @Test
    void aTransactionWithALargeValueWaitsWholeAndCountsOnce() {
        assertWaitsWhole(LARGE, Kind.LIMIT);
    }

    private void assertWaitsWhole(Object value, Kind reason) {
        restart(older(this::withRule), () -> {
            space.list("list").add("first");
            space.update(tx -> {
                tx.list("list").add(value);
                tx.counter("visits").increment(2);
                tx.pnCounter("stock").increment(5);
            });
            space.list("list").add("last");
        });
        assertWaits(reason);
        assertEquals(List.of("first", "last"), office().list("list").elements());
        assertEquals(0, office().counter("visits").value());
        done(space.sync().confirm(() -> {
            space.counter("visits").increment(10);
            space.pnCounter("stock").increment(10);
        }));

        for (Space each : List.of(upgrade(newer(this::withRule)), space)) {
            assertEquals(List.of("first", value, "last"), each.list("list").elements());
            assertEquals(12, each.counter("visits").value());
            assertEquals(15, each.pnCounter("stock").value());
        }
        done(app.sync().sendAll(Processes.LONG));
    }

    @Test
    void anItemOfAListWaitsWhileTheRestOfItsDocumentGoesUp() {
        Page one = new Page("1", "one");
        Page large = new Page("2", LARGE);
        Page three = new Page("3", "three");
        offline(() -> {
            space.document("book").write(new Book("draft", List.of(one)));
            space.document("book").write(new Book("draft", List.of(one, large)));
            space.document("book").write(new Book("final", List.of(one, large, three)));
        });
        assertWaits(Kind.LIMIT);
        assertEquals(
                new Book("final", List.of(one, three)),
                office().document("book").read(Book.class));

        Book whole = new Book("final", List.of(one, large, three));
        assertEquals(
                whole, upgrade(newer(endpoint -> endpoint)).document("book").read(Book.class));
        assertEquals(whole, space.document("book").read(Book.class));
    }

    @Test
    void aLaterWriteWinsAndAnAttemptShowsNothing() {
        offline(() -> {
            space.register("cover").assign("old");
            space.register("cover").assign(GOLD);
            space.text("note").append("hello");
        });
        assertWaits(Kind.CONFLICTING_CLASSES);
        assertEquals(Optional.of("old"), office().register("cover").value());
        List<Object> heard = new CopyOnWriteArrayList<>();
        space.register("cover").onChange(heard::add);
        assertWaits(Kind.CONFLICTING_CLASSES);
        assertEquals(List.of(), heard);

        done(space.sync().confirm(() -> space.register("cover").assign("new")));
        assertEquals(
                Optional.of("new"),
                upgrade(newer(endpoint -> endpoint)).register("cover").value());
        assertEquals(Optional.of("new"), space.register("cover").value());
    }

    @Test
    void whatWasCorrectedOrRemovedIsNotHeldBack() {
        for (Object value : List.of(GOLD, LARGE)) {
            failureOf(space.sync().confirm(() -> space.register("cover").assign(value)));
            done(space.sync().confirm(() -> space.register("cover").assign("small")));
            assertEquals(Optional.of("small"), office().register("cover").value());
        }
        offline(() -> {
            space.map("keys").put(GOLD, 1);
            space.map("keys").remove(GOLD);
        });
        done(space.sync().synced());
        assertEquals(List.of(), setAside());
    }

    @Test
    void valuesThatFitOnlyOneByOneReturnToTheirSpace() {
        offline(() -> {
            space.map("photos").put(1, LARGE);
            space.map("photos").put(2, LARGE + "!");
            space.text("note").append("hello");
        });
        assertWaits(Kind.LIMIT);
        Space office = upgrade(newer(endpoint -> endpoint.maxMessageBytes(150_000)));
        assertEquals(Map.of(1, LARGE, 2, LARGE + "!"), office.map("photos").snapshot());
        assertEquals(List.of(), setAside());
    }

    @Test
    @Tag("long")
    void piecesThatBuildOnEachOtherGoUpWhetherOrNotTheyNeedParts() {
        List<Object> photos = new ArrayList<>();
        for (int count : List.of(1, 1, 3, 1)) {
            offline(() -> {
                for (int left = count; left > 0; left--) {
                    photos.add(LARGE + photos.size());
                    space.list("photos").add(photos.get(photos.size() - 1));
                }
            });
            sendTheRest();
        }
        Space office = upgrade(newer(endpoint -> endpoint.maxMessageBytes(150_000)));
        assertTrue(photos.equals(office.list("photos").elements()));
        assertTrue(photos.equals(space.list("photos").elements()));
    }

    @Test
    void workThatIsDiscardedOrThatARuleRefusesIsNeverSent() {
        offline(() -> {
            space.register("price").assign(GOLD);
            space.register("cover").assign(GOLD);
            space.text("note").append("hello");
        });
        assertWaits(Kind.CONFLICTING_CLASSES);
        space.sync().setAside().stream()
                .filter(work -> work.objects().contains("cover"))
                .forEach(SetAsideWork::discard);

        Space office = upgrade(newer(this::withRule));
        assertEquals(List.of("note"), office.names("", "", 10));
        assertEquals(List.of("note"), space.names("", "", 10));
        assertEquals(Kind.RULE, space.sync().setAside().get(0).reason().kind());
        assertEquals(List.of(Set.of("price")), setAside());
    }

    /* A change of an object with some name. */
    private interface Step {
        void make(ReplicaObjects objects, String name, Object value);
    }

    /* How a type takes a value, and the ways in which that value goes again. */
    private record Usage(Step write, List<Step> removals) {}

    private static Usage usage(Step write, Step... removals) {
        return new Usage(write, List.of(removals));
    }

    private static final List<Usage> USAGES = List.of(
            usage(
                    (o, n, v) -> o.register(n).assign(v),
                    (o, n, v) -> o.register(n).clear(),
                    (o, n, v) -> o.register(n).delete(),
                    (o, n, v) -> o.register(n).assign("old")),
            usage(
                    (o, n, v) -> o.multiValueRegister(n).assign(v),
                    (o, n, v) -> o.multiValueRegister(n).assign("new")),
            usage(
                    (o, n, v) -> o.list(n).add(v),
                    (o, n, v) -> o.list(n).clear(),
                    (o, n, v) -> o.list(n).remove(o.list(n).size() - 1)),
            usage(
                    (o, n, v) -> o.movableList(n).add(v),
                    (o, n, v) -> o.movableList(n).set(o.movableList(n).size() - 1, "new")),
            usage(
                    (o, n, v) -> o.set(n).add(v),
                    (o, n, v) -> o.set(n).remove(v),
                    (o, n, v) -> o.set(n).clear()),
            usage((o, n, v) -> o.map(n).put("key", v), (o, n, v) -> o.map(n).remove("key")),
            usage(
                    (o, n, v) -> o.multiMap(n).put("key", v),
                    (o, n, v) -> o.multiMap(n).removeAll("key")),
            usage(
                    (o, n, v) -> o.counterMap(n).increment(v, 2),
                    (o, n, v) -> o.counterMap(n).remove(v)),
            usage(
                    (o, n, v) -> o.mapOf(n, LastWriterWinsRegister.type()).update("key", it -> it.assign(v)),
                    (o, n, v) -> o.mapOf(n, LastWriterWinsRegister.type()).update("key", it -> it.clear()),
                    (o, n, v) -> o.mapOf(n, LastWriterWinsRegister.type()).remove("key")),
            usage(
                    (o, n, v) -> o.document(n)
                            .write(new Book("book", List.of(new Page("1", "one"), new Page("2", v.toString())))),
                    (o, n, v) -> o.document(n).write(new Book("book", List.of(new Page("1", "one")))),
                    (o, n, v) -> o.document(n).write(new Book("book", List.of(new Page("2", "old")))),
                    (o, n, v) -> o.document(n).delete()),
            usage(
                    (o, n, v) -> o.causalLog(n).append(v),
                    (o, n, v) -> o.causalLog(n).clear()),
            usage(
                    (o, n, v) -> o.growOnlySet(n).add(v),
                    (o, n, v) -> o.growOnlySet(n).add("new")),
            usage(
                    (o, n, v) -> o.twoPhaseSet(n).add(v),
                    (o, n, v) -> o.twoPhaseSet(n).remove(v)),
            usage(
                    (o, n, v) -> o.operations(n, OpAddWinsSet.type()).update(it -> it.add(v)),
                    (o, n, v) -> o.operations(n, OpAddWinsSet.type()).update(it -> it.remove(v)),
                    (o, n, v) -> o.operations(n, OpAddWinsSet.type()).delete()),
            usage(
                    (o, n, v) -> o.operations(n, OpLastWriterWinsMap.type()).update(it -> it.put("key", v)),
                    (o, n, v) -> o.operations(n, OpLastWriterWinsMap.type()).update(it -> it.remove("key"))),
            usage(
                    (o, n, v) -> o.operations(n, MovableTree.type())
                            .update(it -> it.contains("node") ? it.rename("node", v) : it.addTop("node", v)),
                    (o, n, v) -> o.operations(n, MovableTree.type()).update(it -> it.rename("node", "new"))),
            usage(
                    (o, n, v) ->
                            o.document(n).update(it -> it.at("page", "badge").assign(v)),
                    (o, n, v) ->
                            o.document(n).update(it -> it.at("page", "badge").assign("new")),
                    (o, n, v) -> o.document(n).update(it -> it.at("page").remove())));

    /* Makes a step in the space, and in a replica that has no server. */
    private void make(Replica model, Step step, String name, Object value) {
        step.make(model, name, value);
        step.make(space, name, value);
    }

    private static void assertSame(Replica model, Space actual, Set<String> names, String when) {
        for (String name : names) { // a failure must not print the large values
            assertTrue(model.plainValue(name).equals(actual.plainValue(name)), name + " " + when);
        }
    }

    /* Large values take long. Short of a full build, they are only in registers, a list, a document and a log. */
    private static List<Usage> usagesFor(Object value) {
        return Scale.isFull() || !value.equals(LARGE)
                ? USAGES
                : Stream.of(0, 1, 2, 9, 10).map(USAGES::get).toList();
    }

    private void sendTheRest() {
        long before = office().counter("others").value();
        done(space.sync().confirm(() -> space.counter("others").increment()));
        assertEquals(before + 1, office().counter("others").value());
    }

    @Test
    @Tag("long")
    void aLargeValueThatIsRemovedWhileItIsHeldBackNeverReturns() {
        assertRemovalsLast(LARGE, Runnable::run);
    }

    @Test
    void aValueOfAnUnknownClassThatIsRemovedAfterARestartNeverReturns() {
        assertRemovalsLast(GOLD, this::offline);
    }

    private void assertRemovalsLast(Object value, Consumer<Runnable> when) {
        Map<String, Usage> writes = new LinkedHashMap<>();
        Map<String, Step> removals = new LinkedHashMap<>();
        for (Usage usage : usagesFor(value)) {
            for (int way = 0; way <= usage.removals.size(); way++) { // the last one keeps its value
                String name = USAGES.indexOf(usage) + "/" + way;
                writes.put(name, usage);
                removals.put(name, way < usage.removals.size() ? usage.removals.get(way) : (o, n, v) -> {});
            }
        }
        try (Replica model = Replica.builder("model").codec(WITH_BADGES).open()) {
            done(space.sync().confirm(() -> writes.forEach((name, usage) -> make(model, usage.write, name, "old"))));
            offline(() -> writes.forEach((name, usage) -> make(model, usage.write, name, value)));
            sendTheRest();
            assertSame(model, space, writes.keySet(), "while it is held back");

            when.accept(() -> removals.forEach((name, removal) -> make(model, removal, name, value)));
            sendTheRest();
            assertSame(model, space, writes.keySet(), "after the removal");
            assertSame(model, office(), Set.of("0/0", "0/1", "1/0", "2/0", "9/0", "10/0"), "at the old server");

            assertSame(
                    model,
                    upgrade(newer(endpoint -> endpoint.bytesPerSecond(1 << 30))),
                    writes.keySet(),
                    "at the new server");
            assertSame(model, space, writes.keySet(), "in the end");
            assertEquals(List.of(), setAside());
        }
    }

    @Test
    void theDeviceAlwaysShowsWhatRandomChangesHaveLeft() {
        long seed = Long.getLong("crdt4j.seed", 50);
        Random random = new Random(seed);
        Set<String> names = new HashSet<>();
        try (Replica model = Replica.builder("model").codec(WITH_BADGES).open()) {
            for (int round = 0; round < (Scale.isFull() ? 6 : 2); round++) {
                offline(() -> {
                    for (int count = 0; count < 8; count++) {
                        int type = random.nextInt(USAGES.size());
                        Object value = List.of(
                                        new Badge("b" + random.nextInt(99_999)),
                                        LARGE + random.nextInt(),
                                        random.nextInt())
                                .get(random.nextInt(3));
                        List<Step> steps = new ArrayList<>(List.of(USAGES.get(type).write));
                        List<Step> removals = USAGES.get(type).removals;
                        if (random.nextInt(3) == 0) {
                            steps.add(removals.get(random.nextInt(removals.size())));
                        }
                        Step both = (o, n, v) -> steps.forEach(step -> step.make(o, n, v));
                        names.add("" + type);
                        both.make(model, "" + type, value);
                        model.growOnlyCounter("count " + type).increment();
                        names.add("count " + type);
                        space.update(tx -> {
                            both.make(tx, "" + type, value);
                            tx.growOnlyCounter("count " + type).increment();
                        });
                    }
                });
                sendTheRest();
                assertSame(model, space, names, "in round " + round + " of seed " + seed);
            }
            assertSame(
                    model,
                    upgrade(newer(endpoint -> endpoint.bytesPerSecond(1 << 30))),
                    names,
                    "at the server, with seed " + seed);
            assertSame(model, space, names, "in the end, with seed " + seed);
        }
    }

    @Test
    void aStateThatGoesUpAfterAValueWasHeldBackHasAllOtherObjects() {
        offline(() -> {
            space.register("photo").assign(LARGE);
            space.update(
                    objects -> { // it is larger than a message, so the device sends a state
                        for (int key = 0; key < 100; key++) {
                            objects.map("many").put(key, "x".repeat(1_000));
                        }
                    });
            space.set("tags").add("last");
        });
        until(() -> server.space("s").map("many").size() == 100);
        done(space.sync().confirm(() -> space.counter("n").increment()));

        assertEquals(Set.of("last"), server.space("s").set("tags").snapshot());
    }

    @Test
    void listenersDoNotHearThatAValueIsHeldBack() {
        failureOf(space.sync().confirm(() -> space.set("badges").add(GOLD)));
        List<Object> removed = new CopyOnWriteArrayList<>();
        List<Object> added = new CopyOnWriteArrayList<>();
        space.set("badges").onChange(heard -> {
            removed.addAll(heard.change().removed());
            added.addAll(heard.change().added());
        });
        sendTheRest();
        assertEquals(List.of(Set.of("badges")), setAside());

        space.set("badges").add("last");
        until(() -> added.contains("last"));
        assertEquals(List.of(List.of(), List.of("last")), List.of(removed, added));
    }

    @Test
    void aSecondProgramOnTheFileCanRemoveWhatIsHeldBack() {
        failureOf(space.sync().confirm(() -> space.list("photos").add(LARGE)));
        sendTheRest();
        try (Spaces second = open()) {
            Space other = second.space("s");
            done(other.confirm(() -> other.list("photos").clear()));
            until(() -> {
                cable.fire(delay -> delay.toSeconds() < 3);
                return setAside().isEmpty() && space.list("photos").isEmpty();
            });
        }
        restart(newer(endpoint -> endpoint), () -> {});
        done(space.sync().synced());
        assertEquals(List.of(), office().list("photos").elements());
    }

    @Test
    void twoProgramsThatStartTogetherHoldAValueBackOnce() {
        app.close();
        cable.cut();
        app = open();
        space = app.space("s");
        done(space.confirm(() -> {
            space.list("photos").add(LARGE);
            space.text("note").append("hello");
        }));
        try (Spaces second = open()) {
            assertEquals("hello", second.space("s").text("note").toString());
            cable.mend();
            until(() -> {
                cable.fire(delay -> delay.toSeconds() < 3);
                return office().text("note").toString().equals("hello");
            });
        }
        restart(newer(endpoint -> endpoint), () -> {});
        until(() -> setAside().isEmpty());
        done(space.sync().synced());
        assertEquals(1, office().list("photos").size());
    }

    @Test
    void aValueCanBeRemovedAfterASnapshotAndBesideChangesOfOthers() {
        offline(() -> {
            space.list("list").add(GOLD);
            space.list("kept").add(GOLD);
            for (int key = 0; key < 1_000; key++) { // enough for a snapshot
                space.map("readings").put(key, key);
            }
        });
        sendTheRest();
        until(() -> file.read("s", 0).snapshot() != null);
        done(office().confirm(() -> office().list("list").add("seen")));
        until(() -> space.list("list").size() == 2);

        offline(() -> {
            space.list("list").clear();
            done(office().confirm(() -> office().list("list").add("unseen")));
        });
        sendTheRest();
        assertEquals(List.of(Set.of("kept")), setAside());
        for (Space each : List.of(upgrade(newer(endpoint -> endpoint)), space)) {
            assertEquals(List.of("unseen"), each.list("list").elements());
            assertEquals(List.of(GOLD), each.list("kept").elements());
        }
    }

    @Test
    void changesOfRefusedInitialContentMoveToTheContentOfTheServer() {
        restart(older(this::withRule), () -> {
            space.initialize(tx -> tx.list("price").add(1));
            space.list("price").add(2);
            space.text("note").append("hello");
        });
        assertWaits(Kind.RULE);
        assertEquals(List.of(Set.of("price")), setAside());

        offline(() -> {
            isPriceProtected = false;
            done(office().confirm(
                            () -> office().initialize(tx -> tx.list("price").addAll(List.of(0, 1)))));
        });
        done(space.sync().synced());
        assertEquals(List.of(0, 1, 2), office().list("price").elements());
        assertEquals(List.of(0, 1, 2), space.list("price").elements());
    }

    @Test
    void aTransactionKeepsItsOtherChangesWhenItsValueIsRemoved() {
        offline(() -> space.update(tx -> {
            tx.list("photos").add(LARGE);
            tx.counter("taken").increment();
        }));
        sendTheRest();
        assertEquals(0, office().counter("taken").value());

        done(space.sync().confirm(() -> space.update(tx -> tx.list("photos").clear())));
        done(space.sync().synced());
        assertEquals(1, office().counter("taken").value());
        assertEquals(List.of(), setAside());
        assertEquals(
                List.of(), upgrade(newer(endpoint -> endpoint)).list("photos").elements());
    }

    private void holdBackAPhotoWithATag() {
        restart(
                older(this::withRule),
                () -> space.update(tx -> {
                    tx.list("photos").add(LARGE);
                    tx.set("tags").add("beach");
                    tx.counter("taken").increment();
                }));
        sendTheRest();
    }

    private List<Object> contentOfTheWorkWithThePhoto() {
        ReplicaObjects work = space.sync().setAside().stream()
                .filter(each -> each.objects().contains("taken"))
                .findFirst()
                .orElseThrow()
                .read();
        return List.of(
                work.list("photos").elements(),
                work.set("tags").snapshot(),
                work.counter("taken").value());
    }

    @ParameterizedTest
    @ValueSource(strings = {"photos", "tags"})
    void aRefusedRemovalTakesNothingFromAHeldBackTransaction(String removed) {
        holdBackAPhotoWithATag();
        offline(() -> space.update(tx -> {
            if (removed.equals("tags")) {
                tx.set("tags").clear();
            } else {
                tx.list("photos").clear();
            }
            tx.register("price").assign(1);
        }));
        until(() -> setAside().equals(List.of(Set.of(removed, "price"), Set.of("photos", "tags", "taken"))));

        assertEquals(List.of(List.of(LARGE), Set.of("beach"), 1L), contentOfTheWorkWithThePhoto());
        assertEquals(0, office().counter("taken").value());
        assertEquals(1, space.counter("taken").value());
        Space office = upgrade(newer(this::withRule));
        assertEquals(List.of(LARGE), office.list("photos").elements());
        assertEquals(Set.of("beach"), office.set("tags").snapshot());
        assertEquals(1, office.counter("taken").value());
    }

    @Test
    void aRefusedInsertIntoAHeldBackTextIsNotTakenForARemoval() {
        restart(older(this::withRule), () -> {
            space.update(tx -> {
                tx.list("photos").add(LARGE);
                tx.text("note").append("abc");
            });
            space.update(tx -> {
                tx.text("note").insert(1, "-");
                tx.register("price").assign(1);
            });
            space.text("note").delete(3, 4);
            space.list("photos").clear();
        });
        until(() -> space.sync().status().state() == State.STORED);

        assertEquals("ab", office().text("note").toString());
        assertEquals("ab", space.text("note").toString());
        assertEquals(List.of(Set.of("note", "price")), setAside());
    }

    @Test
    void aRemovalThatIsStoredLeavesNothingOfTheValueOnTheDevice() {
        holdBackAPhotoWithATag();
        done(space.sync().confirm(() -> space.list("photos").clear()));
        done(space.sync().synced());

        assertEquals(Set.of("beach"), office().set("tags").snapshot());
        until(() -> file.marks(Secrets.SPACE, Secrets.SET_ASIDE, "", 10).isEmpty());
    }

    @Test
    void aTransactionWaitsWithTheValueThatReplacesItsOwn() {
        offline(() -> space.update(tx -> {
            tx.register("cover").assign(LARGE);
            tx.counter("taken").increment();
        }));
        sendTheRest();
        offline(() -> space.register("cover").assign(LARGE + "!"));
        sendTheRest();
        assertEquals(List.of(Set.of("cover", "taken")), setAside());
        assertEquals(0, office().counter("taken").value());

        done(space.sync().confirm(() -> space.register("cover").assign("small")));
        done(space.sync().synced());
        assertEquals(1, office().counter("taken").value());
        assertEquals(List.of(), setAside());
    }

    @Test
    void aValueThatHasWaitedForInitialContentCanBeRemovedIfItsClassIsUnknown() {
        restart(older(this::withRule), () -> {
            space.initialize(tx -> tx.set("price").add(1));
            space.set("price").add(GOLD);
            space.set("price").add(2);
            space.set("price").remove(GOLD);
        });
        failureOf(space.sync().synced());
        isPriceProtected = false;

        assertEquals(Set.of(1, 2), upgrade(server).set("price").snapshot());
    }

    @Test
    void editsOfTheSameDocumentLeaveTheWorkAsItIs() {
        Page large = new Page("2", LARGE);
        done(space.sync().confirm(() -> space.document("book").write(new Book("a", List.of(new Page("1", ""))))));
        offline(() -> space.document("book").write(new Book("a", List.of(new Page("1", ""), large))));
        sendTheRest();
        SetAsideWork work = space.sync().setAside().get(0);

        for (String text : List.of("o", "on", "one")) {
            Page edited = new Page("1", text);
            done(space.sync().confirm(() -> space.document("book").write(new Book(text, List.of(edited, large)))));
            assertEquals(
                    new Book(text, List.of(edited)), office().document("book").read(Book.class));
        }
        assertEquals(List.of(work), space.sync().setAside());
    }

    @Test
    void anEntryOfALogDoesNotOvertakeTheOneThatItAnswers() {
        offline(() -> List.of("hello", GOLD).forEach(space.causalLog("chat")::append));
        sendTheRest();
        assertEquals(
                Kind.CONFLICTING_CLASSES,
                failureOf(space.sync().confirm(() -> space.causalLog("chat").append("do you like it?"))));
        sendTheRest();
        assertEquals(List.of("hello"), office().causalLog("chat").items());
        assertEquals(
                List.of("hello", GOLD, "do you like it?"),
                upgrade(newer(endpoint -> endpoint)).causalLog("chat").items());
    }

    @Test
    void discardingWithoutANetworkKeepsTheLaterChanges() {
        done(space.sync().confirm(() -> space.register("cover").assign("old")));
        offline(() -> {
            space.register("cover").assign(GOLD);
            space.list("list").add(GOLD);
            space.growOnlySet("seen").add(GOLD);
        });
        sendTheRest();
        offline(() -> {
            space.register("cover").clear();
            space.list("list").add("later");
            space.growOnlySet("seen").add("later");
            space.sync().setAside().forEach(SetAsideWork::discard);
            assertEquals(List.of(), setAside());
        });
        done(space.sync().synced());

        for (Space each : List.of(space, upgrade(newer(endpoint -> endpoint)))) {
            assertEquals(Optional.empty(), each.register("cover").value());
            assertEquals(List.of("later"), each.list("list").elements());
            assertEquals(Set.of("later"), each.growOnlySet("seen").elements());
        }
    }

    @Test
    void aRevocationKeepsWhatIsHeldBackAndWhatWasDiscardedApart() {
        offline(() -> {
            space.list("kept").add(LARGE);
            space.list("discarded").add(LARGE);
            space.list("cleared").add(LARGE);
        });
        sendTheRest();
        workWithoutAccess(() -> {
            space.list("cleared").clear();
            space.sync().setAside().stream()
                    .filter(work -> work.objects().contains("discarded"))
                    .forEach(SetAsideWork::discard);
        });
        until(() -> office().text("note").toString().equals("before after"));

        for (Space each : List.of(upgrade(newer(endpoint -> endpoint)), space)) {
            assertEquals(
                    List.of(1, 0, 0),
                    List.of(
                            each.list("kept").size(),
                            each.list("discarded").size(),
                            each.list("cleared").size()));
        }
    }

    @Test
    void theOperationsOfAListWaitInTheirOrderWhileOtherObjectsGoUp() {
        var seen = space.operations("seen", OpSequence.type());
        done(space.sync().confirm(() -> seen.update(list -> list.add("first"))));
        offline(() -> {
            var again = space.operations("seen", OpSequence.type());
            List.of("second", GOLD, "removed", "last").forEach(value -> again.update(list -> list.add(value)));
            again.update(list -> list.remove(3));
            space.text("note").append("hello");
        });
        assertWaits(Kind.CONFLICTING_CLASSES);
        assertEquals(List.of(Set.of("seen")), setAside());
        assertEquals("hello", office().text("note").toString());
        assertEquals(Optional.of(List.of("first", "second")), office().plainValue("seen"));
        for (Space each : List.of(upgrade(newer(endpoint -> endpoint)), space)) {
            assertEquals(
                    List.of("first", "second", GOLD, "last"),
                    each.operations("seen", OpSequence.type()).read(OpSequence::value));
        }
    }

    @Test
    @Tag("long")
    void randomChangesAllArriveOnceTheServerCanTakeThem() {
        long seed = 50;
        Random random = new Random(seed);
        List<Object> added = new ArrayList<>();
        for (int round = 0; round < (Scale.isFull() ? 4 : 2); round++) {
            offline(() -> {
                for (int step = 0; step < 25; step++) {
                    Object value = List.of(new Badge("b" + added.size()), LARGE + added.size(), added.size())
                            .get(Math.min(2, random.nextInt(8)));
                    added.add(value);
                    String list = "list" + random.nextInt(2);
                    space.update(tx -> {
                        tx.list(list).add(random.nextInt(tx.list(list).size() + 1), value);
                        tx.counterMap("counts").increment(value.hashCode(), 1);
                    });
                    space.text("note").append("x");
                }
            });
            failureOf(space.sync().synced());
            assertEquals(added.size(), office().text("note").length(), "seed " + seed);
        }

        Space office = upgrade(newer(endpoint -> endpoint));
        List<Object> arrived = new ArrayList<>(office.list("list0").elements());
        arrived.addAll(office.list("list1").elements());
        assertEquals(added.size(), arrived.size(), "seed " + seed);
        assertTrue(arrived.containsAll(added), "seed " + seed);
        added.forEach(value -> assertEquals(1, office.counterMap("counts").get(value.hashCode()), "seed " + seed));
        for (String name : List.of("list0", "list1", "counts")) {
            assertTrue(office.plainValue(name).equals(space.plainValue(name)), "seed " + seed);
        }
    }

    @Test
    void refusedInitialContentHoldsBackOnlyTheChangesOfItsObject() {
        Consumer<Transaction> defaults = tx -> tx.list("price").add(1);
        restart(older(this::withRule), () -> {
            space.initialize(defaults);
            space.list("price").add(2);
            for (int key = 0; key < 1_000; key++) { // enough for a snapshot
                space.map("readings").put(key, key);
            }
        });
        assertWaits(Kind.RULE);
        assertEquals(1_000, office().map("readings").size());
        assertEquals(List.of(1, 2), space.list("price").elements());
        until(() -> file.read("s", 0).snapshot() != null);

        offline(() -> space.text("note").append("hello"));
        assertWaits(Kind.RULE);
        assertEquals("hello", office().text("note").toString());
        assertFalse(office().names("", "", 10).contains("price"));

        isPriceProtected = false;
        until(() -> {
            cable.fire(delay -> delay.toSeconds() >= 4 && delay.toSeconds() != 15); // all retries, but no heartbeat
            return setAside().isEmpty();
        });
        assertEquals(List.of(1, 2), office().list("price").elements());
    }
}
