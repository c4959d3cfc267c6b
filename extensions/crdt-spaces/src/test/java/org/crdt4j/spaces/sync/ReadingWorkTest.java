// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpGrowOnlySet;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Work that was set aside shows what its user has done, and holds nothing of others. */
final class ReadingWorkTest {

    record Step(int id, String title) {}

    record Task(
            String id,
            String title,
            boolean isDone,
            @MergeAs(Kind.COUNTER) long minutes,
            @MergeById("id") List<Step> steps) {}

    record Plan(@MergeById("id") List<Task> tasks) {}

    private final Devices devices = new Devices();
    private final Server server = devices.server(new MemoryStore());
    private final Device ann = devices.device("ann", server);
    private Device bob = devices.device("bob", server);

    @AfterEach
    void close() {
        devices.close();
    }

    private static void send(Device device, Consumer<Space> changes) {
        Space job = device.synced("job");
        done(job.sync().confirm(() -> changes.accept(job)));
    }

    private ReplicaObjects setAside(Consumer<Space> changes) {
        Space job = bob.synced("job");
        bob.goOffline("job");
        stored(job, () -> changes.accept(job));
        return revoke();
    }

    private ReplicaObjects revoke() {
        devices.access.put("bob job", Access.NONE);
        bob.goOnline();
        bob.await("job", State.DENIED);
        for (Store.Mark mark : bob.store().marks(Secrets.SPACE, "", "", 100)) {
            assertFalse(new String(mark.value(), StandardCharsets.ISO_8859_1).contains("secret"), mark.name());
        }
        List<SetAsideWork> all = bob.spaces().sync().setAside();
        assertEquals(1, all.size());
        return all.get(0).read();
    }

    private Space afterItsReturn() {
        devices.access.clear();
        server.endpoint().accessChanged("job");
        until(() -> {
            server.tick(Duration.ofMillis(100)); // large uploads wait for their rate
            return !bob.status("job").hasUnsent();
        });
        return server.space("job");
    }

    private static void count(ReplicaObjects job, long amount) {
        job.counter("counter").increment(amount);
        job.pnCounter("pn").increment(2 * amount);
        job.pnCounter("pn").decrement(amount);
        job.growOnlyCounter("growing").increment(amount);
        job.boundedCounter("bounded").increment(amount);
        job.<String>counterMap("map").increment("key", amount);
        job.mapOf("nested", ResettableCounter.type()).update("key", it -> it.increment(amount));
        job.document("document").update(it -> it.at("deep", "count").increment(amount));
        job.operations("operations", OpPnCounter.type()).update(it -> it.increment(amount));
    }

    private static void assertCounts(long expected, ReplicaObjects job) {
        assertEquals(
                Collections.nCopies(8, expected),
                List.of(
                        job.counter("counter").value(),
                        job.pnCounter("pn").value(),
                        job.growOnlyCounter("growing").value(),
                        job.boundedCounter("bounded").value(),
                        job.<String>counterMap("map").get("key"),
                        job.mapOf("nested", ResettableCounter.type())
                                .read("key", ResettableCounter::value)
                                .orElseThrow(),
                        job.document("document")
                                .read(it -> it.at("deep", "count").count()),
                        job.operations("operations", OpPnCounter.type()).read(OpPnCounter::value)));
    }

    @Test
    void countersShowOnlyWhatWasNotSent() {
        send(ann, job -> count(job, 100));
        send(bob, job -> count(job, 20));
        assertCounts(7, setAside(job -> {
            count(job, 3);
            count(job, 4);
        }));
        assertCounts(127, afterItsReturn());
    }

    @Test
    void countersOfARefusedChangeShowOnlyItsAmounts() {
        Server strict = devices.server(
                new MemoryStore(),
                settings -> settings,
                endpoint -> endpoint.rule((user, upload) ->
                        upload.names().contains("forbidden") ? Verdict.refuse("it is forbidden") : Verdict.accept()));
        Device cy = devices.device("cy", strict);
        send(cy, job -> count(job, 20));
        Space job = cy.space("job");
        cy.goOffline("job");
        count(job, 1);
        job.update(tx -> {
            count(tx, 3);
            tx.set("forbidden").add("x");
        });
        cy.goOnline();

        assertCounts(21, cy.synced("job"));
        assertCounts(3, job.sync().setAside().get(0).read());
    }

    @Test
    void aCounterThatWasResetShowsWhatWasCountedSince() {
        send(ann, job -> job.counter("hours").increment(100));
        send(bob, job -> job.counter("hours").increment(20));
        ReplicaObjects work = setAside(job -> {
            job.counter("hours").increment(5);
            job.counter("hours").reset();
            job.counter("hours").decrement(2);
        });
        assertEquals(-2, work.counter("hours").value());
    }

    private static void edit(Space job, String id, UnaryOperator<Task> change) {
        job.document("plan")
                .update(it -> it.at("tasks").records(Task.class, "id").update(id, change));
    }

