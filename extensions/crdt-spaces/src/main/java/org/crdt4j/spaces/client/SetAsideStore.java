// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.protocol.Input;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.replica.host.OwnChanges;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * The work that was set aside on a device. It is kept in marks of the reserved space, so the deletion of its own space does not reach it. The
 * queue of a space changes the work of that space, and any thread may read. The monitor keeps an older reading of the store from replacing a
 * newer one. It may be taken under the lock of a replica, and no replica is locked under it.
 */
final class SetAsideStore {

    private static final String PREFIX = Secrets.SET_ASIDE;
    private static final String CHANGES = "changes of ";
    private static final String SURROUNDINGS = "surroundings of ";
    private static final String QUEUE = "queue before ";
    private static final String REVOCATION = "revocation of ";
    private static final int PAGE = 500;

    private final Client client;

    /* the descriptions as they were last read or written; another program may have changed the store since */
    private volatile Map<String, List<Work>> bySpace = Map.of();

    SetAsideStore(Client client) {
        this.client = client;
    }

    /** Reads the descriptions, and shows them in the reports. */
    synchronized void load() {
        show(stored());
    }

    private void show(List<Work> all) {
        Set<String> changed = new HashSet<>(bySpace.keySet());
        bySpace = all.stream().collect(Collectors.groupingBy(Work::space));
        changed.addAll(bySpace.keySet());
        announce();
        for (String space : changed) {
            Track track = client.tracks.byName.get(space);
            if (track != null && track.queue.isCurrent()) {
                showIn(track);
            } else if (track != null) {
                track.post(() -> showIn(track));
            }
        }
    }

    private void showIn(Track track) {
        if (awaitsAccess(track.space) && track.server != null && track.refusalOfWork == null) {
            client.rounds.outdated(track); // work returns to its space with an answer
        } else {
            client.rounds.publish(track);
        }
    }

    synchronized void read() {
        bySpace = stored().stream().collect(Collectors.groupingBy(Work::space));
    }

    /** Synchronises the spaces whose work awaits access, and reports the number of all pieces. */
    void announce() {
        client.overview.setAside(bySpace.keySet().stream()
                .mapToInt(space -> ListedWork.count(of(space)))
                .sum());
        for (String space : bySpace.keySet()) {
            if (awaitsAccess(space)) {
                client.use(space);
            }
        }
    }

    private List<Work> stored() {
        Store store = client.spaces.deviceStore();
        List<Work> all = new ArrayList<>();
        List<Store.Mark> page = store.marks(Secrets.SPACE, PREFIX, "", PAGE);
        page.forEach(mark -> all.add(Work.of(mark)));
        while (page.size() == PAGE) {
            page = store.marks(Secrets.SPACE, PREFIX, page.get(PAGE - 1).name(), PAGE);
            page.forEach(mark -> all.add(Work.of(mark)));
        }
        all.sort(Comparator.comparingLong(Work::number).thenComparing(Work::time));
        return all;
    }

    /** Returns the descriptions of the work of a space, oldest first. */
    List<Work> of(String space) {
        List<Work> all = bySpace.getOrDefault(space, List.of());
        return all.isEmpty() ? all : all.stream().filter(Work::isListed).toList();
    }

    /** Returns the work whose changes are still in their space: what is held back, and what was discarded after that. */
    List<Work> inSpace(String space) {
        return inSpace(space, bySpace.getOrDefault(space, List.of()));
    }

    private static List<Work> inSpace(String space, List<Work> all) {
        return all.stream()
                .filter(work -> work.space().equals(space) && (work.isHeldBack() || work.isDiscarded()))
                .toList();
    }

    /** Returns the work of a space that is listed, discarded or an original. */
    List<Work> withHidden(String space) {
        return bySpace.getOrDefault(space, List.of());
    }

