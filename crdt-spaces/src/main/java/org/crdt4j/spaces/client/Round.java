// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.protocol.Capability;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.protocol.SignedVersion;
import org.crdt4j.spaces.protocol.VersionDiff;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** One request for a space, from making the upload to storing the answer. The client's queue owns it. */
final class Round {

    final Track track;
    private final Client client;

    /* If the space is dropped meanwhile, the answer no longer fits. */
    private int drops;
    private byte[] part = {};
    private VersionVector lastEventsOfPart = VersionVector.empty();
    private boolean awaitsAnswer;

    /* the futures that were waiting for an upload when the request was made */
    private List<CompletableFuture<Void>> callers = List.of();

    private Frame.@Nullable State state;
    private @Nullable SyncReason explanation;
    private final Download changes;
    /* what the rule of the server has refused, or what the server cannot read */
    private List<Frame.RefusedEvents> named = List.of();

    Round(Client client, Track track) {
        this.client = client;
        this.track = track;
        changes = new Download(client, track);
        drops = track.drops.get();
    }

    long uploadBytes() {
        return part.length;
    }

    /** Sends a request if there is a reason, and ends otherwise. */
    void begin() {
        attempt(() -> {
            client.tracks.adopt(track);
            VersionVector server = track.server;
            track.retries.liftIfDue(track);
            if (server != null && track.parts.isEmpty() && track.refusal == null) {
                plan(server);
                drops = track.drops.get();
            }
            boolean needsVersion = track.server == null && track.hasUnsent() && !track.isDenied;
            if (track.isOutdated || needsVersion || !track.parts.isEmpty() || !track.covered.isEmpty()) {
                ask();
            } else {
                client.rounds.ended(this, false);
            }
        });
    }

    /* finds out what the server lacks */
    private void plan(VersionVector server) {
        long edits = track.edits.get();
        track.retries.triedEdits = edits;
        track.covered.addAll(track.waiting);
        track.waiting.clear();
        boolean isAhead = client.spaces.use(track.space, loaded -> {
            long position = loaded.head().position();
            VersionVector version = loaded.replica().version();
            if (track.mayWrite && OwnDefaults.needsNewerServer(client, server, version)) {
                track.refuse(OwnDefaults.OLD_SERVER);
            } else if (track.mayWrite) {
                track.retries.triedEdits = UploadParts.plan(client, track, loaded, server);
            } else if (client.tracks.hasUnconfirmed(track, version)) {
                track.refuse(Reasons.READ_ONLY);
            } else if (!OwnDefaults.coversTheRest(server, version)) {
                return true;
            }
            if (track.parts.isEmpty() && track.refusal == null) {
                track.sentEdits = edits;
                if (!track.heldBack.hasInitialContent()) { // or the next start would not send it
                    client.tracks.move(track, track.cursor.withSentUpTo(position));
                }
                loaded.allSent();
            }
            return false;
        });
        if (isAhead) { // a read-only client may not upload lost data, so it starts again
            restart(SpaceHost.Cause.RESTORED, Reasons.RESTORED);
        }
        track.uploadFrom = server;
        track.uploadEdits =
                track.retries.triedEdits; // the upload also has the changes that were made during the planning
        track.doneBytes = 0;
        track.totalBytes = track.parts.stream().mapToLong(each -> each.length).sum();
        if (!track.parts.isEmpty() && server.isEmpty()) {
            client.tracks.save(); // without the generation, a restart might upload into a recreated space
        }
    }

    private void ask() {
        track.isOutdated = false;
        callers = List.copyOf(track.waiting);
        part = track.parts.isEmpty() ? part : track.parts.element();
        SignedVersion signed = track.cursor.signed();
        client.spaces.use(track.space, loaded -> {
            if (part.length > 0) {
                lastEventsOfPart = ReplicaLog.of(loaded.replica()).lastEventsIn(List.of(part));
            }
            VersionDiff has =
                    VersionDiff.between(signed.version(), loaded.replica().version());
            Frame.Sync sync = new Frame.Sync(
                    track.space, track.server == null ? signed : null, !track.covered.isEmpty(), has, part);
            changes.prepare(loaded.head().generation());
            after(loaded.confirmation(), () -> send(sync));
            return true;
        });
        client.rounds.publish(track);
    }

    private void send(Frame.Sync sync) {
        int most = client.connection.maxMessageBytes();
        if (part.length > most / 2 && Frames.encode(sync).length > most) {
            Work work = track.heldBack.workIn(part);
            if (work == null) {
                track.refuse(UploadParts.tooLarge(client, part.length));
            } else {
                track.heldBack.notTaken(work);
                partDone();
            }
            track.isOutdated = true;
            client.rounds.ended(this, true);
        } else {
            awaitsAnswer = true;
            changes.announce();
            if (part.length > 0 && track.heldBack.workIn(part) == null && client.connection.supports(Capability.RULE)) {
                if (track.refused.bringsBackOnly) {
                    client.connection.send(new Frame.BringsBack(track.space));
                }
                if (!track.refused.isAsMade) {
                    client.connection.send(new Frame.OfState(track.space));
                }
            }
            client.connection.send(sync);
        }
    }

