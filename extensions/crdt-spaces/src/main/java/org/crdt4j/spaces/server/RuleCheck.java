// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.protocol.Capability;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.replica.host.CheckedUpload;
import org.crdt4j.spaces.replica.host.UploadReview;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.Upload;
import org.crdt4j.spaces.sync.Verdict;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.jspecify.annotations.Nullable;

/**
 * Applies an upload if the application's rule accepts it. The rule runs under no lock, so the space may change meanwhile. If that concerns an
 * object that the rule has used, it is asked again.
 */
final class RuleCheck {

    /* Code of the server may change an object all the time. After this many attempts its changes count as concurrent ones, like those of
     * another server. An upload that this server has taken in the meantime always counts, and some client always gets through. */
    private static final int ATTEMPTS_AGAINST_SERVER = 3;
    private static final int MAX_ATTEMPTS = 32;

    private static final int MAX_REASON_LENGTH = 1_000;

    private final Hub hub;
    private final Watch watch;
    private final Function<Upload, Verdict> rule;
    private final LoadedSpace loaded;
    private final boolean isAsMade;
    private final UploadReview.Sender sender;

    /** Creates a check for one upload, of which it may be known that it has the changes as they were made, or which of its objects are linked. */
    RuleCheck(
            Hub hub,
            Watch watch,
            Function<Upload, Verdict> rule,
            LoadedSpace loaded,
            boolean isAsMade,
            @Nullable List<List<String>> linked) {
        this.isAsMade = isAsMade;
        this.hub = hub;
        this.watch = watch;
        boolean reissues = isAsMade && watch.session.supports(Capability.REISSUES);
        sender = new UploadReview.Sender(
                reissues, reissues && watch.session.supports(Capability.REFUSED_RANGES), linked);
        this.rule = rule;
        this.loaded = loaded;
    }

    /**
     * Applies an upload completely or not at all.
     *
     * @param confirmed events that a server has stored before and has lost; the rule is not asked about them again
     * @param pending is written before the upload is applied; the caller has to delete it
     * @param whenAccepted runs under no lock, before an accepted upload is applied. It can ask whether the rule accepts a part alone
     * @return what the rule has refused; empty if the upload was applied
     * @throws Exchange.Decline if the rule has failed
     */
    List<Frame.RefusedEvents> accept(
            CheckedUpload upload,
            VersionVector confirmed,
            UploadFences.Pending pending,
            Consumer<Predicate<CheckedUpload>> whenAccepted) {
        UploadReview previous = null;
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            long uploadsBefore = loaded.checkedUploads.get();
            boolean mayIgnoreServer = attempt >= ATTEMPTS_AGAINST_SERVER;
            UploadReview review = upload.review(confirmed, sender, previous);
            previous = review;
            BooleanSupplier standsAnyway =
                    () -> mayIgnoreServer && review.isOfOneMoment() && loaded.checkedUploads.get() == uploadsBefore;
            Map<CausalContext, String> refused = review.ask(this::ask);
            if (refused.isEmpty()) {
                whenAccepted.accept(part -> upload.hasOnly(part)
                        || part.review(confirmed, sender.reissues())
                                .ask(this::ask)
                                .isEmpty());
                pending.write();
                if (review.apply(this::store, standsAnyway)) {
                    return List.of();
                }
            } else if (review.isCurrent() || standsAnyway.getAsBoolean()) {
                hub.fences.raise(watch, pending);
                return refused.entrySet().stream()
                        .map(each -> new Frame.RefusedEvents(each.getKey(), each.getValue()))
                        .toList();
            }
        }
        throw Exchange.Decline.later(
                SyncReason.Kind.SERVER_CANNOT_STORE, "other clients keep changing what the rule of the server checks");
    }

    private void store(CheckedUpload accepted) {
        loaded.checkedUploads.incrementAndGet();
        loaded.accept(watch.session.user().name(), accepted);
    }

    private Optional<String> ask(UploadReview.Proposal proposal) {
        try {
            return ApplicationCode.call(() -> rule.apply(new Shown(loaded.name(), proposal, isAsMade)))
                    .refusal()
                    .map(RuleCheck::cut);
        } catch (Exception | AssertionError | LinkageError | StackOverflowError failure) {
            hub.failed("the rule for uploads has failed for space '" + loaded.name() + "'", failure);
            throw Exchange.Decline.later(SyncReason.Kind.RULE, "the rule of the server cannot decide now");
        }
    }

    private static String cut(String reason) {
        return reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH));
    }

    private static final class Shown implements Upload {

        private final String space;
        private final UploadReview.Proposal proposal;
        private final Map<String, Set<String>> types;
        private final boolean isAsMade;

        Shown(String space, UploadReview.Proposal proposal, boolean isAsMade) {
            this.isAsMade = isAsMade;
            this.space = space;
            this.proposal = proposal;
            types = proposal.types();
        }

        @Override
        public String space() {
            return space;
        }

        @Override
        public List<ObjectChange<?>> changes() {
            return proposal.changes();
        }

        @Override
        public Set<String> names() {
            return Collections.unmodifiableSet(types.keySet());
        }

        @Override
        public boolean hasType(String name, CrdtType<?, ?, ?> type) {
            return Set.of(type.name()).equals(types.get(name));
        }

        @Override
        public boolean deletesDocument(String name, List<String> path) {
            return isAsMade && proposal.deletesDocument(name, path);
        }

        @Override
        public ReplicaObjects before() {
            return proposal.objects(false);
        }

        @Override
        public ReplicaObjects after() {
            return proposal.objects(true);
        }

        @Override
        public List<String> namesBefore(String prefix) {
            return proposal.names(prefix, false);
        }

        @Override
        public List<String> namesAfter(String prefix) {
            return proposal.names(prefix, true);
        }

        @Override
        public String toString() {
            return "an upload of " + names() + " to space '" + space + "'";
        }
    }
}