    /** Reads what another program has done to the work of a space. Returns whether it has done anything. */
    synchronized boolean followOthers(Track track) {
        List<Work> all = stored();
        Set<Work> now =
                all.stream().filter(work -> work.space().equals(track.space)).collect(Collectors.toSet());
        Set<Work> known = new HashSet<>(withHidden(track.space));
        if (!now.equals(known)) {
            show(all);
        }
        return !now.equals(known);
    }

    /** Gives the futures of a space the outcomes of steps that another program has taken. The server confirms emptied events like any others. */
    void followSteps(Track track) {
        if (track.receipts.isEmpty() || client.spaces.deviceStore().isExclusive()) {
            return;
        }
        long number = LastStep.of(lastStep(track.space)).number();
        if (number != track.knownStep) {
            track.knownStep = number;
            load();
            for (Work work : withHidden(track.space)) {
                track.receipts.fail(work.entries(), work.reason(), work.isHeldBack() || work.isOriginal());
            }
        }
    }

    boolean awaitsAccess(String space) {
        return of(space).stream().anyMatch(Work::awaitsAccess);
    }

    /** Reads the work that awaits access, if the space has come to a generation by a revocation whose work is not shown yet. */
    List<Work> justRevoked(String space, int generationOnDevice) {
        if (generationOnDevice == 0
                || awaitsAccess(space)
                || revokedAt(space, generationOnDevice - 1).isEmpty()) {
            return List.of();
        }
        return stored().stream()
                .filter(work -> work.space().equals(space) && work.awaitsAccess())
                .toList();
    }

    /** Returns the work of a space that is {@linkplain Work#isHeldBack held back}, oldest first. */
    List<Work> heldBack(String space) {
        return of(space).stream().filter(Work::isHeldBack).toList();
    }

    /** Returns all work that the store has now, oldest first. */
    List<SetAsideWork> list() {
        Store unused = client.spaces.store(); // throws once the spaces are closed
        return ListedWork.of(client, stored().stream().filter(Work::isListed).toList());
    }

    /** Stores changes of a space that the server does not have. A repeated call with the same key replaces the work. */
    void keep(String space, String key, SyncReason reason, int generation, OwnChanges changes) {
        Edit edit = new Edit();
        edit.add(space, key, generation, Piece.aside(CausalContext.empty(), reason, changes));
        write(edit);
    }

    /** Work that is to be stored, with the events that it had in the queue, and whether it can be a part of a longer {@link ListedWork}. */
    record Piece(
            CausalContext entries,
            SyncReason reason,
            OwnChanges changes,
            Work.Place place,
            Work.@Nullable Links links,
            boolean canJoin) {

        Piece(
                CausalContext entries,
                SyncReason reason,
                OwnChanges changes,
                Work.Place place,
                Work.@Nullable Links links) {
            this(entries, reason, changes, place, links, false);
        }

        static Piece aside(CausalContext entries, SyncReason reason, OwnChanges changes) {
            return new Piece(entries, reason, changes, Work.Place.ASIDE, null);
        }
    }

    /** Returns the mark of the {@link LastStep} in a space. */
    byte @Nullable [] lastStep(String space) {
        return client.spaces.deviceStore().mark(Secrets.SPACE, LastStep.markOf(space));
    }

