// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.initial.Claims;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.replica.host.InitialContent;
import org.crdt4j.spaces.replica.host.OwnChanges;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.replica.host.UnsentQueue;
import org.crdt4j.spaces.replica.host.UnsentState;
import org.crdt4j.spaces.replica.queue.Entry;
import org.crdt4j.spaces.replica.queue.Reissued;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason;

/**
 * Sets aside the unsent changes of the objects that a rule has refused in a state, and keeps those of all other objects. If the log has them as
 * entries, that is an ordinary {@link ReissueStep}. Otherwise a snapshot replaces the log, in which these objects are as the server has sent them
 * with its refusal. Used once, by the queue of the track, under the lock of the replica.
 */
final class RefusedState {

    private final Backlog backlog;
    private final Track track;
    private final Client client;
    private final DeviceSpace loaded;
    private final UnsentQueue queue;
    private final UnsentState state;
    private final RefusedPart refusal;

    /* the reason for each refused object, in the order of their events */
    private final Map<String, SyncReason> reasons = new LinkedHashMap<>();

    RefusedState(Backlog backlog, RefusedPart refusal) {
        this.backlog = backlog;
        this.refusal = refusal;
        track = backlog.track;
        client = track.client;
        loaded = DeviceSpace.of(backlog.loaded);
        queue = ReplicaHost.of(loaded.replica()).unsent();
        state = queue.asState();
        NavigableMap<Dot, String> objects = state.objectsIn(refusal.upload().part());
        Map<Dot, SyncReason> byEvent = new TreeMap<>();
        for (Frame.RefusedEvents each : refusal.named()) {
            each.events()
                    .forEachInterval((origin, first, last) -> objects.subMap(
                                    new Dot(origin, first), true, new Dot(origin, last), true)
                            .keySet()
                            .forEach(event -> byEvent.put(event, RefusedPart.reasonOf(each))));
        }
        byEvent.forEach((event, reason) -> reasons.put(Objects.requireNonNull(objects.get(event)), reason));
    }

    /** Takes the refusal. Returns false if the refused changes cannot be separated from the others. */
    boolean take() {
        /* A part may lack some objects of a set, and the user may have linked further ones since the upload was made. */
        Optional<List<List<String>>> linked = state.linkedObjects(
                refusal.server(),
                Objects.requireNonNull(refusal.upload().plan().linked()).objects());
        for (List<String> names : linked.orElse(List.of())) {
            reasonOf(names).ifPresent(reason -> names.forEach(name -> reasons.putIfAbsent(name, reason)));
        }
        List<Entry> initial = new ArrayList<>();
        if (linked.isEmpty() || !findInitialContent(initial) || !(setEntriesAside() || replaceLog(initial))) {
            return false;
        }
        /* The rule may accept that content without the changes of the user, so it is tried by itself. */
        initial.forEach(content -> track.heldBack.tryAlone(
                track, content, reasonOf(content.objects()).orElseThrow()));
        return true;
    }

    private Optional<SyncReason> reasonOf(Collection<String> objects) {
        return objects.stream().map(reasons::get).filter(Objects::nonNull).findFirst();
    }

