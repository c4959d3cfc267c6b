// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.mutable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.RoutedObjects;
import org.crdt4j.replica.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Users change arrays and beans of one document in place, at random, and a table says what has to be stored. Each user has a thread and a
 * number in each kind of place. They edit in forms and in updates, look at the values of all users, and repeat failed transactions.
 * They also save forms whose beans they have built again, and have looked at on either side.
 */
@SuppressWarnings("ArrayRecordComponent")
public final class InPlaceModel {

    /** The codec that the replicas need. */
    public static final Codec CODEC = Codec.builder().register(Meter.class, 100).build();

    private static final String NAME = "plant/0";

    /** Where the document is. */
    public interface Host {
        /** Returns the objects, which may be others after {@link #unload}. */
        ReplicaObjects objects();

        /** Removes the document from memory, so that its next use loads what was stored. */
        void unload();

        /** Returns whether a form outlasts {@link #unload} even if the value that it has edited is replaced meanwhile. */
        boolean staysOpen();
    }

    /** A bean without {@code equals}, with a lazy getter and a cached text. */
    public static final class Meter {
        int user;
        int reading;
        private @Nullable List<String> notes;
        private @Nullable String label;

        static Meter of(int user) {
            Meter meter = new Meter();
            meter.user = user;
            return meter;
        }

        List<String> getNotes() {
            if (notes == null) {
                notes = new ArrayList<>();
            }
            return notes;
        }

        @Override
        public String toString() {
            if (label == null) {
                label = "meter of " + user;
            }
            return label;
        }
    }

    record Pump(int id, Meter meter) {}

    record Hall(@MergeByKey Map<Integer, int[][]> grids) {}

    record Plant(
            @MergeAs(Kind.COUNTER) int visits,
            @MergeByKey Map<Integer, Meter> meters,
            @MergeAs(Kind.LIST) List<Meter> queue,
            @MergeById("id") List<Pump> pumps,
            Optional<Hall> hall) {

        Plant visited() {
            return new Plant(visits + 1, meters, queue, pumps, hall);
        }
    }

    private enum Slot {
        ENTRY,
        LIST,
        ITEM,
        ARRAY
    }

    private final Host host;
    private final long seed;
    private final List<User> users;

    private InPlaceModel(Host host, long seed, int users) {
        this.host = host;
        this.seed = seed;
        this.users = IntStream.range(0, users).mapToObj(User::new).toList();
    }

