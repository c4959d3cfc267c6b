// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.growth;

import static org.crdt4j.benchmarks.growth.Trial.expect;
import static org.crdt4j.benchmarks.growth.Trial.mapOf;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.document.MapKind;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.RemoveWinsSet;

/** The bulk jobs of standalone CRDTs, of replicas and of gossip. */
public final class CoreJobs {

    private static final String NAME = "object";
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    record Members(Set<Slot> all) {}

    record Counts(@MergeByKey(MapKind.COUNTERS) Map<String, Long> all) {}

    record Task(String id, String title, boolean done) {}

    record Plan(@MergeById("id") List<Task> all) {}

    private CoreJobs() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario("gossip", 750, CoreJobs::gossip),
                new Scenario("context", 12_500, CoreJobs::context),
                new Scenario("plain sets", 5_000, CoreJobs::plainSets),
                new Scenario("set", 1_250, trial -> set(trial, ReplicaObjects::set)),
                new Scenario("remove-wins set", 1_250, trial -> set(trial, ReplicaObjects::removeWinsSet)),
                new Scenario("map", 1_250, CoreJobs::map),
                new Scenario("operations", 1_250, CoreJobs::operations),
                new Scenario("confirmations", 1_250, CoreJobs::confirmations),
                new Scenario(
                        "record with a set",
                        2_000,
                        trial -> record(trial, trial.slots(), slots -> new Members(new HashSet<>(slots)))),
                new Scenario(
                        "record with counters",
                        500,
                        trial -> record(trial, trial.codes(), codes -> new Counts(mapOf(codes, 1L)))),
                new Scenario("record with items", 500, trial -> record(trial, trial.codes(), CoreJobs::plan)));
    }

    /* Every removal in another order than that of the writes collects its dots in this way. */
    private static void context(Trial trial) {
        List<Dot> dots = trial.shuffled(number -> new Dot(ReplicaId.of(1), number + 1));
        MutableCausalContext context = new MutableCausalContext();
        trial.measure("add dots", () -> dots.forEach(dot -> context.add(dot.replica(), dot.counter())));
        expect(true, dots.stream().allMatch(context::covers));
    }

    private static void plainSets(Trial trial) {
        List<Slot> first = trial.slots();
        List<Slot> second = trial.slots();
        AddWinsSet<Slot> addWins = new AddWinsSet<>();
        RemoveWinsSet<Slot> removeWins = new RemoveWinsSet<>();
        trial.measure("addAll", () -> addWins.addAll(first));
        trial.measure("addAll again", () -> addWins.addAll(second));
        trial.measure("removeAll", () -> addWins.removeAll(first));
        trial.measure("addAll where removals win", () -> removeWins.addAll(first));
        trial.measure("removeAll where removals win", () -> removeWins.removeAll(second));
        expect(0, addWins.size() + removeWins.size());
    }

    private static void set(Trial trial, BiFunction<ReplicaObjects, String, ReplicatedSet<Slot>> handle) {
        try (Pair pair = new Pair(trial)) {
            pair.change("addAll", objects -> handle.apply(objects, NAME).addAll(trial.slots()));
            pair.change("addAll again", objects -> handle.apply(objects, NAME).addAll(trial.slots()));
            pair.change("removeAll", objects -> handle.apply(objects, NAME).removeAll(trial.slots()));
        }
    }

    private static void map(Trial trial) {
        try (Pair pair = new Pair(trial)) {
            pair.change("putAll", objects -> objects.map(NAME).putAll(mapOf(trial.slots(), 1)));
            pair.change("putAll again", objects -> objects.map(NAME).putAll(mapOf(trial.slots(), 2)));
            pair.change("clear", objects -> objects.map(NAME).clear());
        }
    }

    private static void operations(Trial trial) {
        try (Pair pair = new Pair(trial)) {
            pair.change(
                    "incrementAll",
                    objects -> objects.operations("counters", OpCounterMap.<Slot>type())
                            .update(counters -> counters.incrementAll(mapOf(trial.slots(), 1L))));
            var type = OpLastWriterWinsMap.<Slot, Integer>type();
            pair.change(
                    "put",
                    objects -> trial.slots()
                            .forEach(slot -> objects.operations(NAME, type).update(map -> map.put(slot, 1))));
            pair.change("clear", objects -> objects.operations(NAME, type).update(OpLastWriterWinsMap::clear));
        }
    }

    private static void confirmations(Trial trial) {
        try (Pair pair = new Pair(trial)) {
            pair.change("seal", objects -> objects.confirmationSet(NAME).seal(new HashSet<>(trial.slots())));
            pair.change("confirm", objects -> trial.slots().forEach(objects.confirmationSet(NAME)::confirm));
        }
    }

    private static <E> void record(Trial trial, List<E> parts, Function<List<E>, Record> record) {
        try (Pair pair = new Pair(trial)) {
            pair.change("write", objects -> objects.document(NAME).write(record.apply(parts)));
            pair.change("remove all parts", objects -> objects.document(NAME).write(record.apply(List.of())));
        }
    }

    private static Plan plan(List<String> ids) {
        return new Plan(ids.stream().map(id -> new Task(id, "title", false)).toList());
    }

    /** A writer with a storage and its peer, each with a listener. */
    private static final class Pair implements AutoCloseable {

        private final Trial trial;
        private final InMemoryStorage storage = new InMemoryStorage();
        private final Replica writer = open("writer", storage);
        private final Replica peer = open("peer", new InMemoryStorage());
        private final List<byte[]> pushes = new ArrayList<>();

        Pair(Trial trial) {
            this.trial = trial;
            writer.onPush(pushes::add);
        }

        private static Replica open(String name, InMemoryStorage storage) {
            Replica replica = Replica.builder(name)
                    .codec(Slot.CODEC)
                    .storage(storage)
                    .listenerExecutor(Runnable::run)
                    .open();
            replica.onChange("", change -> {});
            return replica;
        }

        void change(String job, Consumer<ReplicaObjects> change) {
            trial.measure(job, () -> writer.update(change));
            trial.measure(job + ", at the peer", () -> pushes.forEach(peer::receive));
            pushes.clear();
            expect(writer.version(), peer.version());
        }

        @Override
        public void close() {
            peer.close();
            writer.close();
            trial.measure("reopen", () -> open("writer", storage).close());
        }
    }

    /** Passes on bulk changes with their names. The caller makes each in one transaction, and waits until it has arrived. */
    public static void changes(Trial trial, BiConsumer<String, Consumer<ReplicaObjects>> change) {
        change.accept("putAll", objects -> objects.map(NAME).putAll(mapOf(trial.slots(), 1)));
        change.accept("putAll again", objects -> objects.map(NAME).putAll(mapOf(trial.slots(), 2)));
        change.accept("clear", objects -> objects.map(NAME).clear());
        change.accept(
                "create objects",
                objects -> trial.codes().forEach(name -> objects.counter(name).increment()));
        change.accept(
                "delete objects",
                objects -> trial.codes().forEach(name -> objects.counter(name).delete()));
    }

    private static void gossip(Trial trial) throws IOException {
        try (Replica near = Replica.builder("near").codec(Slot.CODEC).open();
                Replica far = Replica.builder("far").codec(Slot.CODEC).open();
                GossipNode first = GossipNode.builder(near).start();
                GossipNode second = GossipNode.builder(far)
                        .seeds(first.address().toString())
                        .start()) {
            expect(true, first.awaitPeers(1, PATIENCE) && second.awaitPeers(1, PATIENCE));
            far.onChange("", change -> {});
            BiConsumer<String, Runnable> confirmed = (job, changes) ->
                    trial.measure(job, () -> first.confirm(1, PATIENCE, changes).join());
            changes(trial, (job, change) -> confirmed.accept(job, () -> near.update(change)));
            confirmed.accept(
                    "single puts",
                    () -> trial.slots().forEach(slot -> near.map(NAME).put(slot, 3)));
            expect(trial.size(), far.map(NAME).size());
        }
    }
}