    @Test
    void anEditedItemShowsWithItsIdAndTheChangedFields() {
        List<Step> steps = List.of(new Step(1, "secret step"), new Step(2, "secret too"));
        send(
                ann,
                job -> job.document("plan")
                        .write(new Plan(List.of(
                                new Task("a", "secret a", false, 0, List.of()),
                                new Task("b", "secret b", false, 50, steps),
                                new Task("secret c", "secret", false, 0, List.of()),
                                new Task("d", "secret d", false, 0, List.of())))));
        send(bob, job -> edit(job, "b", it -> new Task("b", it.title(), false, 60, it.steps())));
        Task added = new Task("e", "sweep", false, 0, List.of());

        ReplicaObjects work = setAside(job -> {
            edit(job, "a", it -> new Task("a", it.title(), true, 0, it.steps()));
            edit(job, "b", it -> new Task("b", it.title(), false, 65, List.of(steps.get(0), new Step(2, "climb"))));
            edit(job, "d", it -> new Task("d", "obsolete", false, 0, it.steps()));
            job.document("plan")
                    .update(it -> it.at("tasks").records(Task.class, "id").remove("d"));
            job.document("plan")
                    .update(it -> it.at("tasks").records(Task.class, "id").add(added));
        });

        assertEquals(
                Set.of(
                        new Task("a", null, true, 0, List.of()),
                        new Task("b", null, false, 5, List.of(new Step(2, "climb"))),
                        added),
                Set.copyOf(work.document("plan").read(Plan.class).tasks()));
        assertEquals(
                List.of("secret a", "secret b", "secret", "sweep"),
                afterItsReturn().document("plan").read(Plan.class).tasks().stream()
                        .map(Task::title)
                        .toList());
    }

    private static void write(ReplicaObjects job, String text) {
        job.<String>growOnlySet("set").add(text);
        job.operations("elements", OpGrowOnlySet.<String>type()).update(it -> it.add(text));
        job.operations("text", OpText.type()).update(it -> it.insert(it.length(), text));
    }

    private static void assertHas(List<String> texts, ReplicaObjects job) {
        assertEquals(Set.copyOf(texts), job.growOnlySet("set").elements());
        assertEquals(
                Set.copyOf(texts),
                job.operations("elements", OpGrowOnlySet.<String>type()).read(OpGrowOnlySet::value));
        assertEquals(
                String.join("", texts), job.operations("text", OpText.type()).read(OpText::value));
    }

    @Test
    void aPostShowsWithoutTheStoredOnesThatItAnswers() {
        var type = OpCausalLog.<String>type();
        BiConsumer<Space, String> post = (job, text) -> {
            job.operations("operations", type).update(log -> log.append(text));
            job.causalLog("states").append(text);
        };
        send(ann, job -> post.accept(job, "secret question"));
        send(bob, job -> post.accept(job, "secret answer"));

        ReplicaObjects work = setAside(job -> post.accept(job, "correction"));

        assertEquals(List.of("correction"), work.causalLog("states").items());
        assertEquals(List.of("correction"), work.operations("operations", type).read(OpCausalLog::value));
    }

    /* one transaction of nearly 2 MiB */
    private static void addPhotos(Space job) {
        byte[] photo = new byte[1_000_000];
        new SplittableRandom(1).nextBytes(photo);
        job.update(
                tx -> List.of("front", "back").forEach(name -> tx.register(name).assign(photo)));
    }

    @Test
    @Tag("long")
    void workIsToldFromOtherContentAfterItHasGoneIntoSnapshots() {
        send(ann, job -> {
            count(job, 100);
            write(job, "secret");
        });
        send(bob, job -> count(job, 20));
        Space job = bob.synced("job");
        bob.goOffline("job");
        List<String> texts = Scale.isFull() ? List.of("first", "second") : List.of("first");
        for (String text : texts) {
            long snapshots = bob.spaces().stats().snapshots();
            count(job, 3);
            write(job, text);
            for (int photos = 0;
                    photos < 17;
                    photos++) { // a snapshot is put off up to twice the limit for unsent changes
                stored(job, () -> addPhotos(job));
            }
            until(() -> bob.spaces().stats().snapshots() > snapshots);
        }
        stored(job, () -> {
            count(job, 1);
            write(job, "third");
        });
        bob.spaces().close();
        bob = devices.device(() -> "bob", bob.cable(), bob.store());

        ReplicaObjects work = revoke();
        List<String> written = new ArrayList<>(texts);
        written.add("third");
        assertCounts(3 * texts.size() + 1, work);
        assertHas(written, work);
        assertCounts(3 * texts.size() + 121, afterItsReturn());
        written.addFirst("secret");
        assertHas(written, server.space("job"));
    }

    @Test
    void objectsWithoutDotsKeepNothingOfOthersBesideALargeChange() {
        send(ann, job -> write(job, "secret"));
        assertHas(List.of("own", "more"), setAside(job -> {
            write(job, "own");
            addPhotos(job);
            write(job, "more");
        }));
        assertHas(List.of("secret", "own", "more"), afterItsReturn());
    }

    @Test
    void editOfARecord_isNotTakenForWhatADeletionLeaves() {
        send(ann, job -> job.document("task").write(new Task("a", "Roof", false, 0, List.of())));

        ReplicaObjects work = setAside(job -> job.document("task").write(new Task("a", "Wall", false, 5, List.of())));

        assertEquals(
                Map.of("title", "Wall", "minutes", 5L), work.document("task").toMap());
        assertEquals(
                "Wall", work.document("task").find(Task.class).orElseThrow().title());
    }
}