    /**
     * Stores the work of a step in one commit, in place of some earlier work.
     *
     * @param before the mark of the last step when this one began
     * @param changed new descriptions of earlier work
     * @param earlier is stored beside one of the originals, in place of what they had
     * @return false, with nothing changed, if another program has taken a step since
     */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    boolean record(
            Track track,
            byte @Nullable [] before,
            LastStep step,
            List<Piece> pieces,
            List<Work> changed,
            List<Work> replaced,
            @Nullable EarlierQueue earlier) {
        Edit edit = new Edit();
        changed.forEach(edit::describe);
        replaced.forEach(edit::remove);
        for (Piece piece : pieces) {
            String key =
                    "refused " + piece.entries.origin(0) + " " + piece.entries.intervals(0)[0];
            edit.add(track.space, key, track.cursor.signed().generation(), piece);
        }
        List<Work> originals = Stream.concat(withHidden(track.space).stream(), edit.written.stream())
                .filter(work -> work.isOriginal() && !replaced.contains(work))
                .toList();
        originals.forEach(work -> edit.marks.put(QUEUE + work.mark(), null));
        if (earlier != null && !originals.isEmpty()) {
            edit.marks.put(QUEUE + originals.get(0).mark(), earlier.toBytes());
        }
        String mark = LastStep.markOf(track.space);
        edit.marks.put(mark, step.toBytes());
        Store store = client.spaces.deviceStore();
        boolean isWritten = store.mark(Secrets.SPACE, Secrets.generation(store), mark, before, edit.marks);
        if (isWritten) {
            track.knownStep = track.knownStep == step.number() - 1 ? step.number() : track.knownStep;
            show(edit);
            if (edit.written.stream().anyMatch(Work::continuesSeries)) { // the number of pieces does not show that
                track.report.repeat();
                client.overview.report.repeat();
            }
        }
        return isWritten;
    }

    /** Returns the way back that is stored beside one of some originals. */
    Optional<EarlierQueue> earlierQueue(List<Work> originals) {
        return originals.stream()
                .map(work -> client.spaces.deviceStore().mark(Secrets.SPACE, QUEUE + work.mark()))
                .filter(Objects::nonNull)
                .findFirst()
                .map(EarlierQueue::of);
    }

    /** Returns the time for new work, as exactly as it is stored. */
    Instant now() {
        return client.device.time().instant().truncatedTo(ChronoUnit.MILLIS);
    }

    /** Stores another description of some work. */
    void describe(Work work) {
        Edit edit = new Edit();
        edit.describe(work);
        write(edit);
    }

    /**
     * Deletes a space from the store, and sets its unsent changes aside in the same commit. The caller has to {@linkplain #show(Edit) show} the
     * result.
     *
     * @param head of the log from which the changes were taken
     * @param version of the space at that moment
     * @return null, with nothing changed, if the log has another head by now
     */
    @Nullable
    Edit replaceSpace(Track track, Store.Head head, VersionVector version, SyncReason reason, OwnChanges changes) {
        Edit edit = new Edit();
        List<Work> all = stored();
        /* The changes include what was held back. What was discarded must stay known as such if they can return. */
        inSpace(track.space, all).stream()
                .filter(work -> work.isIn(version))
                .filter(work -> work.isHeldBack() || reason.kind() != SyncReason.Kind.NO_ACCESS)
                .forEach(edit::remove);
        all.stream()
                .filter(work -> work.space().equals(track.space) && work.isOriginal())
                .filter(work -> reason.kind() != SyncReason.Kind.NO_ACCESS)
                .forEach(edit::remove);
        if (reason.kind() == SyncReason.Kind.RESET) { // the application gives up all that the server has not taken
            all.stream()
                    .filter(work -> work.space().equals(track.space) && (work.awaitsAccess() || work.isHeldBack()))
                    .filter(work -> !work.isIn(version))
                    .forEach(work -> edit.describe(work.withReason(reason)));
        }
        /* The program may have ended after work had returned to the space, and before it was discarded. The changes then include it. */
        of(track.space).stream()
                .filter(work -> work.awaitsAccess() && work.isIn(version))
                .forEach(edit::remove);
        edit.add(
                track.space,
                "generation " + head.generation(),
                track.cursor.signed().generation(),
                Piece.aside(CausalContext.empty(), reason, changes));
        if (reason.kind() == SyncReason.Kind.NO_ACCESS) { // for other programs, which may have unstored changes
            Output generations = new Output()
                    .count(head.generation())
                    .count(track.cursor.signed().generation() + 1L);
            edit.marks.put(revocationMark(track.space), generations.toBytes());
        }
        return client.spaces.deviceStore().delete(track.space, head, Secrets.SPACE, edit.marks) ? edit : null;
    }

