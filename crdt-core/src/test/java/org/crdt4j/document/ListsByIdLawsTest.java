// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.crdt4j.document.Checklists.changed;
import static org.crdt4j.document.Checklists.tasks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.document.Checklists.Plan;
import org.crdt4j.document.Checklists.Task;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three users change one checklist at random, and their changes arrive late and in any order. */
@Tag("laws")
class ListsByIdLawsTest {

    private static final int IDS = 6;

    /** A replica, and the items that its listener has been told of. */
    private static final class User {

        final Replica replica;
        final ReplicatedDocument document;
        final Set<String> reported = new HashSet<>();

        User(int id, List<byte[]> network) {
            replica = Replica.builder("user" + id)
                    .parts()
                    .id(ReplicaId.of(id))
                    .time(() -> Instant.EPOCH)
                    .open();
            replica.onPush(network::add);
            document = replica.document("plan");
            document.onChange(change -> {
                reported.removeAll(itemsAmong(change.change().removed().keySet()));
                reported.addAll(itemsAmong(change.change().added().keySet()));
            });
        }

        private static Set<String> itemsAmong(Set<FieldPath> paths) {
            return paths.stream()
                    .filter(path -> path.kind() == Kind.DOCUMENT && path.names().size() == 2)
                    .map(path -> path.names().get(1))
                    .collect(Collectors.toSet());
        }

        /* A half-empty task would be refused by its constructor. */
        Plan read() {
            Plan plan = document.read(Plan.class);
            assertUnique(plan.tasks());
            assertEquals(plan.ids().stream().map(String::valueOf).collect(Collectors.toSet()), reported);
            assertEquals(plan.tasks().size(), ((List<?>) document.toMap().getOrDefault("tasks", List.of())).size());
            return plan;
        }

        private static void assertUnique(List<Task> tasks) {
            assertEquals(tasks.size(), tasks.stream().map(Task::id).distinct().count());
            tasks.forEach(task -> assertUnique(task.steps()));
        }
    }

