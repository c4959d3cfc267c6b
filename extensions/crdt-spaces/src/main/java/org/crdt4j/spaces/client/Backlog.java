// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.replica.host.UnsentState;
import org.crdt4j.spaces.replica.queue.Entry;
import org.crdt4j.spaces.replica.queue.Verdicts;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * The queue of one space at one moment: the entries that are waiting, and what uploads leave out. The queue of the track creates and uses it
 * under the lock of the replica.
 */
final class Backlog {

    final Track track;
    final LoadedSpace loaded;
    final VersionVector version;

    /** The events that a server has stored. */
    final VersionVector confirmed;

    /** The work whose entries are held back under a replica ID of their own, or are discarded and still in the space. */
    final List<Work> held;

    /** The other entries, in their order; none if they are known only as a state. */
    final List<Entry> waiting;

    /* Initial content that the device has given up for that of the server. No other replica needs to hear of it. */
    private final VersionVector dropped;

    private @Nullable List<Entry> heldEntries;
    private @Nullable List<byte[]> stored;
    private @Nullable EntryIndex waitingByEvent;

    Backlog(Track track, LoadedSpace loaded, VersionVector server) {
        this.track = track;
        this.loaded = loaded;
        version = loaded.replica().version();
        confirmed = track.cursor.signed().version().join(server);
        dropped = ReplicaHost.of(loaded.replica()).initial().withdrawnUnsent(confirmed);
        held = new ArrayList<>(track.client.setAsideStore.inSpace(track.space));
        held.removeIf(work -> !work.isIn(version) || confirmed.covers(work.lastEvent()));
        held.removeAll(held.stream()
                .filter(work -> work.isDiscarded() && isEmptied(work))
                .toList());
        waiting = entriesBeyond(confirmed.join(leftOut()).join(dropped));
    }

    private boolean isEmptied(Work work) {
        return !entriesOf(work).isEmpty() && entriesOf(work).stream().allMatch(Entry::isEmpty);
    }

    /** Returns the last events of the work and of the initial content that are held back. */
    VersionVector leftOut() {
        return held.stream().map(Work::lastEvent).reduce(track.heldBack.refusedContent(), VersionVector::join);
    }

    /** Returns the initial content that was given up, unless an entry refers to it. One that release 0.4.0 has made may do so. */
    VersionVector droppedContent() {
        boolean isNamed = !dropped.isEmpty()
                && Stream.concat(waiting.stream(), heldEntries().stream())
                        .anyMatch(entry -> !Collections.disjoint(entry.buildsOn(), dropped.origins()));
        return isNamed ? VersionVector.empty() : dropped;
    }

    private List<Entry> entriesBeyond(VersionVector seen) {
        Set<String> watched = objectsOf(held);
        return ReplicaHost.of(loaded.replica())
                .unsent()
                .entries(
                        seen,
                        UploadParts.largest(track.client),
                        name -> !dropped.isEmpty() || watched.contains(name),
                        this::stored);
    }

    /** Returns the messages of the log, which are read once. */
    List<byte[]> stored() {
        if (stored == null) {
            LoadedSpace latest = track.client.spaces.peek(track.space);
            stored = latest == null
                    ? List.of()
                    : DeviceSpace.of(latest).readLog().changes();
        }
        return stored;
    }

    /** Returns the entries of all held-back work, in their order; none if some are known only as a state. */
    List<Entry> heldEntries() {
        heldEntries = heldEntries == null ? entriesBeyond(without(replicaIdsOf(held))) : heldEntries;
        return heldEntries;
    }

    /** Returns the entries of some held-back work. */
    List<Entry> entriesOf(Work work) {
        return heldEntries().stream()
                .filter(entry -> entry.origin().equals(work.replicaId()))
                .toList();
    }

    /** Returns all entries that have not been stored, also those of initial content unless the log has that only in a state. */
    List<Entry> all() {
        List<Entry> all = entriesBeyond(confirmed.join(droppedContent()));
        return all.isEmpty()
                ? Stream.concat(waiting.stream(), heldEntries().stream()).toList()
                : all;
    }

    /** Gives the present time to the entries that are dated in the future, and returns whether there are any. */
    boolean bringToThePresent() {
        return !all().isEmpty()
                && DeviceSpace.of(loaded)
                        .readLog()
                        .bringToThePresent(
                                confirmed, origin -> track.client.device.key().owns(track.space, origin));
    }

    /** Returns the present version of the space, without the unconfirmed events of some replica IDs. */
    VersionVector without(Set<ReplicaId> replicaIds) {
        Map<ReplicaId, Long> last = new HashMap<>();
        loaded.replica().version().forEach(last::put);
        replicaIds.forEach(replicaId -> last.put(replicaId, confirmed.get(replicaId)));
        last.values().removeIf(event -> event == 0);
        return VersionVector.copyOf(last);
    }