    /** Takes the reason for a delay, or for the answer that follows. */
    void explained(SyncReason reason) {
        explanation = new SyncReason(reason.kind(), PrintableText.escape(reason.message()));
        client.rounds.publish(track);
    }

    /** Takes the events that the answer which follows will refuse. */
    void refused(Frame.Refused refused) {
        named = refused.changes();
    }

    /** Returns why the server has not answered yet, if it has said so. */
    @Nullable
    SyncReason delay() {
        return awaitsAnswer && state == null && isDelay(explanation) ? explanation : null;
    }

    private static boolean isDelay(@Nullable SyncReason reason) {
        return reason != null && reason.kind() == SyncReason.Kind.SERVER_CANNOT_STORE;
    }

    private SyncReason refusalIn(Frame.State answer) {
        if (explanation != null && !isDelay(explanation)) {
            return explanation;
        }
        return answer.verdict() == Frame.Verdict.TOO_EARLY
                ? new SyncReason(SyncReason.Kind.CLOCK, PrintableText.escape(answer.reason()))
                : Reasons.ofServer(answer.reason());
    }

    void take(Frame.State answer) {
        if (state != null) {
            throw Rounds.outOfPlace();
        }
        state = answer;
        take(answer.data());
    }

    void take(byte[] data) {
        Frame.State answer = state;
        if (!awaitsAnswer || answer == null || data.length > answer.totalBytes() - changes.size()) {
            throw Rounds.outOfPlace();
        }
        changes.take(data);
        awaitsAnswer = changes.size() < answer.totalBytes();
        if (track.parts.isEmpty()) {
            track.doneBytes = awaitsAnswer ? changes.size() : 0;
            track.totalBytes = awaitsAnswer ? answer.totalBytes() : 0;
        }
        if (awaitsAnswer) {
            client.rounds.publish(track);
        } else {
            attempt(() -> apply(answer));
        }
    }

    private void apply(Frame.State answer) {
        if (track.isDenied) {
            client.shelf.load(); // another program may have set work aside since the revocation
        }
        Cursor before = track.cursor;
        VersionVector known = answer.keepsSigned() ? before.signed().version() : VersionVector.empty();
        VersionVector server = answer.version().applyTo(known);
        SignedVersion signed = new SignedVersion(answer.generation(), known.join(server), answer.signature());
        client.spaces.use(track.space, loaded -> {
            List<byte[]> messages = changes.messages(ReplicaLog.of(loaded.replica()));
            /* first, so that it is in the commit of the changes */
            client.tracks.move(track, new Cursor(loaded.head().generation(), signed, Frame.NO_TAG, before.sentUpTo()));
            String problem = messages.isEmpty() ? null : OwnDefaults.receive(client, loaded, messages, server);
            if (!loaded.replica().version().covers(server)) {
                throw new IllegalStateException(
                        "the changes of the server cannot be applied" + (problem == null ? "" : ": " + problem));
            }
            List<Work> returned = answer.verdict() == Frame.Verdict.READ_ONLY
                    ? List.of()
                    : client.shelf.putBack(track, loaded, answer.generation());
            after(loaded.confirmation(), () -> {
                client.shelf.discard(returned);
                finish(answer, server);
            });
            return true;
        });
    }

    private void finish(Frame.State answer, VersionVector server) {
        HeldBlocks.discard(client, track);
        track.heldBack.answered(client, track, server);
        Work work = track.heldBack.workIn(part);
        boolean hasGoneBack = track.server != null && !server.covers(track.server);
        boolean mayWrite = answer.verdict() != Frame.Verdict.READ_ONLY;
        if (mayWrite != track.mayWrite || hasGoneBack) {
            track.refusal = null;
            track.dropUpload();
        } else if (work != null) {
            if (!workAnswered(work, answer, server)) {
                client.rounds.ended(this, true);
                return;
            }
        } else if (answer.verdict() == Frame.Verdict.TOO_EARLY && !track.wasTooEarly) {
            track.dropUpload(); // the next one has the server's time
        } else if (answer.verdict() == Frame.Verdict.TOO_EARLY) {
            track.refuse(refusalIn(answer));
        } else if (answer.verdict() == Frame.Verdict.REFUSED) {
            if (!track.refused.take(client, track, server, named, refusalIn(answer))) {
                client.rounds.ended(this, true);
                return;
            }
        } else if (!server.covers(lastEventsOfPart)) { // release 0.3.0 may answer so after a failover
            track.dropUpload();
            pause(Reasons.NOT_STORED);
        } else if (part.length > 0) {
            partStored(server);
        }
        if (track.parts.isEmpty()) {
            track.completeCovered();
        }
        track.wasTooEarly = answer.verdict() == Frame.Verdict.TOO_EARLY;
        track.server = server;
        track.mayWrite = mayWrite;
        SyncReason refusalOfWork = mayWrite ? Reasons.CANNOT_RETURN : Reasons.READ_ONLY;
        track.refusalOfWork = client.shelf.awaitsAccess(track.space) ? refusalOfWork : null;
        track.isDenied = false;
        track.hasSynced = true;
        if (track.pause == null
                && (part.length > 0 || !track.hasUnsent())) { // an answer before the upload proves nothing
            track.failures = 0;
        }
        if (server.covers(track.cursor.signed().version())) { // or the next start would not bring back what was lost
            client.tracks.move(track, track.cursor.withTag(answer.tag()));
        }
        client.rounds.ended(this, true);
    }