    @Test
    void writesReadBack_itemsAreWhole_andAllUsersAgree() {
        for (int seed = 0; seed < Scale.of(4, 40); seed++) {
            try {
                playWithRemovals(new Random(seed));
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed, failure);
            }
        }
    }

    /* In this run, two users remove the whole list, and the second removal arrives first. It removes only the order of some items. */
    @Test
    void itemThatHasLostItsPlaceInTheOrder_isReadAsItIsReported() {
        playWithRemovals(new Random(361));
    }

    @Test
    void editThatOutlastsTheRemovalOfItsList_isNoItem() {
        List<byte[]> network = new ArrayList<>();
        List<User> users = List.of(new User(1, network), new User(2, network), new User(3, network));
        users.get(0).document.write(Checklists.planOf(1, 2));
        agree(users);
        network.clear();

        users.get(0).document.update(it -> tasks(it).update(1, Task::ticked));
        users.get(1).replica.receive(network.get(0));
        users.get(1).document.update(it -> tasks(it).update(2, Task::ticked));
        users.get(2).replica.receive(network.get(1));
        users.get(2).document.delete();

        assertEquals(new Plan(List.of()), agree(users));
    }

    private static void playWithRemovals(Random random) {
        List<byte[]> network = new ArrayList<>();
        List<User> users = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new User(id, network))
                .toList();
        for (int step = 0; step < 100; step++) {
            User user = users.get(random.nextInt(users.size()));
            Plan before = user.read();
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> {
                    Plan after = new Plan(edited(edited(before.tasks(), random, 2), random, 2));
                    user.document.write(before, after);
                    assertEquals(after, user.read());
                }
                case 3 -> changeOneItem(user, before, random);
                case 4 -> {
                    if (random.nextInt(10) == 0) {
                        user.document.delete();
                    }
                    user.replica.compact();
                }
                default -> deliverSome(network, user, random);
            }
        }
        agree(users);
    }

    private static void changeOneItem(User user, Plan before, Random random) {
        int id = random.nextInt(IDS);
        int index = before.ids().indexOf(id);
        List<Task> expected = new ArrayList<>(before.tasks());
        if (index < 0) {
            user.document.update(it -> tasks(it).add(Checklists.task(id)));
            expected.add(Checklists.task(id));
        } else if (random.nextBoolean()) {
            user.document.update(it -> tasks(it).remove(id));
            expected.remove(index);
        } else {
            user.document.update(it -> tasks(it).moveBefore(id, before.ids().get(0)));
            expected.add(0, expected.remove(index));
        }
        assertEquals(new Plan(expected), user.read());
    }

    private static List<Task> edited(List<Task> tasks, Random random, int depth) {
        int id = random.nextInt(IDS);
        int index = new Plan(tasks).ids().indexOf(id);
        return changed(tasks, all -> {
            if (index < 0) {
                all.add(random.nextInt(all.size() + 1), Checklists.task(id));
                return;
            }
            Task task = all.get(index);
            switch (random.nextInt(depth > 0 ? 8 : 6)) {
                case 0 -> all.remove(index);
                case 1 -> all.add(random.nextInt(all.size()), all.remove(index));
                case 2 -> Collections.shuffle(all, random);
                case 3 -> all.set(index, task.titled("title " + random.nextInt(100)));
                case 4 -> all.set(index, task.noting("note " + random.nextInt(100)));
                case 5 -> all.set(index, new Task(id, task.title(), !task.done(), task.notes(), task.steps()));
                default ->
                    all.set(
                            index,
                            task.withSteps(
                                    edited(task.steps(), random, depth - 1).toArray(Task[]::new)));
            }
        });
    }

    private static void deliverSome(List<byte[]> network, User user, Random random) {
        for (int count = 0; count < 10 && !network.isEmpty(); count++) {
            user.replica.receive(network.get(network.size() - 1 - random.nextInt(Math.min(12, network.size()))));
        }
        if (random.nextInt(3) == 0) {
            List.copyOf(network).forEach(user.replica::receive);
        }
    }

    private static Plan agree(List<User> users) {
        for (User from : users) {
            users.forEach(to -> from.replica.deltasSince(to.replica.version()).forEach(to.replica::receive));
        }
        Plan agreed = users.get(0).read();
        for (User user : users) {
            assertEquals(agreed, user.read());
            user.document.update(Document::checkInvariants);
        }
        return agreed;
    }

    @Test
    void itemThatIsNotRemoved_keepsEveryNoteAndTick_whateverIsMovedOrStale() {
        for (int seed = 0; seed < Scale.of(3, 30); seed++) {
            try {
                playWithStaleCopies(new Random(seed));
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed, failure);
            }
        }
    }

    private static void playWithStaleCopies(Random random) {
        List<byte[]> network = new ArrayList<>();
        List<User> users = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new User(id, network))
                .toList();
        Map<Integer, Set<String>> notes = new HashMap<>();
        Set<Integer> ticked = new HashSet<>();
        Set<Integer> removed = new HashSet<>();
        for (int step = 0; step < 60; step++) {
            User user = users.get(random.nextInt(users.size()));
            Plan before = user.read();
            deliverSome(network, user, random);
            List<Task> after = new ArrayList<>(before.tasks());
            if (after.isEmpty() || random.nextInt(4) == 0) {
                after.add(random.nextInt(after.size() + 1), Checklists.task(step));
                notes.put(step, new HashSet<>());
            }
            Task task = after.remove(random.nextInt(after.size()));
            if (random.nextInt(10) == 0) {
                removed.add(task.id());
            } else {
                Task noted = task.noting("note " + step);
                notes.get(task.id()).add("note " + step);
                boolean ticks = random.nextInt(5) == 0;
                if (ticks) {
                    ticked.add(task.id());
                }
                after.add(random.nextInt(after.size() + 1), ticks ? noted.ticked() : noted);
            }
            user.document.write(before, new Plan(after));
        }
        notes.keySet().removeAll(removed);
        Plan agreed = agree(users);
        assertEquals(notes.keySet(), Set.copyOf(agreed.ids()));
        for (Task task : agreed.tasks()) {
            assertEquals(notes.get(task.id()), Set.copyOf(task.notes()));
            assertEquals(notes.get(task.id()).size(), task.notes().size());
            assertTrue(ticked.contains(task.id()) == task.done(), task::toString);
        }
    }
}