    /** Returns the generation that a space had at the server, if some generation of it has left the device because it was revoked. */
    OptionalInt revokedAt(String space, int generationOnDevice) {
        byte[] mark = client.spaces.deviceStore().mark(Secrets.SPACE, revocationMark(space));
        Input in = mark == null ? null : new Input(mark);
        return in != null && in.count() == generationOnDevice
                ? OptionalInt.of(in.count(Integer.MAX_VALUE) - 1)
                : OptionalInt.empty();
    }

    private static String revocationMark(String space) {
        return REVOCATION + UUID.nameUUIDFromBytes(space.getBytes(StandardCharsets.UTF_8));
    }

    /** What one commit changes. */
    final class Edit {
        private final Map<String, byte @Nullable []> marks = new HashMap<>();
        private final List<Work> written = new ArrayList<>();
        private final Map<String, String> marksById = new HashMap<>();
        private long lastNumber;

        private String markOf(String id, LongFunction<String> byNumber) {
            if (marksById.isEmpty()) {
                bySpace.values().stream().flatMap(List::stream).forEach(work -> {
                    marksById.put(work.id(), work.mark());
                    lastNumber = Math.max(lastNumber, work.number());
                });
            }
            return marksById.computeIfAbsent(id, any -> byNumber.apply(++lastNumber));
        }

        /* The pieces of one step have different reasons, so only the first one can continue earlier work. */
        private long seriesOf(String space, int generation, SyncReason reason, long number) {
            return written.stream().anyMatch(work -> work.place() == Work.Place.ASIDE)
                    ? number
                    : ListedWork.seriesAfter(of(space), generation, reason).orElse(number);
        }

        private void add(String space, String key, int generation, Piece piece) {
            OwnChanges changes = piece.changes;
            if (changes.objects().isEmpty()) {
                return;
            }
            String id = UUID.nameUUIDFromBytes((key + " " + space).getBytes(StandardCharsets.UTF_8))
                    .toString();
            String mark = markOf(
                    id,
                    number -> piece.canJoin
                            ? Work.markOf(number, id, seriesOf(space, generation, piece.reason, number))
                            : Work.markOf(number, id));
            describe(new Work(
                    mark,
                    space,
                    piece.reason,
                    now(),
                    generation,
                    changes.from(),
                    changes.to(),
                    changes.objects(),
                    piece.place,
                    piece.entries,
                    piece.links));
            marks.put(CHANGES + mark, Entries.pack(changes.messages()));
            marks.put(SURROUNDINGS + mark, Entries.pack(changes.surroundings()));
        }

        private void describe(Work work) {
            if (marks.put(work.mark(), work.toBytes()) != null) { // an original is set aside as an entry
                written.removeIf(earlier -> earlier.mark().equals(work.mark()));
            }
            written.add(work);
        }

        private void remove(Work work) {
            List.of("", CHANGES, SURROUNDINGS, QUEUE).forEach(prefix -> marks.put(prefix + work.mark(), null));
        }
    }

    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    private void write(Edit edit) {
        Store store = client.spaces.deviceStore();
        boolean isWritten = edit.marks.isEmpty();
        while (!isWritten) {
            isWritten = store.mark(Secrets.SPACE, Secrets.generation(store), PREFIX, null, edit.marks);
        }
        show(edit);
    }

    /** Shows a stored edit in the reports. It reads nothing, so a store that fails now cannot hide the work. */
    void show(Edit edit) {
        for (Work work : edit.written) {
            if (work.isListed()) {
                Client.LOGGER.log(
                        Level.INFO,
                        "unsent changes of space ''{0}'' were set aside: {1}",
                        work.space(),
                        work.reason().message());
            }
        }
        synchronized (this) {
            List<Work> all = new ArrayList<>();
            bySpace.values().forEach(all::addAll);
            all.removeIf(work -> edit.marks.containsKey(work.mark()));
            all.addAll(edit.written);
            show(all);
        }
    }