    /** Returns whether the waiting entries are known, and none of them changes anything. */
    boolean hasNoContent() {
        return waiting.isEmpty()
                ? confirmed.join(leftOut()).join(dropped).covers(version)
                : waiting.stream().allMatch(Entry::isEmpty);
    }

    /** Returns whether some work is discarded or unblocked, or whether a waiting entry cannot go up before what is held back. */
    boolean isOutOfOrder() {
        Set<String> onRefusedContent = track.heldBack.objectsOfRefusedContent().keySet();
        return held.stream().anyMatch(work -> work.isDiscarded() || track.heldBack.isUnblocked(work))
                || waiting.stream()
                        .anyMatch(entry -> held.stream().anyMatch(work -> buildsOn(entry, work))
                                || !Collections.disjoint(entry.objects(), onRefusedContent));
    }

    private static boolean buildsOn(Entry entry, Work work) {
        return entry.buildsOn().contains(work.replicaId())
                && !Collections.disjoint(entry.objects(), work.objects())
                && !work.base().covers(lastEventsOf(entry.events()));
    }

    /** Returns the verdicts that earlier steps and refusals have left. */
    Verdicts<SyncReason> verdicts() {
        Verdicts<SyncReason> verdicts = new Verdicts<>();
        for (Work work : held) {
            if (work.isDiscarded()) {
                verdicts.discard(work.replicaId(), work.reason());
            } else {
                verdicts.keepHolding(work.replicaId(), work.reason());
            }
        }
        held.stream().filter(track.heldBack::isUnblocked).forEach(work -> verdicts.release(work.replicaId()));
        /* Only the server knows which values have a class that it lacks. */
        Set<ReplicaId> ofClasses = replicaIdsOf(held.stream()
                .filter(work -> work.reason().kind() == SyncReason.Kind.CONFLICTING_CLASSES)
                .toList());
        for (Entry entry : held.isEmpty() ? List.<Entry>of() : heldEntries()) {
            if (entry.isTooLarge()) {
                verdicts.mayBeObstacles(entry.events());
            } else if (ofClasses.contains(entry.origin())) {
                verdicts.suspect(entry.events());
            }
        }
        waiting(Entry::isTooLarge).forEach(entry -> verdicts.mayBeObstacles(entry.events()));
        track.heldBack.objectsOfRefusedContent().forEach(verdicts::holdBack);
        return verdicts;
    }

    /** Returns whether some events belong to a waiting entry that still has its content. */
    boolean hasContentOf(CausalContext events) {
        if (isConfirmed(events)) {
            return false;
        }
        waitingByEvent = waitingByEvent == null ? new EntryIndex(waiting) : waitingByEvent;
        return waitingByEvent.endingIn(events).stream().anyMatch(entry -> events.covers(entry.events()));
    }

    /* Each upload asks this about all work of its space, so it allocates nothing. */
    private boolean isConfirmed(CausalContext events) {
        for (int index = 0; index < events.originCount(); index++) {
            ReplicaId origin = events.origin(index);
            if (!confirmed.covers(origin, events.max(origin))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the space still has the changes of some work, because the step that has stored the work did not end. */
    boolean hasContentOf(Work work) {
        if (!waiting.isEmpty() || work.place() != Work.Place.ASIDE || hasNoContent()) {
            return hasContentOf(work.entries());
        }
        UnsentState state = ReplicaHost.of(loaded.replica()).unsent().asState();
        return work.objects().stream()
                .flatMap(name -> state.lastEventsOn(name, confirmed).stream())
                .anyMatch(work.entries()::covers);
    }

    static VersionVector lastEventsOf(CausalContext events) {
        Map<ReplicaId, Long> last = new HashMap<>();
        events.origins().forEach(origin -> last.put(origin, events.max(origin)));
        return VersionVector.copyOf(last);
    }

    /** Returns whether this device has made an entry. Other replicas may have initial content, and events that a server has lost. */
    boolean isOwn(Entry entry) {
        return track.client.device.key().owns(track.space, entry.origin());
    }

    List<Entry> waiting(Predicate<Entry> which) {
        return waiting.stream().filter(which).toList();
    }

    static CausalContext eventsOf(List<Entry> entries) {
        MutableCausalContext events = new MutableCausalContext();
        entries.forEach(entry -> events.addAll(entry.events()));
        return events.snapshot();
    }

    static Set<ReplicaId> replicaIdsOf(List<Work> pieces) {
        Set<ReplicaId> replicaIds = new HashSet<>();
        pieces.forEach(work -> replicaIds.add(work.replicaId()));
        return replicaIds;
    }

    static Set<String> objectsOf(List<Work> pieces) {
        Set<String> objects = new HashSet<>();
        pieces.forEach(work -> objects.addAll(work.objects()));
        return objects;
    }
}
