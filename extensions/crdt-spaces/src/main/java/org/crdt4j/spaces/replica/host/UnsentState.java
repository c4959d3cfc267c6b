// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.message.AtomicEvents;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.spaces.replica.initial.InitialIds;
import org.crdt4j.spaces.replica.queue.QueueLog;
import org.crdt4j.spaces.replica.upload.EmptyEvents;
import org.crdt4j.spaces.replica.upload.KeptState;
import org.crdt4j.spaces.replica.upload.LinkedObjects;
import org.crdt4j.spaces.replica.upload.PushJoin;
import org.crdt4j.spaces.replica.upload.Uploads;

/** Divides what a device sends as a state: into lost and unsent changes, and into objects. The caller holds the lock of the replica. */
@InternalApi
public final class UnsentState {

    /**
     * An upload of what a server has lost.
     *
     * @param additions the pushes in it that carry removals under new numbers; the replica lacks them
     */
    @InternalApi
    public record Lost(List<byte[]> parts, List<byte[]> additions) {}

    /**
     * Work that returns to its space as a state.
     *
     * @param state the messages for the replica and its log
     * @param changes the messages from which the {@linkplain OwnChanges#notes notes} for that state are made
     */
    @InternalApi
    public record Returning(List<byte[]> state, List<byte[]> changes) {}

    private final ReplicaHost host;
    private final ReplicaState state;
    private final UnsentQueue queue;
    private final QueueLog messages;

    UnsentState(ReplicaHost host, UnsentQueue queue, QueueLog messages) {
        this.host = host;
        this.queue = queue;
        this.messages = messages;
        state = host.parts.state();
    }

    /**
     * Returns an upload with the confirmed changes that a server lacks, and with no others; empty if the log cannot tell them apart.
     *
     * @param log its settings give a replica ID of the device that has no events
     * @param initial supplies the initial content that was written on the device
     * @param isUnjudged tells the replica IDs whose pushes may have values that no rule has seen, because their upload has replaced them
     * @param keepTimes as for {@link Sending#uploadOfState}
     */
    public Optional<Lost> lost(
            Supplier<UnsentQueue.Log> log,
            Supplier<List<byte[]>> initial,
            Predicate<ReplicaId> isUnjudged,
            VersionVector server,
            VersionVector confirmed,
            VersionVector keepTimes,
            int partBytes,
            int wholeBytes) {
        Set<String> objects = objectsWithLostChanges(server, confirmed);
        if (objects.stream().allMatch(ObjectNames::isInternal)) {
            return Optional.of(new Lost(List.of(), List.of()));
        }
        UnsentQueue.Log whole = log.get();
        List<Message> all = messages.read(whole.messages(), whole.replacements());
        Optional<QueueLog.Parts> divided = messages.divide(all, confirmed);
        List<Message> asMade = divided.map(QueueLog.Parts::confirmed).orElse(List.of());
        return divided.map(parts -> queue.read(objects, withWithdrawals(parts), whole.settings()))
                .or(() -> new ConfirmedCopy(queue, objects, confirmed.meet(state.version()))
                        .read(messages.read(initial.get(), List.of()), all, whole.settings()))
                .map(copy -> {
                    try (copy) {
                        Sending sending = ReplicaHost.of(copy).sending();
                        List<byte[]> joined = sending.uploadJoined(
                                server, partBytes, wholeBytes, () -> messages.encodePlainly(asMade));
                        List<byte[]> parts = joined.isEmpty() || showsStepsOf(isUnjudged, joined)
                                ? sending.uploadOfState(server, keepTimes, partBytes, wholeBytes)
                                : joined;
                        return new Lost(
                                parts,
                                messages.encode(pushesIn(parts)
                                        .filter(push -> push.origin().equals(copy.id()))
                                        .toList()));
                    }
                });
    }

    private Set<String> objectsWithLostChanges(VersionVector server, VersionVector confirmed) {
        Map<ReplicaId, Long> complete = new HashMap<>();
        state.version().forEach(complete::put);
        complete.keySet().removeIf(origin -> server.get(origin) < confirmed.get(origin));
        return queue.changedSince(server.join(VersionVector.copyOf(complete)));
    }

    /**
     * Returns an upload of empty events for a server that has lost only notes of the library, which it takes from no client; otherwise no
     * parts. With these events it has all that it has signed, and so can tell that the copy of this device is not the only one.
     */
    public List<byte[]> inPlaceOfLostNotes(VersionVector server, VersionVector confirmed) {
        VersionVector had = confirmed.meet(state.version());
        if (server.covers(had)
                || !objectsWithLostChanges(server, confirmed).stream().allMatch(ObjectNames::isInternal)) {
            return List.of();
        }
        VersionVector floor = state.received().floor(); // the objects of the events up to it are not known
        return had.origins().stream()
                .filter(origin -> floor.get(origin) <= server.get(origin) && server.get(origin) < had.get(origin))
                .map(origin -> EmptyEvents.push(origin, server.get(origin) + 1, had.get(origin), state.codec()))
                .map(push -> Uploads.message(List.of(push), state.codec()))
                .toList();
    }

