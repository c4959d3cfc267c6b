// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.spaces.replica.host.OwnChanges;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.replica.queue.Entry;
import org.crdt4j.spaces.replica.queue.Reissued;
import org.crdt4j.spaces.replica.queue.Reissued.Piece;
import org.crdt4j.spaces.replica.queue.Reissued.Reduction;
import org.crdt4j.spaces.replica.queue.Verdicts;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * Takes a space back to the state of its server, issues its queue again, and gives each entry that is left out its outcome. The package {@code
 * org.crdt4j.spaces.replica.queue} explains what that does to the entries. Used once, by the queue of the track, under the lock of the replica.
 *
 * <p>The work is stored before the log shows the step. If the program ends between the two, the entries are still waiting, and {@link
 * #dropUnfinished} deletes that work before anything is sent.
 */
final class ReissueStep {

    /** Ends a round without a warning, because another program on the same store is taking a step in the space. */
    static final class Postponed extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Postponed() {
            super(Reasons.OTHER_PROGRAM.message(), null, false, false);
        }
    }

    final Verdicts<SyncReason> verdicts;

    private final Backlog backlog;
    private final Originals originals;
    private final Track track;
    private final Client client;
    private final DeviceLog log;
    private final byte @Nullable [] lastStep;

    private final List<Reissued.Move> movesBack = new ArrayList<>();

    /* whether the server has just refused what this step holds back */
    private boolean isAfterRefusal;

    /** Whether the step was not taken because every entry can stay as it is. */
    boolean isNeedless;

    /** Prepares a step with the verdicts that the queue has already. */
    ReissueStep(Backlog backlog) {
        this.backlog = backlog;
        track = backlog.track;
        client = track.client;
        lastStep = client.setAsideStore.lastStep(track.space);
        LastStep last = LastStep.of(lastStep);
        if (client.setAsideStore.followOthers(track)
                || (backlog.hasContentOf(last.emptied()) && isUnderWay(client, last.time()))) {
            throw new Postponed();
        }
        verdicts = backlog.verdicts();
        track.heldBack.released();
        originals = new Originals(backlog, verdicts);
        log = DeviceSpace.of(backlog.loaded).readLog();
    }

    private static boolean isUnderWay(Client client, Instant time) {
        Store store = client.spaces.deviceStore();
        return LastStep.isRecent(time, client.device)
                && !store.isExclusive()
                && store.identities().size() > 1;
    }

    /** Deletes the work of steps that the log has never shown. */
    static void dropUnfinished(Backlog backlog) {
        Client client = backlog.track.client;
        List<Work> unfinished = client.setAsideStore.withHidden(backlog.track.space).stream()
                .filter(backlog::hasContentOf)
                .toList();
        if (unfinished.stream().anyMatch(work -> isUnderWay(client, work.time()))) {
            throw new Postponed();
        }
        for (Work work : unfinished) {
            if (work.links() != null && !work.isOriginal()) {
                client.setAsideStore.describe(work.asOriginal());
            }
        }
        client.setAsideStore.discard(unfinished.stream()
                .filter(work -> work.links() == null || work.isOriginal())
                .toList());
    }

    /** Holds back entries that the server cannot take now. */
    void holdBack(List<Entry> entries, SyncReason reason) {
        verdicts.holdBack(Backlog.eventsOf(entries), reason);
        isAfterRefusal = reason.kind() == SyncReason.Kind.CONFLICTING_CLASSES;
    }

    /** Sets aside entries that a rule has just refused. */
    void refuse(Map<Entry, SyncReason> refused) {
        originals.refuse(refused).ifPresent(earlier -> {
            log.goBack(earlier.undo().replacements());
            earlier.origins().forEach((now, then) -> movesBack.add(new Reissued.Move(now, then)));
        });
    }

    /** Takes the step. Returns false, with nothing changed, if the entries cannot be separated from each other. */
    boolean take() {
        return take(List.of(), VersionVector.empty(), () -> {});
    }

    /**
     * Like the other form, on the state that the server has after an answer.
     *
     * @param server the version to which the messages lead
     * @param reception applies and stores the messages; it runs only if the step is taken
     */
    boolean take(List<byte[]> arriving, VersionVector server, Runnable reception) {
        log.expect(arriving);
        Reissued<SyncReason> result = reissue();
        while (result != null && originals.shareOutcomes(result)) {
            result = reissue();
        }
        if (result == null || result.replacements().isEmpty()) {
            isNeedless = result != null;
            return false;
        }
        Set<ReplicaId> replicaIds = result.ended();
        List<Work> ended = backlog.held.stream()
                .filter(work -> replicaIds.contains(work.replicaId()))
                .toList();
        try {
            record(result, ended, backlog.version.join(server), !arriving.isEmpty());
            log.apply(result, reception);
            report(result, ended);
        } catch (RuntimeException | Error failure) { // the store treats it like a crash, but futures may not follow
            DeviceSpace.of(backlog.loaded).unconfirmed().interruptIfShortage(failure);
            client.leftHalfDone(failure);
            throw failure;
        }
        return true;
    }

    private @Nullable Reissued<SyncReason> reissue() {
        try {
            return log.reissue(backlog.confirmed, verdicts, () -> client.device.newReplicaId(track.space))
                    .orElse(null);
        } catch (IncompatibleTypeException | LimitExceededException notReadableHere) {
            return null;
        }
    }

    /* Discarded work stays until the server has its empty events, or a lost step would bring its content back. */
    private void record(Reissued<SyncReason> result, List<Work> ended, VersionVector base, boolean receives) {
        List<SetAsideStore.Piece> pieces = new ArrayList<>();
        CausalContext returned = log.eventsOfReturned();
        for (Piece<SyncReason> piece : result.setAside()) {
            /* An older entry that is refused next must not hide the values of this piece. Returned work may be older than any other. */
            boolean canJoin = piece.reason().kind() == SyncReason.Kind.RULE
                    && !originals.bringsContentBack()
                    && piece.entries().minus(returned).equals(piece.entries())
                    && ReplicaHost.of(backlog.loaded.replica()).unsent().canJoin(piece.pushes());
            pieces.add(new SetAsideStore.Piece(
                    piece.entries(), piece.reason(), readable(piece), Work.Place.ASIDE, null, canJoin));
        }
        Moves moves = new Moves(result.moved());
        for (Reduction<SyncReason> reduction : result.reductions()) {
            Piece<SyncReason> piece = reduction.original();
            if (!piece.pushes().isEmpty()) {
                Work.Links links = Originals.linksOf(reduction, result, moves);
                pieces.add(new SetAsideStore.Piece(
                        piece.entries(), piece.reason(), readable(piece), Work.Place.ORIGINAL, links));
            }
        }
        for (Piece<SyncReason> piece : result.heldBack()) {
            OwnChanges read = OwnChanges.ofReissued(backlog.loaded.replica(), base, piece.pushes());
            VersionVector end = base.join(Backlog.lastEventsOf(piece.events()));
            OwnChanges changes = new OwnChanges(read.from(), end, read.objects(), read.messages(), read.surroundings());
            pieces.add(new SetAsideStore.Piece(piece.entries(), piece.reason(), changes, Work.Place.HELD_BACK, null));
        }
        LastStep next = new LastStep(
                LastStep.of(lastStep).number() + 1, client.device.time().instant(), result.emptied());
        List<Work> changed = originals.after(result, moves);
        EarlierQueue earlier = originals.earlierAfter(
                result, pieces.stream().anyMatch(piece -> piece.place() == Work.Place.ORIGINAL), receives);
        List<Work> replaced = new ArrayList<>(originals.discarded);
        ended.stream().filter(Work::isHeldBack).forEach(replaced::add);
        if (!client.setAsideStore.record(track, lastStep, next, pieces, changed, replaced, earlier)) {
            throw new Postponed();
        }
    }

    private OwnChanges readable(Piece<SyncReason> piece) {
        return OwnChanges.ofReissued(backlog.loaded.replica(), before(piece.entries()), piece.pushes());
    }

    /* Returns the version without some events and the later ones of their replica IDs. The dots in the edits of an own type stay as they were. */
    private VersionVector before(CausalContext events) {
        Map<ReplicaId, Long> base = new HashMap<>();
        backlog.version.forEach(base::put);
        events.forEachInterval((origin, first, last) -> base.merge(origin, first - 1, Math::min));
        base.values().removeIf(event -> event == 0);
        return VersionVector.copyOf(base);
    }

    private void report(Reissued<SyncReason> result, List<Work> ended) {
        if (!movesBack.isEmpty()) {
            track.receipts.moved(movesBack);
        }
        track.receipts.setAside(result.setAside());
        for (Reduction<SyncReason> reduction : result.reductions()) {
            Piece<SyncReason> piece = reduction.original();
            track.receipts.fail(
                    piece.entries(),
                    piece.reason(),
                    !reduction.rest().isEmpty() || !piece.pushes().isEmpty());
        }
        result.heldBack().forEach(piece -> track.receipts.fail(piece.entries(), piece.reason(), true));
        track.receipts.moved(result.moved());
        if (isAfterRefusal || ended.stream().anyMatch(track.heldBack::wasNotTaken)) {
            result.heldBack().stream()
                    .filter(piece -> piece.reason().kind() == SyncReason.Kind.CONFLICTING_CLASSES)
                    .forEach(piece -> track.heldBack.notTaken(piece.events().origin(0)));
        }
    }
}