    /* Work that the server has taken is gone by now. Only a rule refuses it for good. Returns false if the space had to leave the device. */
    private boolean workAnswered(Work work, Frame.State answer, VersionVector server) {
        if (!named.isEmpty() && refusalIn(answer).kind() == SyncReason.Kind.RULE) {
            track.refused.isAsMade = true;
            track.heldBack.lost(work, refusalIn(answer));
            client.shelf.discard(List.of(work)); // it is set aside like any other change that a rule refuses
            return track.refused.take(client, track, server, named, refusalIn(answer));
        } else if (client.shelf.of(track.space).contains(work)) {
            track.heldBack.notTaken(work);
        }
        partDone();
        return true;
    }

    private void partStored(VersionVector server) {
        track.retries.retried = null;
        if (track.parts.size() == 1 && server.equals(track.uploadFrom)) {
            track.refuse(Reasons.NOT_TAKEN); // the next upload would be the same
        } else {
            partDone();
        }
    }

    private void partDone() {
        track.doneBytes += track.parts.remove().length;
        if (track.parts.isEmpty()) {
            track.sentEdits = track.uploadEdits;
            track.sendsState = false;
            track.sendsAsMade = false;
            track.doneBytes = 0;
            track.totalBytes = 0;
        }
    }

    /** Keeps what has come of the answer, for the next attempt. */
    void broken() {
        changes.save();
    }

    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    void declined(Frame.Why why) {
        if (!awaitsAnswer) {
            throw Rounds.outOfPlace();
        }
        awaitsAnswer = false;
        attempt(() -> {
            List<CompletableFuture<Void>> laterCallers = new ArrayList<>(track.waiting);
            laterCallers.removeAll(callers);
            track.startOver();
            if (why == Frame.Why.LATER) {
                broken();
            } else if (why == Frame.Why.NO_ACCESS) {
                HeldBlocks.discard(client, track);
            }
            switch (why) {
                case NO_ACCESS -> deny(laterCallers);
                case DELETED -> restart(SpaceHost.Cause.DELETED, Reasons.DELETED);
                case RESTORED -> restart(SpaceHost.Cause.RESTORED, Reasons.RESTORED);
                case TOO_MANY -> pause(Objects.requireNonNullElse(explanation, Reasons.TOO_MANY_SPACES));
                case LATER -> pause(Objects.requireNonNullElse(explanation, Reasons.LATER));
            }
            client.rounds.ended(this, true);
        });
    }

    /* What has never been at the server is the user's own. It stays, and is sent if access is granted. */
    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    private void deny(List<CompletableFuture<Void>> laterCallers) {
        if (!track.cursor.signed().version().isEmpty()) {
            client.tracks.drop(track, SpaceHost.Cause.REVOKED, Reasons.NO_ACCESS);
            laterCallers.clear();
        }
        /* Access may have been granted between the request and a later call, so that call gets a request of its own. */
        track.waiting.removeAll(laterCallers);
        track.fail(Reasons.NO_ACCESS);
        track.waiting.addAll(laterCallers);
        track.isDenied = true;
        track.isOutdated = !laterCallers.isEmpty();
    }

    /* Those who only wait for the server's state go on waiting, unless changes were lost. */
    private void restart(SpaceHost.Cause cause, SyncReason reason) {
        boolean hasLoss = track.hasUnsent();
        client.tracks.drop(track, cause, reason);
        if (hasLoss) {
            track.fail(reason);
        }
    }

    private void pause(SyncReason reason) {
        track.pause = reason;
        track.isOutdated = true;
        client.after(Connection.pause(track.failures++), () -> {
            track.pause = null;
            client.rounds.consider(track);
        });
    }

    /* Nothing leaves the device, and no cursor moves on, before the device has stored it. */
    private void after(CompletableFuture<Void> stored, Runnable step) {
        var unused = stored.whenComplete((done, failure) -> client.post(() -> attempt(() -> {
            if (failure != null) {
                throw new IllegalStateException("the device has not stored the changes", failure);
            }
            step.run();
        })));
    }

    /* One space that fails does not hold up the others. */
    private void attempt(Runnable step) {
        if (!client.rounds.isOpen(this)) {
            return;
        } else if (track.drops.get() != drops) {
            client.rounds.ended(this, true);
            return;
        }
        try {
            step.run();
        } catch (RuntimeException failure) {
            Level level = track.failures == 0 ? Level.WARNING : Level.DEBUG;
            Client.LOGGER.log(level, "space '" + track.space + "' cannot be synchronised now", failure);
            track.startOver();
            pause(Reasons.ofDevice(failure, String.valueOf(failure.getMessage())));
            client.rounds.ended(this, false);
        }
    }
}
