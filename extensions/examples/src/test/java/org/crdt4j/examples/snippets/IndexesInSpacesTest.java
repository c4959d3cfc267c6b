// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.TableIndex;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.spaces.sync.Verdict;
import org.crdt4j.testing.Await;
import org.crdt4j.testkit.spaces.TestClient;
import org.crdt4j.testkit.spaces.TestServer;
import org.junit.jupiter.api.Test;

/** What extensions/docs/spaces/README.md says about indexes, at servers and on the devices of the test kit. */
final class IndexesInSpacesTest {

    record Task(String title, String agent, boolean done) {}

    private final AtomicInteger visits = new AtomicInteger();

    private static ReplicatedTable<Integer, Task> tasks(ReplicaObjects objects) {
        return objects.table("task", Integer.class, Task.class);
    }

    private static void fill(Space space, int count) throws Exception {
        space.confirm(() -> IntStream.range(0, count)
                        .forEach(id -> tasks(space).at(id).create(new Task("Roof", "ann", false))))
                .get();
    }

    private TableIndex<Integer, String, Task> openTasks(Space space) {
        return tasks(space).index(task -> {
            visits.incrementAndGet();
            return task.done() ? null : task.agent();
        });
    }

    private static List<List<Integer>> pagesOf(TableIndex<Integer, String, Task> index) {
        List<List<Integer>> pages = new CopyOnWriteArrayList<>();
        index.onChange("ann", 10, page -> pages.add(page.ids()));
        return pages;
    }

    private static void awaitPage(List<List<Integer>> pages, Integer... ids) {
        Await.until(
                "the page is " + List.of(ids),
                () -> !pages.isEmpty() && pages.getLast().equals(List.of(ids)));
    }

    @Test
    void theProgramOfTheManual_findsTheTasksOfOneSpace() throws Exception {
        try (Spaces spaces = Spaces.builder("server").store(new MemoryStore()).open()) {
            fill(spaces.space("team/17"), 2);
            // snippet: spaces-index
            var byAgent =
                    spaces.space("any").table("task", Integer.class, Task.class).index(Task::agent); // once

            List<Task> mine = byAgent.within(spaces.space("team/17")).get("ann"); // in each request
            // end
            assertEquals(2, mine.size());
            assertEquals(1, spaces.stats().loaded());
        }
    }

    @Test
    void oneIndex_isBuiltOnceForEachLoadedSpace_andKeepsNoneLoaded_unlikeALivePage() throws Exception {
        MemoryStore store = new MemoryStore();
        try (Spaces server = Spaces.builder("server").store(store).open();
                Spaces other = Spaces.builder("other")
                        .store(store)
                        .unloadAfter(Duration.ofMillis(1))
                        .open()) {
            var open = openTasks(server.space("any"));
            assertEquals(0, server.stats().loaded());
            fill(server.space("a"), 3);
            fill(server.space("b"), 5);
            for (int request = 0; request < 10; request++) {
                assertEquals(3, open.within(server.space("a")).get("ann").size());
                assertEquals(5, open.within(server.space("b")).get("ann").size());
            }
            assertEquals(8, visits.get());

            var pages = pagesOf(open.within(other.space("b")));
            assertEquals(3, open.within(other.space("a")).get("ann").size());
            Await.until(
                    "only the space with the page is loaded",
                    () -> other.stats().loaded() == 1);
            for (String name : List.of("a", "b")) {
                server.space(name)
                        .confirm(() -> tasks(server.space(name)).at(0).delete())
                        .get();
            }
            awaitPage(pages, 1, 2, 3, 4);
            assertEquals(List.of(1, 2), open.within(other.space("a")).get("ann").ids());
        }
    }

    @Test
    void aPastVersion_hasItsOwnResults_andARestoreReachesThePages() throws Exception {
        try (Spaces spaces =
                Spaces.builder("server").store(new MemoryStore()).keepHistory().open()) {
            Space space = spaces.space("a");
            var open = openTasks(space);
            fill(space, 2);
            space.history().label("first");
            var pages = pagesOf(open);
            space.confirm(() -> tasks(space).at(0).delete()).get();
            awaitPage(pages, 1);

            var past = space.history().at("first");
            assertEquals(List.of(0, 1), open.within(past).get("ann").ids());
            assertEquals(2, tasks(past).size());
            space.history().restore(past);
            awaitPage(pages, 0, 1);
        }
    }

    @Test
    void aDevice_showsUnsentChanges_takesARefusedOneBack_andGoesOnAfterADeletion() throws Exception {
        try (TestServer server = TestServer.builder()
                .endpoint(spaces -> SpaceEndpoint.builder(
                                spaces, (token, _) -> Optional.of(token), (_, _) -> Access.WRITE)
                        .rule(UploadRule.readOnly("task/", Task.class, "done"))
                        .build())
                .start()) {
            Space office = server.space("house");
            fill(office, 3);
            TestClient ann = server.client("ann");
            Space device = ann.sync("house");
            var open = openTasks(device);
            var onDevice = pagesOf(open);
            var atServer = pagesOf(open.within(office));

            ann.goOffline();
            tasks(device).at(0).update(it -> new Task(it.title(), "bob", false));
            tasks(device).at(1).update(it -> new Task(it.title(), "ann", true));
            assertEquals(List.of(2), open.get("ann").ids());
            awaitPage(onDevice, 2);
            ann.goOnline();
            ann.sync("house");
            awaitPage(onDevice, 1, 2);
            awaitPage(atServer, 1, 2);
            assertFalse(atServer.contains(List.of(2)));

            office.delete();
            awaitPage(onDevice);
            awaitPage(atServer);
            fill(office, 1);
            awaitPage(onDevice, 0);
            awaitPage(atServer, 0);
            assertEquals(List.of(0), open.get("ann").ids());

            ann.restart();
            assertThrows(IllegalStateException.class, () -> open.get("ann"));
            assertEquals(List.of(0), open.within(ann.space("house")).get("ann").ids());
        }
    }

    @Test
    void anUploadRule_isToldToReadRecordsByTheirIds() {
        List<String> refusals = new CopyOnWriteArrayList<>();
        UploadRule<String> rule = (_, upload) -> {
            var table = tasks(upload.after());
            List<Runnable> reads = List.of(
                    table::size, table::ids, () -> table.index(Task::agent).get("ann"));
            for (Runnable read : reads) {
                refusals.add(
                        assertThrows(IllegalStateException.class, read::run).getMessage());
            }
            return Verdict.accept();
        };
        try (TestServer server = TestServer.builder()
                .endpoint(spaces -> SpaceEndpoint.<String>builder(
                                spaces, (token, _) -> Optional.of(token), (_, _) -> Access.WRITE)
                        .rule(rule)
                        .build())
                .start()) {
            TestClient ann = server.client("ann");
            tasks(ann.sync("house")).at(1).create(new Task("Roof", "ann", false));
            ann.sync("house");
            assertTrue(refusals.size() >= 3, refusals.toString());
            refusals.forEach(refusal -> assertTrue(refusal.contains("read its records by their IDs"), refusal));
        }
    }
}
