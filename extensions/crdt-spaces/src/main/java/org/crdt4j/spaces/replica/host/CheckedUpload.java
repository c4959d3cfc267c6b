// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.exchange.Incoming;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.parts.ReplicaParts;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.spaces.replica.queue.ServerReplay;
import org.crdt4j.spaces.replica.upload.Review;
import org.crdt4j.spaces.replica.upload.UploadCheck;
import org.crdt4j.spaces.replica.upload.UploadDeltas;
import org.crdt4j.spaces.replica.upload.Uploads;
import org.crdt4j.spaces.replica.upload.ValueSizes;
import org.jspecify.annotations.Nullable;

/**
 * An upload that a replica can apply completely, with its decoded deltas. Used by one thread.
 *
 * <p>The replica may change between two calls. A call that finds it at another version first repeats the checks, without decoding anything,
 * and so may throw as the first check does.
 */
@InternalApi
public final class CheckedUpload {

    private final ReplicaHost host;
    private final ReplicaParts parts;
    private final ReplicaState state;
    private final Predicate<ReplicaId> mayWrite;
    private final UploadDeltas deltas;

    /* the pushes that are new at the version of the last check */
    private List<Message.AnyPush> pushes = List.of();
    private VersionVector checkedAt = VersionVector.empty();
    private boolean repeatsChanges;

    private CheckedUpload(
            ReplicaHost host,
            Supplier<List<Message.AnyPush>> upload,
            Predicate<ReplicaId> mayWrite,
            UploadDeltas deltas) {
        this.host = host;
        parts = host.parts;
        this.mayWrite = mayWrite;
        this.deltas = deltas;
        state = parts.state();
        parts.lock().reading(() -> check(upload));
    }

    static CheckedUpload of(
            ReplicaHost host,
            List<byte[]> messages,
            Predicate<ReplicaId> mayWrite,
            VersionVector signed,
            @Nullable LongConsumer meter) {
        ReplicaState state = host.parts.state();
        return new CheckedUpload(
                host,
                () -> UploadCheck.pushesIn(messages, state.codec()),
                mayWrite,
                new UploadDeltas(state.settings(), signed, meter));
    }

    private List<Message.AnyPush> check(Supplier<List<Message.AnyPush>> upload) {
        try {
            List<Message.AnyPush> offered = upload.get();
            pushes = new UploadCheck(state, parts.unreadable(), mayWrite, deltas).accepted(offered);
            repeatsChanges |= offered.stream()
                    .anyMatch(push -> !InitialContent.isInitial(push.origin())
                            && state.version().covers(push.origin(), push.last()));
            checkedAt = state.version();
            return pushes;
        } catch (CrdtException refusal) {
            state.counters().refused(refusal);
            throw refusal;
        }
    }

    /* Returns the pushes that are new now. */
    List<Message.AnyPush> pushes() {
        return parts.lock().reading(() -> state.version().equals(checkedAt) ? pushes : check(() -> pushes));
    }

    /**
     * Returns the events of one origin as an upload of their own, in which the sender may write only as some replicas.
     *
     * @throws CrdtException if they cannot be applied without the rest
     */
    public CheckedUpload partOf(ReplicaId origin, Predicate<ReplicaId> writers) {
        List<Message.AnyPush> own =
                pushes.stream().filter(push -> push.origin().equals(origin)).toList();
        return new CheckedUpload(host, () -> own, writers, deltas);
    }

    /** Returns whether the replica had some of its events already at the last check, apart from those of initial content. */
    public boolean repeatsChanges() {
        return repeatsChanges;
    }

    /** Returns whether a {@linkplain #partOf part} of this upload is all of it. */
    public boolean hasOnly(CheckedUpload part) {
        return pushes.size() == part.pushes.size();
    }

    /**
     * Returns whether its new pushes could be the end of a state of some version: they repeat or remove what that version has, or what the
     * sender has written. Objects without dots are not checked.
     */
    public boolean staysWithin(VersionVector version, Predicate<ReplicaId> isOfSender) {
        CausalContext events = CausalContext.of(version);
        return pushes().stream().allMatch(push -> deltas.staysWithin(push, events, isOfSender));
    }

    /** Returns by how many bytes it would make the values of its objects smaller, or a negative number. Visits these objects, under the lock. */
    public long bytesFreed() {
        return parts.lock().reading(() -> ValueSizes.freedBy(pushes(), deltas, parts.unreadable()));
    }

    /**
     * Begins to show it to a rule.
     *
     * @param confirmed events that a server has stored before and has lost; the rule is not asked about them again
     * @param reissues whether the client issues its later entries again without a refused one
     */
    public UploadReview review(VersionVector confirmed, boolean reissues) {
        return review(confirmed, new UploadReview.Sender(reissues, false, null), null);
    }

    /** Like the other form. It may repeat an outdated review, and then copies at once all that the rule has used in that one. */
    public UploadReview review(VersionVector confirmed, UploadReview.Sender sender, @Nullable UploadReview previous) {
        Review.Terms terms = new Review.Terms(confirmed, sender.takesRanges(), sender.linked());
        return host.atomically(() -> {
            Supplier<Review.Separation> separation = () -> sender.reissues()
                    ? new ServerReplay(state, parts.lock(), parts.knownTypes())
                    : Review.Separation.NONE;
            Review review = new Review(
                    state,
                    parts.lock(),
                    parts.knownTypes(),
                    pushes(),
                    deltas,
                    terms,
                    separation,
                    previous == null ? null : previous.review);
            return new UploadReview(host, this, review);
        });
    }

    /* Returns an upload with pushes that a review has made of these. The log will have them, so they have to pass the same checks, and the
     * deltas that were joined for them have to be readable. */
    CheckedUpload replacedBy(List<Message.AnyPush> merged) {
        if (merged.equals(pushes)) {
            return this;
        }
        Supplier<List<Message.AnyPush>> readable = () -> {
            Message unused = state.codec().decode(MessageFormat.INSTANCE, Uploads.message(merged, state.codec()));
            return merged;
        };
        return new CheckedUpload(host, readable, mayWrite, deltas);
    }

    /**
     * Applies it completely, or refuses it before anything has changed. Nothing of it is left waiting.
     *
     * @return the messages to append to the log; empty if nothing was new
     */
    public List<byte[]> apply() {
        return host.atomically(() -> {
            List<Message.AnyPush> fresh = pushes();
            if (fresh.isEmpty()) {
                return List.of();
            }
            byte[] message = Uploads.message(fresh, state.codec());
            Incoming checked = Incoming.checked(state.codec(), message, Uploads.together(fresh), deltas);
            SharedLog.throwRefusal(parts.receiveTrusted(checked));
            return List.of(message);
        });
    }
}
