// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.faults;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceChange;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Data expires in spaces that are not opened again, on any store that keeps deadlines. */
public abstract class DeadlineScenarios {

    protected static final Duration DAY = Duration.ofDays(1);
    protected static final Duration TIME_TO_LIVE = Duration.ofDays(32);

    /** An object may outlive its time to live by a sixteenth. */
    protected static final Duration SURELY_OVER = TIME_TO_LIVE.plusDays(3);

    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    protected Processes processes;

    private final AtomicLong millis = new AtomicLong();

    /* Its clock stands still and it never polls, so it shows what the store has and removes nothing. */
    private Running observer;

    protected abstract Store newStore();

    @BeforeEach
    public final void open() {
        processes = new Processes(newStore());
        observer = processes.start(
                new Line(processes.store).deaf(),
                builder -> builder.replicas(replica -> replica.time(() -> START).ticker(() -> 0)));
    }

    @AfterEach
    public final void close() {
        processes.close();
    }

    protected final SpacesBuilder timed(SpacesBuilder builder) {
        return builder.replicas(replica -> replica.time(() -> START.plusMillis(millis.get()))
                .ticker(() -> TimeUnit.MILLISECONDS.toNanos(millis.get())));
    }

    protected final SpacesBuilder withCarts(SpacesBuilder builder) {
        return timed(builder).timeToLive("cart", TIME_TO_LIVE);
    }

    protected final SpacesBuilder takingOverAll(SpacesBuilder builder) {
        return withCarts(builder).takeOverExpiry("");
    }

    private Running startPolling() {
        return processes.start(builder -> withCarts(builder).pollEvery(Duration.ofMillis(5)));
    }

    protected final void pass(Duration time) {
        millis.addAndGet(time.toMillis());
    }

    /** Returns a space as the store has it now. */
    protected final Space inStore(String name) {
        observer.space(name).refresh();
        return observer.space(name);
    }

    protected final List<Store.Mark> deadlinesOf(String space) {
        return processes.store.marks(space, "due/", "", 10_000);
    }

    /** Gives each space a cart in a process that then ends. */
    protected final void abandonCarts(Line line, UnaryOperator<SpacesBuilder> settings, List<String> names) {
        try (Spaces spaces = processes.start(line, settings).spaces()) {
            names.forEach(name -> spaces.space(name).set("cart").add("milk"));
        }
    }

    protected final void abandonCarts(String... names) {
        abandonCarts(new Line(processes.store), this::withCarts, List.of(names));
    }

    /** Returns a line on which commits store no deadlines, like those of release 0.4.0. */
    protected final Line withoutDeadlines() {
        return new Line((Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    try {
                        return method.getName().equals("keepsDeadlines")
                                ? (Object) false
                                : method.invoke(processes.store, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                }));
    }

    @Test
    public void abandonedCart_expires_andTheFeedReportsThat() {
        abandonCarts("ann");
        pass(TIME_TO_LIVE.dividedBy(2));
        abandonCarts("bob");
        Spaces server = startPolling().spaces();
        List<SpaceChange> before = server.changes(0, 10);

        pass(SURELY_OVER.minus(TIME_TO_LIVE.dividedBy(2)));

        until(() -> inStore("ann").set("cart").isEmpty() && deadlinesOf("ann").isEmpty());
        assertEquals(1, inStore("bob").set("cart").size());
        List<SpaceChange> after = server.changes(before.get(before.size() - 1).position(), 10);
        assertEquals(List.of("ann"), after.stream().map(SpaceChange::space).toList());
    }

    @Test
    public void entries_expireOneAfterTheOther_alsoInsideAnotherMap() {
        var type = ExpiringMap.<String, String>type();
        try (Spaces first = processes.start(this::withCarts).spaces()) {
            Space ann = first.space("ann");
            stored(
                    ann,
                    () -> ann.mapOf("rooms", type).update("hall", room -> room.put("ann", "in", DAY.multipliedBy(5))));
            stored(ann, () -> ann.expiringMap("codes").put("long", "1", DAY.multipliedBy(3)));
            stored(ann, () -> ann.expiringMap("codes").put("short", "2", DAY));
        }
        startPolling();
        startPolling();

        pass(DAY.multipliedBy(2));
        until(() -> inStore("ann").expiringMap("codes").snapshot().equals(Map.of("long", "1")));
        pass(DAY.multipliedBy(2));
        until(() -> inStore("ann").expiringMap("codes").isEmpty());
        assertEquals(
                Map.of("hall", Map.of("ann", "in")),
                inStore("ann").mapOf("rooms", type).snapshot());
        pass(DAY.multipliedBy(2));
        until(() -> inStore("ann").mapOf("rooms", type).snapshot().equals(Map.of("hall", Map.of())));
        until(() -> deadlinesOf("ann").isEmpty());
    }

    @Test
    public void cartThatWasStoredWithoutADeadline_expiresWhenItIsTakenOver() {
        abandonCarts(withoutDeadlines(), this::withCarts, List.of("ann"));
        assertEquals(List.of(), deadlinesOf("ann"));
        pass(SURELY_OVER);

        processes.start(builder -> takingOverAll(builder).pollEvery(Duration.ofMillis(5)));

        until(() -> inStore("ann").set("cart").isEmpty());
    }

    @Test
    public void abandonedCart_expiresAfterOtherSettingsHaveChanged() {
        abandonCarts(new Line(processes.store), builder -> withCarts(builder).timeToLive("old", DAY), List.of("ann"));
        pass(SURELY_OVER);

        processes.start(builder ->
                withCarts(builder).timeToLive("new", DAY).forgetAfter(DAY).pollEvery(Duration.ofMillis(5)));

        until(() -> inStore("ann").set("cart").isEmpty() && deadlinesOf("ann").isEmpty());
    }

    @Test
    public void deletedSpace_leavesNoDeadline() {
        abandonCarts("ann");
        assertEquals(1, processes.store.marksBetween("due/", "due0", 10).size());

        processes.start(this::withCarts).space("ann").delete();

        assertEquals(List.of(), processes.store.marksBetween("due/", "due0", 10));
    }

    @Test
    public void marksOfAllSpaces_areFoundInTheOrderOfTheirNames() {
        for (String mark : List.of("m3 ann", "m1 bob", "m2 cy", "m4 bob", "m0 ann")) {
            String name = mark.substring(0, 2);
            assertTrue(processes.store.mark(mark.substring(3), 0, name, null, Map.of(name, new byte[1])));
        }

        assertEquals(
                List.of("bob", "cy", "ann"),
                processes.store.marksBetween("m1", "m3", 9).stream()
                        .map(Store.Mark::space)
                        .toList());
        assertEquals(
                List.of("m1", "m2"),
                processes.store.marksBetween("m1", "m3", 2).stream()
                        .map(Store.Mark::name)
                        .toList());
    }
}
