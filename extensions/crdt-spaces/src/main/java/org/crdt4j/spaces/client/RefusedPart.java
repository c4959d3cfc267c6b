// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.replica.host.InitialContent;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.replica.queue.Entry;
import org.crdt4j.spaces.sync.SyncReason;

/**
 * Turns the refusal of a part of an upload into verdicts on entries. The server has stored nothing of that part, so the next upload brings the
 * rest. Used once, by the queue of the track.
 *
 * @param lastEvents those of the refused part
 * @param server the version in the answer
 * @param named the events that the server has named as the cause; perhaps none
 * @param answer the messages of the answer
 */
record RefusedPart(
        Track track,
        Phase.Uploading upload,
        VersionVector lastEvents,
        VersionVector server,
        List<Frame.RefusedEvents> named,
        SyncReason reason,
        List<byte[]> answer) {

    /** What has become of the entries that cannot go up. */
    enum Outcome {
        /** They are out of the way, and the upload has to be planned again. */
        TAKEN,
        /** They stay where they are, since the device has no other entries, or since they are not its own. */
        NOT_IN_THE_WAY,
        /** They cannot be separated from the other entries. */
        INSEPARABLE,
        /** None was named, and the waiting entries need nothing that is held back. */
        IN_ORDER
    }

    /** Takes the refusal. Returns false if the space had to leave the device. */
    boolean take() {
        if (reason.kind() == SyncReason.Kind.RULE
                && upload.plan().isFollowed()
                && upload.plan().bringsBackOnly()) {
            track.dropUpload();
            if (server.equals(upload.from())) { // otherwise another client may have brought back the same changes
                track.refuse(reason);
            }
        } else if (upload.plan().isAsMade() && hasReplacedContent()) {
            track.dropUpload();
        } else if (!named.isEmpty() && reason.kind() == SyncReason.Kind.RULE) {
            return takeOfRule();
        } else if (track.form == UploadForm.LARGE_PARTS) {
            track.form = UploadForm.USUAL;
            track.dropUpload();
        } else if (upload.isAttempt()) {
            notTaken();
        } else if (reason.kind() == SyncReason.Kind.CLOCK) {
            track.refuse(reason);
        } else if (isStateTooLarge() && !track.dividesState) {
            track.dividesState = true;
            track.dropUpload();
        } else if (!named.isEmpty() && !upload.plan().isAsMade() && track.form == UploadForm.USUAL) {
            track.form = UploadForm.AS_MADE;
            track.dropUpload();
        } else {
            Outcome outcome = named.isEmpty() || !upload.plan().isAsMade()
                    ? Outcome.INSEPARABLE
                    : withBacklog(backlog -> holdBack(
                            backlog,
                            backlog.waiting(entry -> named.get(0).events().covers(entry.events())),
                            reason));
            if (outcome == Outcome.NOT_IN_THE_WAY || track.form == UploadForm.STATE) {
                track.refuse(reason);
            } else {
                track.form = outcome == Outcome.TAKEN ? track.form : UploadForm.STATE;
                track.dropUpload();
            }
        }
        return true;
    }

    /*
     * The answer may have replaced initial content of the refused part. Its edits then have other numbers and another effect, so the refusal
     * says nothing about them. The next upload leaves that content out.
     */
    private boolean hasReplacedContent() {
        List<ReplicaId> content =
                lastEvents.origins().stream().filter(InitialContent::isContent).toList();
        return !content.isEmpty()
                && !Collections.disjoint(
                        content, withBacklog(Backlog::droppedContent).origins());
    }

    /* The heap is the only limit for which a server names events. The usual form may be joined changes, whose transactions have to stay whole. */
    private boolean isStateTooLarge() {
        return reason.kind() == SyncReason.Kind.LIMIT
                && !named.isEmpty()
                && !upload.plan().isAsMade()
                && track.form != UploadForm.USUAL;
    }

    private void notTaken() {
        Set<ReplicaId> replicaIds = new HashSet<>(upload.plan().included());
        if (!named.isEmpty() && !Collections.disjoint(named.get(0).events().origins(), replicaIds)) {
            replicaIds.retainAll(named.get(0).events().origins());
        }
        replicaIds.forEach(track.heldBack::notTaken);
        track.dropUpload();
        if (reason.kind() == SyncReason.Kind.CONFLICTING_CLASSES
                && !named.isEmpty()
                && HeldBack.explain(track, replicaIds, reason)) {
            /* A later entry of the same work may have removed the value that the server has named. */
            boolean unused = withBacklog(backlog -> new ReissueStep(backlog).take());
        }
    }

    private <R> R withBacklog(Function<Backlog, R> code) {
        return track.client.spaces.use(
                track.space,
                loaded -> ReplicaHost.of(loaded.replica())
                        .atomically(() -> code.apply(new Backlog(track, loaded, server))));
    }

    /** Holds back some waiting entries, which may be none, and moves all others ahead of what is held back. */
    static Outcome holdBack(Backlog backlog, List<Entry> entries, SyncReason reason) {
        List<Entry> content = entries.stream().filter(RefusedPart::isInitial).toList();
        if (!content.isEmpty()) {
            content.forEach(entry -> backlog.track.heldBack.refused(backlog.track, entry, reason));
            return Outcome.TAKEN;
        } else if (entries.size() == 1 && backlog.waiting.size() == 1 && backlog.held.isEmpty()) {
            return Outcome.NOT_IN_THE_WAY;
        } else if (!entries.stream().allMatch(backlog::isOwn)) {
            return Outcome.INSEPARABLE;
        }
        ReissueStep step = new ReissueStep(backlog);
        if (!entries.isEmpty()) {
            step.holdBack(entries, reason);
        }
        if (step.take()) {
            return Outcome.TAKEN;
        }
        return step.isNeedless && entries.isEmpty() ? Outcome.IN_ORDER : Outcome.INSEPARABLE;
    }

    private static boolean isInitial(Entry entry) {
        return InitialContent.isInitial(entry.origin());
    }

    private boolean takeOfRule() {
        track.hasTriedLargeParts = !track.hasTriedLargeParts
                && upload.plan().isAsMade()
                && upload.rest().size() > upload.plan().partsOfAttempt();
        if (track.hasTriedLargeParts) {
            track.form = UploadForm.LARGE_PARTS;
            track.dropUpload();
            return true;
        }
        SyncReason first = reasonOf(named.get(0));
        boolean isPartlyStored = !upload.plan().isAsMade() && upload.doneBytes() > 0;
        track.form = UploadForm.USUAL;
        track.dropUpload();
        if (upload.plan().linked() != null && withBacklog(backlog -> new RefusedState(backlog, this).take())) {
            return true;
        }
        Outcome outcome = isPartlyStored
                ? Outcome.INSEPARABLE
                : withBacklog(upload.plan().isAsMade() ? this::setAsideSingly : this::setAsideAll);
        if (outcome == Outcome.INSEPARABLE) { // all unsent changes are set aside, and the space is fetched again
            track.server = server; // what has come with the refusal is no work of the user
            track.client.tracks.drop(track, DropCause.ASKED, first);
            track.receipts.failDropped();
        } else if (outcome == Outcome.NOT_IN_THE_WAY) {
            track.refuse(first);
        }
        return outcome != Outcome.INSEPARABLE;
    }

    /* The entries of other objects come before refused initial content: the next upload shows whether the rule still refuses that. */
    private Outcome setAsideSingly(Backlog backlog) {
        List<Entry> all = backlog.all();
        Map<Entry, SyncReason> refused = new LinkedHashMap<>();
        EntryIndex index = new EntryIndex(all);
        for (Frame.RefusedEvents each : named) {
            SyncReason why = reasonOf(each);
            index.endingIn(each.events()).forEach(entry -> refused.put(entry, why));
        }
        Set<String> initialised = new HashSet<>();
        refused.keySet().stream().filter(RefusedPart::isInitial).forEach(entry -> initialised.addAll(entry.objects()));
        Map<Entry, SyncReason> own = new LinkedHashMap<>();
        refused.forEach((entry, why) -> {
            if (backlog.isOwn(entry) && Collections.disjoint(entry.objects(), initialised)) {
                own.put(entry, why);
            }
        });
        if (!own.isEmpty()) {
            return setAside(backlog, own);
        }
        refused.forEach((content, why) -> all.stream()
                .filter(entry -> isInitial(content)
                        && isInitial(entry)
                        && entry.objects().equals(content.objects()))
                .forEach(entry -> track.heldBack.refused(track, entry, why)));
        /* An upload that could not leave that content out would be the same the next time. */
        boolean isRepeated = upload.plan().partsOfAttempt() == 0
                && refused.keySet().stream()
                        .anyMatch(entry ->
                                isInitial(entry) && upload.plan().included().contains(entry.origin()));
        return initialised.isEmpty() || isRepeated ? Outcome.NOT_IN_THE_WAY : Outcome.TAKEN;
    }

    /* The server has judged the entries together. */
    private Outcome setAsideAll(Backlog backlog) {
        List<Entry> entries = new ArrayList<>(backlog.waiting);
        backlog.held.stream()
                .filter(work -> upload.plan().included().contains(work.replicaId()))
                .forEach(work -> entries.addAll(backlog.entriesOf(work)));
        entries.removeIf(Entry::isEmpty);
        boolean isOwn = CausalContext.of(backlog.version).minus(CausalContext.of(backlog.confirmed)).origins().stream()
                .allMatch(origin -> InitialContent.isInitial(origin)
                        || track.client.device.key().owns(track.space, origin));
        if (!isOwn
                || (entries.stream().noneMatch(backlog::isOwn)
                        && (backlog.hasNoContent() || !backlog.waiting.isEmpty()))) {
            return Outcome.NOT_IN_THE_WAY;
        }
        entries.removeIf(RefusedPart::isInitial);
        return setAside(
                backlog, entries.stream().collect(Collectors.toMap(entry -> entry, entry -> reasonOf(named.get(0)))));
    }

    private static Outcome setAside(Backlog backlog, Map<Entry, SyncReason> refused) {
        ReissueStep step = new ReissueStep(backlog);
        step.refuse(refused);
        return step.take() ? Outcome.TAKEN : Outcome.INSEPARABLE;
    }

    static SyncReason reasonOf(Frame.RefusedEvents refused) {
        return new SyncReason(SyncReason.Kind.RULE, PrintableText.escape(refused.reason()));
    }
}
