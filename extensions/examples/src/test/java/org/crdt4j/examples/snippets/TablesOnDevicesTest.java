// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.testing.Await;
import org.crdt4j.testkit.spaces.TestClient;
import org.crdt4j.testkit.spaces.TestServer;
import org.crdt4j.tree.TreePlace;
import org.junit.jupiter.api.Test;

/** What extensions/docs/devices/upload-rules.md says about tables, with their use in spaces and on devices. */
final class TablesOnDevicesTest {

    record Task(
            String title,
            boolean done,
            @MergeAs(Kind.COUNTER) int votes) {
        Task voted() {
            return new Task(title, done, votes + 1);
        }
    }

    private static final Task ROOF = new Task("Roof", false, 0);

    private final List<String> wrong = new CopyOnWriteArrayList<>();

    private Map<String, Task> mirrorOf(ReplicatedTable<String, Task> tasks) {
        Map<String, Task> mirror = new ConcurrentHashMap<>();
        tasks.onChange(mirror::putAll, (id, change) -> {
            if (!change.before().equals(Optional.ofNullable(mirror.get(id)))) {
                wrong.add(change.toString());
            }
            mirror.compute(id, (_, _) -> change.after().orElse(null));
        });
        return mirror;
    }

    @Test
    void aTableAndATree_areEditedOffline_andListedEverywhere() throws Exception {
        try (TestServer server = TestServer.start()) {
            Space office = server.space("house");
            var tasks = office.table("task", String.class, Task.class);
            var plan = office.tree("plan", tasks);
            Map<String, Task> atServer = mirrorOf(tasks);
            office.confirm(() -> plan.add("roof", ROOF, TreePlace.top())).get();
            TestClient ann = server.client("ann");
            Space device = ann.sync("house");
            Map<String, Task> onDevice = mirrorOf(tasks.within(device));

            ann.goOffline();
            device.update(tx -> {
                tasks.within(tx).at("roof").update(Task::voted);
                plan.within(tx).add("tiles", ROOF, TreePlace.under("roof"));
            });
            office.confirm(() -> tasks.at("roof").update(Task::voted)).get();
            ann.goOnline();
            ann.sync("house");

            Map<String, Task> expected = Map.of("roof", ROOF.voted().voted(), "tiles", ROOF);
            Await.until(
                    "the listener has heard the change", () -> atServer.equals(expected) && onDevice.equals(expected));
            assertEquals(List.of("tiles"), plan.children("roof"));
            ann.restart();
            assertEquals(expected, tasks.within(ann.space("house")).snapshot());
            assertEquals(List.of(), wrong);
        }
    }

    @Test
    void aListenerOnADevice_hearsThatRefusedWorkIsWithdrawn() throws Exception {
        try (TestServer server = TestServer.builder()
                .endpoint(spaces -> SpaceEndpoint.builder(
                                spaces, (token, _) -> Optional.of(token), (_, _) -> Access.WRITE)
                        .rule(UploadRule.readOnly("task/", Task.class, "done"))
                        .build())
                .start()) {
            Space office = server.space("house");
            var tasks = office.table("task", String.class, Task.class);
            office.confirm(() -> tasks.at("roof").create(ROOF)).get();
            TestClient ann = server.client("ann");
            Space device = ann.sync("house");
            Map<String, Task> onDevice = mirrorOf(tasks.within(device));

            ann.goOffline();
            tasks.within(device).at("roof").update(_ -> new Task("Roof", true, 0));
            Await.until(
                    "the listener has heard the change",
                    () -> onDevice.equals(Map.of("roof", new Task("Roof", true, 0))));
            ann.goOnline();
            ann.sync("house");

            Await.until("the listener has heard the change", () -> onDevice.equals(Map.of("roof", ROOF)));
            assertEquals(List.of(), wrong);
        }
    }
}