    /* Returns false if an object has events that the device must not empty, because other replicas may have them. */
    private boolean findInitialContent(List<Entry> found) {
        VersionVector server = refusal.server();
        VersionVector seen =
                server.join(ReplicaHost.of(loaded.replica()).initial().withdrawnUnsent(server));
        for (String name : reasons.keySet()) {
            for (Dot event : state.lastEventsOn(name, seen)) {
                ReplicaId origin = event.replica();
                if (InitialContent.isContent(origin)) {
                    found.add(new Entry(
                            CausalContext.ofInterval(origin, 1, event.counter()), Set.of(name), 0, false, Set.of()));
                } else if (!isOwn(event) || server.get(origin) < backlog.confirmed.get(origin)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean isOwn(Dot event) {
        return client.device.key().owns(track.space, event.replica());
    }

    private boolean setEntriesAside() {
        if (refusal.upload().doneBytes() > 0 || backlog.waiting.isEmpty()) {
            return false;
        }
        ReissueStep step = new ReissueStep(backlog);
        backlog.all().stream()
                .filter(backlog::isOwn)
                .forEach(entry -> reasonOf(entry.objects()).ifPresent(reason -> step.verdicts.setAside(entry, reason)));
        return step.take();
    }

    private boolean replaceLog(List<Entry> initial) {
        Store store = client.spaces.deviceStore();
        VersionVector server = refusal.server();
        List<byte[]> content = new Claims(store, track.space)
                .messagesOf(initial.stream().map(Entry::origin).toList());
        if (content.size() < initial.size()
                || !Collections.disjoint(Backlog.objectsOf(backlog.held), reasons.keySet())) {
            return false;
        }
        byte[] lastStep = client.setAsideStore.lastStep(track.space);
        List<SyncReason> edited = reasons.entrySet().stream()
                .filter(each ->
                        state.lastEventsOn(each.getKey(), server).stream().anyMatch(this::isOwn))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
        /* A restore may have lost confirmed events, but none of the refused objects, so the notes about these still hold. */
        List<byte[]> notes = UnsentNotes.read(store, track.space, server.join(backlog.confirmed));
        OwnChanges.Sources sources = loaded.readLog().sources(notes);
        Map<SyncReason, OwnChanges> work = state.divide(OwnChanges.since(loaded.replica(), server, sources), reasons);
        if (!work.keySet().containsAll(edited) || (edited.isEmpty() && initial.isEmpty())) {
            return false;
        }
        DeviceLog log = loaded.readLog(); // taking the changes may have made events
        MutableCausalContext known = new MutableCausalContext(CausalContext.of(server));
        Map<SyncReason, MutableCausalContext> events = refusedEvents(log, known);
        List<SetAsideStore.Piece> pieces = edited.stream()
                .map(reason -> SetAsideStore.Piece.aside(
                        Objects.requireNonNull(events.get(reason)).snapshot(),
                        reason,
                        Objects.requireNonNull(work.get(reason))))
                .toList();
        UnsentQueue.Log next = state.without(reasons.keySet(), log.log(), concat(refusal.answer(), content), server);
        /* The snapshot has the events that are not stored yet, so the notes need them too. */
        UnsentNotes.write(client, track.space, loaded.generation().number(), reader -> log.changes());
        LastStep step = new LastStep(
                LastStep.of(lastStep).number() + 1, client.device.time().instant(), CausalContext.empty());
        /*
         * The state of the server comes first, so that it can be brought back after a restore without the unsent changes. The initial content
         * follows the state as a push, so that it can be sent alone.
         */
        List<byte[]> snapshot = concat(concat(refusal.answer(), next.messages()), concat(content, droppedContent()));
        if (!client.setAsideStore.record(track, lastStep, step, pieces, List.of(), List.of(), null)
                || !store.snapshot(track.space, loaded.head(), Entries.pack(snapshot))) {
            throw new ReissueStep.Postponed();
        }
        long unused = loaded.unconfirmed().receive(LogRead.REPLACEMENTS, stored -> {
            queue.follow(next, next.replacements());
            stored.addAll(next.replacements());
        });
        report(pieces, CausalContext.of(backlog.version).minus(known.snapshot()));
        UnsentNotes.drop(store, loaded, reasons.keySet());
        return true;
    }

    /* No server may ever get the initial content that the device has given up. Without its pushes, the log would never be a queue again. */
    private List<byte[]> droppedContent() {
        InitialContent initial = ReplicaHost.of(loaded.replica()).initial();
        List<byte[]> content = OwnDefaults.writtenIn(
                client, track.space, initial.withdrawnUnsent(refusal.server()).origins());
        return concat(content, content.stream().map(initial::withdrawalOf).toList());
    }

    /* Returns the events that are known to be refused, and collects all events of which the objects are known. */
    private Map<SyncReason, MutableCausalContext> refusedEvents(DeviceLog log, MutableCausalContext known) {
        Map<SyncReason, MutableCausalContext> events = new HashMap<>();
        Function<SyncReason, MutableCausalContext> eventsOf =
                reason -> events.computeIfAbsent(reason, any -> new MutableCausalContext());
        reasons.forEach((name, reason) -> state.lastEventsOn(name, refusal.server()).stream()
                .filter(this::isOwn)
                .forEach(event -> eventsOf.apply(reason).add(event.replica(), event.counter())));
        state.forEachTransaction(log.changes(), refusal.server(), (numbers, objects) -> {
            known.addAll(numbers);
            if (!InitialContent.isInitial(numbers.origin(0))) {
                reasonOf(objects).ifPresent(reason -> eventsOf.apply(reason).addAll(numbers));
            }
        });
        return events;
    }

    /* A change that the log has only as part of a state may belong to any object, so its future cannot succeed. */
    private void report(List<SetAsideStore.Piece> pieces, CausalContext unknown) {
        track.receipts.setAside(pieces.stream()
                .map(piece -> new Reissued.Piece<>(piece.reason(), piece.entries(), CausalContext.empty(), List.of()))
                .toList());
        if (!pieces.isEmpty()) {
            track.receipts.fail(unknown, pieces.get(0).reason(), true);
        }
        track.receipts.moved(List.of());
    }

    private static List<byte[]> concat(List<byte[]> first, List<byte[]> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