    /*
     * A server joins what it gets back only within a run: consecutive pushes of one origin in one part. If some replica IDs change an object in
     * several runs, it would store and report the values in between.
     */
    private boolean showsStepsOf(Predicate<ReplicaId> replicaIds, List<byte[]> upload) {
        Map<String, Integer> runOfObject = new HashMap<>();
        int run = 0;
        for (byte[] bytes : upload) {
            ReplicaId origin = null;
            for (Message.AnyPush push : PushJoin.pushesIn(messages.decode(bytes))) {
                run += push.origin().equals(origin) ? 0 : 1;
                origin = push.origin();
                for (Message.Part part : replicaIds.test(origin) ? QueueLog.partsOf(push) : List.<Message.Part>of()) {
                    Integer earlier = runOfObject.put(part.row().name(), run);
                    if (earlier != null && earlier != run) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /**
     * Turns work that was taken from a state into a state again. In a log, each of its pushes would count as a transaction, and could be refused
     * or held back without the others. Changes nothing.
     *
     * @return empty if the work has another form, or if the replica cannot take it
     */
    public Optional<Returning> returning(List<byte[]> work, ReplicaBuilder settings) {
        KeptState kept = KeptState.of(messages.read(work, List.of())).orElse(null);
        if (kept == null) {
            return Optional.empty();
        }
        List<Message> present = messages.read(stateOf(host.replica), List.of());
        try (Replica copy = queue.read(host.log().objectsIn(work), present, settings)) {
            checkCovers(copy, state.version());
            SharedLog log = ReplicaHost.of(copy).log();
            if (!work.stream().allMatch(message -> log.replayOne(message).outcome() == Reaction.Outcome.APPLIED)) {
                return Optional.empty();
            }
            ReplicaHost.of(copy).atomically(() -> {
                var history = copy.parts().state().history();
                history.recent().clear();
                history.atomic().clear();
                kept.links().forEach(history.atomic()::add);
                return true;
            });
            return Optional.of(new Returning(
                    copy.parts().uncheckedDeltasSince(state.version()), messages.encodePlainly(kept.withoutGaps())));
        }
    }

    /* A snapshot may have initial content that the device has given up since, and that no rule has accepted. */
    private static List<Message> withWithdrawals(QueueLog.Parts log) {
        Set<ReplicaId> withdrawals = new HashSet<>();
        log.confirmed().stream()
                .flatMap(message -> PushJoin.headerOf(message).origins().stream())
                .filter(InitialContent::isContent)
                .forEach(content -> withdrawals.add(InitialIds.withdrawalOf(content)));
        List<Message> all = new ArrayList<>(log.confirmed());
        log.unsent().stream()
                .filter(push -> withdrawals.contains(push.origin()))
                .forEach(all::add);
        return all;
    }

    private Stream<Message.AnyPush> pushesIn(List<byte[]> some) {
        return some.stream().flatMap(bytes -> PushJoin.pushesIn(messages.decode(bytes)).stream());
    }

    /** Joins some sets of objects with those that the transactions beyond a version link; empty if the replica may have dropped some of these links. */
    public Optional<List<List<String>>> linkedObjects(VersionVector seen, List<List<String>> known) {
        Collection<AtomicEvents.Event> events = state.history().atomic().all();
        List<List<String>> transactions = new ArrayList<>(known);
        events.stream()
                .filter(event -> !seen.covers(event.origin(), event.last()))
                .map(AtomicEvents.Event::names)
                .forEach(transactions::add);
        return events.size() < AtomicEvents.MAX_EVENTS
                ? Optional.of(new LinkedObjects(transactions).sets())
                : Optional.empty();
    }

    /** Returns the object of each part of an upload, by the last event of that part. */
    public NavigableMap<Dot, String> objectsIn(byte[] upload) {
        NavigableMap<Dot, String> objects = new TreeMap<>();
        pushesIn(List.of(upload))
                .forEach(push -> QueueLog.partsOf(push)
                        .forEach(part -> objects.put(
                                new Dot(push.origin(), part.last()), part.row().name())));
        return objects;
    }

    /** Returns the last event of each replica ID on an object, as far as it is beyond a version. */
    public List<Dot> lastEventsOn(String object, VersionVector seen) {
        List<Dot> events = new ArrayList<>();
        state.objects()
                .named(object)
                .forEach(entry -> entry.clock().vector().forEach((origin, last) -> events.add(new Dot(origin, last))));
        events.removeIf(seen::covers);
        return events;
    }

    /** Passes on the events and the objects of each transaction beyond a version that a log still has as it was made. */
    public void forEachTransaction(
            List<byte[]> log, VersionVector seen, BiConsumer<CausalContext, List<String>> action) {
        pushesIn(log)
                .filter(push -> !seen.covers(push.origin(), push.last()))
                .forEach(push -> action.accept(
                        CausalContext.ofInterval(push.origin(), push.first(), push.last()),
                        push.parts().stream().map(part -> part.row().name()).toList()));
    }

    /** Divides changes by the keys of their objects, and leaves out objects without a key. The results are only for reading. */
    public <K> Map<K, OwnChanges> divide(OwnChanges all, Map<String, K> keys) {
        Map<K, List<byte[]>> surroundings = divide(all.surroundings(), keys);
        Map<K, OwnChanges> pieces = new HashMap<>();
        divide(all.messages(), keys)
                .forEach((key, own) -> pieces.put(
                        key,
                        new OwnChanges(
                                all.from(),
                                all.to(),
                                host.log().objectsIn(own),
                                own,
                                surroundings.getOrDefault(key, List.of()))));
        return pieces;
    }

    private <K> Map<K, List<byte[]>> divide(List<byte[]> some, Map<String, K> keys) {
        Map<K, List<byte[]>> divided = new HashMap<>();
        pushesIn(some).forEach(push -> {
            Map<K, List<Message.Part>> byKey = new HashMap<>();
            for (Message.Part part : push.parts()) {
                K key = keys.get(part.row().name());
                if (key != null) { // the part must not wait for the pushes that are left out
                    byKey.computeIfAbsent(key, any -> new ArrayList<>())
                            .add(new Message.Part(0, part.last(), part.row()));
                }
            }
            byKey.forEach((key, parts) -> divided.computeIfAbsent(key, any -> new ArrayList<>())
                    .add(Uploads.message(List.of(PushJoin.push(push.origin(), push.first(), parts)), state.codec())));
        });
        return divided;
    }

    /**
     * Returns a log in which some objects are as a server has them. It has all events of the replica, and those of these objects are empty. Nothing
     * is changed until the replica {@linkplain UnsentQueue#follow follows} the replacements of that log.
     *
     * @param atServer the whole state of the server, followed by the initial content that the objects keep
     */
    public UnsentQueue.Log without(
            Set<String> objects, UnsentQueue.Log log, List<byte[]> atServer, VersionVector server) {
        Set<String> rewound = new HashSet<>(objects);
        rewound.add(EmptyEvents.OBJECT);
        List<Message> wanted = new ArrayList<>(messages.read(atServer, List.of()));
        Map<ReplicaId, Long> last = new HashMap<>();
        rewound.forEach(name ->
                ownEventsOn(name, server).forEach(event -> last.merge(event.replica(), event.counter(), Math::max)));
        last.forEach((origin, event) ->
                wanted.add(new Message.Push(origin, server.get(origin) + 1, event, 0, EmptyEvents.row(state.codec()))));
        List<byte[]> snapshot;
        try (Replica source = queue.read(objects, wanted, log.settings());
                Replica copy = log.settings().open()) {
            checkCovers(source, server);
            stateOf(host.replica).forEach(ReplicaHost.of(copy).log()::replayOne);
            ReplicaHost.of(copy).atomically(() -> {
                copy.parts().rewind(rewound, source.parts().state().objects());
                return true;
            });
            snapshot = stateOf(copy);
        }
        try (Replica check = log.settings().open()) {
            snapshot.forEach(ReplicaHost.of(check).log()::replayOne);
            checkCovers(check, state.version());
        }
        return new UnsentQueue.Log(snapshot, replacements(objects, log, server), log.settings());
    }

    private Stream<Dot> ownEventsOn(String object, VersionVector server) {
        return lastEventsOn(object, server).stream().filter(event -> !InitialIds.isInitial(event.replica()));
    }

    /*
     * A reader of the log rebuilds the objects that any form of a replaced push names, so each object gets a push that is replaced at once.
     * The known pushes are emptied too, since those that wait for their commit will follow the snapshot.
     */
    private List<byte[]> replacements(Set<String> objects, UnsentQueue.Log log, VersionVector server) {
        byte[] nothing = EmptyEvents.row(state.codec()).content();
        List<Message.AnyPush> naming = new ArrayList<>();
        objects.forEach(name -> ownEventsOn(name, server)
                .forEach(event -> naming.add(new Message.Push(
                        event.replica(),
                        event.counter(),
                        event.counter(),
                        0,
                        Message.Row.ofDelta(name, EnableWinsFlag.type(), nothing)))));
        Stream<Message.AnyPush> known = pushesIn(
                        messages.replacing(log.replacements()).apply(log.messages()))
                .filter(push -> !server.covers(push.origin(), push.last()) && !InitialIds.isInitial(push.origin()))
                .filter(push -> push.parts().stream()
                        .anyMatch(part -> objects.contains(part.row().name())));
        Stream<Message.AnyPush> emptied =
                Stream.concat(naming.stream(), known).map(push -> EmptyEvents.keeping(push, List.of(), state.codec()));
        return messages.encode(Stream.concat(naming.stream(), emptied).toList());
    }

    private static List<byte[]> stateOf(Replica replica) {
        List<byte[]> all = new ArrayList<>();
        replica.parts().uncheckedMessagesSince(VersionVector.empty()).forEachRemaining(all::add);
        return all;
    }

    private static void checkCovers(Replica copy, VersionVector version) {
        if (!copy.version().covers(version)) {
            throw new IllegalStateException("a copy of '" + copy.name() + "' lacks some of its changes");
        }
    }
}