    void discard(List<Work> pieces) {
        if (!pieces.isEmpty()) {
            Edit edit = new Edit();
            pieces.forEach(edit::remove);
            write(edit);
        }
    }

    /** Discards the work of a space that this program or another one has held back. */
    void discardHeldBack(String space) {
        discard(stored().stream()
                .filter(work -> work.space().equals(space) && work.place() != Work.Place.ASIDE)
                .toList());
    }

    /* Only the server can tell whether it has taken an attempt, so work that is held back leaves its space with the next upload. */
    void discardForApplication(String space, Set<String> marks) {
        load();
        List<Work> gone = new ArrayList<>();
        for (Work work : of(space)) {
            if (marks.contains(work.mark()) && work.isHeldBack()) {
                describe(work.in(Work.Place.DISCARDED));
                client.edited(work.space());
            } else if (marks.contains(work.mark())) {
                gone.add(work);
            }
        }
        if (gone.stream().anyMatch(Work::awaitsAccess)) {
            withHidden(space).stream().filter(Work::isOriginal).forEach(gone::add);
        }
        discard(gone);
    }

    /** Keeps work with a reason for which it is never sent. */
    void giveUp(Work work, SyncReason reason) {
        describe(work.withReason(reason));
    }

    /** Returns the stored changes of some work; null if it was discarded. */
    byte @Nullable [] changesOf(Work work) {
        return client.spaces.deviceStore().mark(Secrets.SPACE, CHANGES + work.mark());
    }

    /**
     * Puts the work that awaits access back into its space, which the user may write again.
     *
     * @param generation of the space at the server
     * @return the work that is to be {@linkplain #discard discarded} once the device has stored the space
     */
    List<Work> putBack(Track track, LoadedSpace loaded, int generation) {
        List<Work> returned = new ArrayList<>();
        List<Work> pieces = new ArrayList<>(of(track.space));
        pieces.removeIf(work -> !work.awaitsAccess());
        /* A piece may build on another one that has the same time. */
        pieces.sort(Comparator.comparingLong(work ->
                work.base().origins().stream().mapToLong(work.base()::get).sum()));
        for (Work work : pieces) {
            byte[] changes = changesOf(work);
            if (changes == null) {
                returned.add(work); // another program has discarded it, or has put it back
                continue;
            }
            if (work.generation() >= 0 && work.generation() != generation) {
                SyncReason reason = work.generation() < generation ? Reasons.DELETED : Reasons.RESTORED;
                giveUp(work, reason);
            } else if (!putBackUnlessRival(track, loaded, work, Entries.unpack(changes), returned)) {
                giveUp(work, OwnDefaults.RIVAL);
            }
        }
        return returned;
    }

    /* Returns false if the space has other initial content. The lock keeps the application from adding some after that check. */
    private boolean putBackUnlessRival(
            Track track, LoadedSpace loaded, Work work, List<byte[]> changes, List<Work> returned) {
        return ReplicaHost.of(loaded.replica()).atomically(() -> {
            if (OwnDefaults.hasRival(loaded, track.cursor.signed().version(), changes)) {
                return false;
            }
            if (loaded.replica().version().covers(work.base())) {
                OwnDefaults.claimAgain(client, loaded, changes);
                track.edited(); // first, so that the status is never STORED while the space shows the changes
                if (DeviceSpace.of(loaded).putBack(changes)) {
                    returned.add(work);
                }
            }
            return true;
        });
    }

    /** Returns what is needed beside the changes of some work to read them; null if the application can no longer read that work. */
    byte @Nullable [] surroundingsOf(Work work) {
        Store store = client.spaces.deviceStore();
        byte[] description = store.mark(Secrets.SPACE, work.mark());
        return description == null
                        || Work.of(new Store.Mark(Secrets.SPACE, work.mark(), description))
                                .isDiscarded()
                ? null
                : store.mark(Secrets.SPACE, SURROUNDINGS + work.mark());
    }
}