    /** Plays rounds of steps in an empty host. The document is unloaded after each round, while forms are open. */
    public static void play(Host host, long seed, int users, int rounds, int steps) {
        InPlaceModel model = new InPlaceModel(host, seed, users);
        model.document().write(model.first());
        for (int round = 0; round < rounds; round++) {
            CompletableFuture.allOf(model.users.stream()
                            .map(user -> CompletableFuture.runAsync(
                                    () -> user.take(steps), task -> new Thread(task, "user").start()))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
            host.unload();
            model.users.forEach(user -> user.isFormOlderThanLoad = true);
        }
        model.users.forEach(User::save);
        host.unload();
        Plant stored = model.document().read(Plant.class);
        model.users.forEach(user -> user.check(stored));
        assertEquals(users, stored.queue.size(), "seed " + seed);
        assertEquals(model.users.stream().mapToInt(user -> user.visits).sum(), stored.visits, "seed " + seed);
    }

    private Plant first() {
        Map<Integer, Meter> meters = new HashMap<>();
        Map<Integer, int[][]> grids = new HashMap<>();
        List<Meter> queue = new ArrayList<>();
        List<Pump> pumps = new ArrayList<>();
        for (int user = 0; user < users.size(); user++) {
            meters.put(user, Meter.of(user));
            grids.put(user, new int[2][2]);
            queue.add(Meter.of(user));
            pumps.add(new Pump(user, Meter.of(user)));
        }
        return new Plant(0, meters, queue, pumps, Optional.of(new Hall(grids)));
    }

    private ReplicatedDocument document() {
        return host.objects().document(NAME);
    }

    private void transact(Consumer<ReplicatedDocument> changes) {
        Consumer<Transaction> all = transaction -> changes.accept(transaction.document(NAME));
        if (host.objects() instanceof Replica replica) {
            replica.update(all);
        } else {
            ((RoutedObjects) host.objects()).update(NAME, all);
        }
    }

    private void fail(Consumer<ReplicatedDocument> changes) {
        assertThrows(
                ArithmeticException.class,
                () -> transact(changes.andThen(any -> {
                    throw new ArithmeticException();
                })));
    }

    private final class User {

        private final int id;
        private final Random random;
        private final Map<Slot, Integer> expected = new EnumMap<>(Slot.class);
        private int lastNumber;
        private int visits;

        /* the open form, and the number in it that may not be saved yet */
        private @Nullable Plant form;
        private @Nullable Slot edited;
        private boolean isFormOlderThanLoad;

        User(int id) {
            this.id = id;
            this.random = new Random(seed * 31 + id);
        }

        void take(int steps) {
            for (int step = 0; step < steps; step++) {
                Slot slot = anyOf(Slot.values());
                switch (random.nextInt(users.size() == 1 ? 12 : 8)) {
                    case 0, 1 -> editInNewForm(slot);
                    case 2 -> saveAndGoOn();
                    case 3 ->
                        look(
                                form != null && random.nextBoolean()
                                        ? form
                                        : document().read(Plant.class));
                    case 4 -> update(slot);
                    case 5 -> visit();
                    case 6 -> save();
                    case 7 -> saveRebuilt(anyOf(Slot.ENTRY, Slot.LIST, Slot.ITEM));
                    case 8 -> failUpdate(slot);
                    case 9 -> replace(slot);
                    case 10 -> failBeforeWrite(slot);
                    default -> saveAfterAnotherEdit();
                }
            }
        }

        private Slot anyOf(Slot... slots) {
            return slots[random.nextInt(slots.length)];
        }

        private void editInNewForm(Slot slot) {
            save();
            form = document().read(Plant.class);
            isFormOlderThanLoad = false;
            edit(form, slot);
            edited = slot;
        }

        /* The form stays open, so that later saves show whether it writes its edit again. */
        void save() {
            Plant open = form;
            if (open == null) {
                return;
            }
            if (random.nextInt(3) == 0) {
                fail(document -> document.write(open, open.visited()));
            }
            if (random.nextBoolean()) {
                transact(document -> document.write(open, open.visited()));
            } else {
                document().write(open, open.visited());
            }
            visits++;
            edited = null;
        }

        private void saveAndGoOn() {
            Slot slot = edited;
            save();
            if (slot != null && form != null) {
                edit(form, slot);
                edited = slot;
            }
        }

        private void update(Slot slot) {
            if (slot == edited) {
                save();
            }
            document().updateOrCreate(Plant.class, plant -> {
                check(plant);
                return edit(plant, slot);
            });
        }

        private void visit() {
            document().updateOrCreate(Plant.class, plant -> {
                check(plant);
                look(plant);
                return plant.visited();
            });
            visits++;
        }

        /* With several threads, the library could not tell this change from one that another thread makes at the same time. */
        private void failUpdate(Slot slot) {
            fail(document -> document.updateOrCreate(Plant.class, plant -> set(plant, slot, -1)));
        }

        /* The form is given up, since it would share the changed value and save it. */
        private void failBeforeWrite(Slot slot) {
            save();
            form = null;
            fail(document -> set(document.read(Plant.class), slot, -1));
            check(document().read(Plant.class));
        }

        /* One number is changed by the form, by an update since the form was read, or not at all. The form may then be undone. */
        private void saveRebuilt(Slot slot) {
            save();
            Plant read = document().read(Plant.class);
            Plant before = lookedAt(random.nextBoolean() ? read : rebuilt(read));
            Plant after = rebuilt(read);
            int editor = random.nextInt(3);
            if (editor == 0) {
                edit(after, slot);
            } else if (editor == 1) {
                document().updateOrCreate(Plant.class, plant -> lookedAt(edit(rebuilt(plant), slot)));
            }
            document().write(before, lookedAt(after));
            if (random.nextBoolean()) {
                if (editor == 0) {
                    expected.put(slot, meterIn(before, slot).reading);
                }
                document().write(lookedAt(after), lookedAt(random.nextBoolean() ? before : rebuilt(before)));
            }
            Plant stored = document().read(Plant.class);
            assertEquals(
                    1, stored.queue.stream().filter(meter -> meter.user == id).count(), "seed " + seed);
            check(stored);
        }

        /* The beans of the others stay, since their threads may be changing them. */
        private Plant rebuilt(Plant plant) {
            Map<Integer, Meter> meters = new HashMap<>(plant.meters);
            meters.replaceAll((user, meter) -> rebuilt(meter));
            return new Plant(
                    plant.visits,
                    meters,
                    plant.queue.stream().map(this::rebuilt).toList(),
                    plant.pumps.stream()
                            .map(pump -> new Pump(pump.id, rebuilt(pump.meter)))
                            .toList(),
                    plant.hall);
        }

        private Meter rebuilt(Meter meter) {
            if (meter.user != id) {
                return meter;
            }
            Meter copy = Meter.of(id);
            copy.reading = meter.reading;
            return copy;
        }

        private Plant lookedAt(Plant plant) {
            for (Slot slot : List.of(Slot.ENTRY, Slot.LIST, Slot.ITEM)) {
                Meter meter = meterIn(plant, slot);
                if (random.nextBoolean()) {
                    assertEquals("meter of " + id, meter.toString());
                }
                if (random.nextBoolean()) {
                    assertEquals(List.of(), meter.getNotes());
                }
            }
            return plant;
        }

        /* With several threads, this would undo the edits of the others. */
        private void replace(Slot slot) {
            save();
            document().write(edit(document().read(Plant.class), slot));
        }

        /* Two edits of one item of a list would both stay. */
        private void saveAfterAnotherEdit() {
            Slot slot = edited;
            if (slot != null && slot != Slot.LIST && (host.staysOpen() || !isFormOlderThanLoad)) {
                document().updateOrCreate(Plant.class, plant -> set(plant, slot, -2));
                save();
            }
        }

        /* Lazy getters are not thread-safe, so a user looks at the beans of others only through toString. */
        private void look(Plant plant) {
            plant.meters.values().forEach(meter -> assertEquals("meter of " + meter.user, meter.toString()));
            plant.queue.forEach(meter -> assertEquals("meter of " + meter.user, meter.toString()));
            assertEquals(
                    List.of(),
                    meterIn(plant, anyOf(Slot.ENTRY, Slot.LIST, Slot.ITEM)).getNotes());
        }

        void check(Plant stored) {
            for (Slot slot : Slot.values()) {
                if (slot != edited) {
                    int number = slot == Slot.ARRAY ? rowIn(stored)[1] : meterIn(stored, slot).reading;
                    assertEquals(expected.getOrDefault(slot, 0), number, "seed " + seed + ", user " + id + ", " + slot);
                }
            }
        }

        private Plant edit(Plant plant, Slot slot) {
            expected.put(slot, ++lastNumber);
            return set(plant, slot, lastNumber);
        }

        private Plant set(Plant plant, Slot slot, int number) {
            if (slot == Slot.ARRAY) {
                rowIn(plant)[1] = number;
            } else {
                meterIn(plant, slot).reading = number;
            }
            return plant;
        }

        private int[] rowIn(Plant plant) {
            return plant.hall.orElseThrow().grids.get(id)[1];
        }

        private Meter meterIn(Plant plant, Slot slot) {
            return switch (slot) {
                case ENTRY -> plant.meters.get(id);
                case ITEM -> plant.pumps.get(id).meter;
                default ->
                    plant.queue.stream()
                            .filter(meter -> meter.user == id)
                            .findAny()
                            .orElseThrow();
            };
        }
    }
}
