// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.RoutedObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.parts.ObjectSource;
import org.crdt4j.spaces.replica.upload.Review;
import org.crdt4j.spaces.replica.upload.Trial;
import org.jspecify.annotations.Nullable;

/**
 * Shows an upload to a rule of the application before a server applies it. The rule runs without the lock of the replica, on copies of the
 * objects that it uses. Used once, by one thread.
 */
@InternalApi
public final class UploadReview {

    /** The most entries in the result of {@link #ask}. */
    public static final int MAX_REFUSALS = Review.MAX_REFUSALS;

    /**
     * What a client can do with a refusal.
     *
     * @param reissues whether it issues its later entries again without a refused one
     * @param takesRanges whether one refusal may name all entries that have its reason
     * @param linked null unless it has sent a state of which it can take back single objects; then the sets of objects that have to stay together
     */
    @InternalApi
    public record Sender(
            boolean reissues, boolean takesRanges, @Nullable List<List<String>> linked) {}

    private final ReplicaHost host;
    private final CheckedUpload upload;
    final Review review;

    UploadReview(ReplicaHost host, CheckedUpload upload, Review review) {
        this.host = host;
        this.upload = upload;
        this.review = review;
    }

    /**
     * Asks a rule, perhaps several times about different parts of the upload.
     *
     * @param rule returns the reason for a refusal, or empty
     * @return the reason for each set of refused events; empty if the whole upload may be applied
     */
    public Map<CausalContext, String> ask(Function<Proposal, Optional<String>> rule) {
        return review.ask((trial, step) -> {
            Proposal proposal = new Proposal(trial, step);
            try {
                return rule.apply(proposal);
            } finally {
                proposal.isOver = true;
            }
        });
    }

    /** Returns whether the replica still has what the rule has seen of it. */
    public boolean isCurrent() {
        return review.isCurrent();
    }

    /** Returns whether all that the rule has seen is the replica of one moment. */
    public boolean isOfOneMoment() {
        return review.isOfOneMoment();
    }

    /**
     * Applies the upload, of which the rule must have refused nothing.
     *
     * @param receiver {@linkplain CheckedUpload#apply applies} and stores what the rule has seen; called under the lock
     * @param evenIfOutdated is asked under the lock if the review is not current
     * @return false if nothing was applied, because the review is not current
     */
    public boolean apply(Consumer<CheckedUpload> receiver, BooleanSupplier evenIfOutdated) {
        List<Message.AnyPush> accepted = review.accepted();
        return host.atomically(() -> {
            boolean isCurrent = review.isCurrent();
            if (!isCurrent && !evenIfOutdated.getAsBoolean()) {
                return false;
            }
            if (!accepted.isEmpty()) {
                receiver.accept(upload.replacedBy(accepted));
            }
            if (isCurrent) {
                review.applied();
            }
            return true;
        });
    }

    /** A change that a rule is asked about. It can be used only until the rule returns. Thread-safe. */
    @InternalApi
    public static final class Proposal {

        private final Trial trial;
        private final Trial.Step step;
        private volatile boolean isOver;

        private Proposal(Trial trial, Trial.Step step) {
            this.trial = trial;
            this.step = step;
        }

        /** Returns the reports, sorted by the names of their objects. */
        public List<ObjectChange<?>> changes() {
            return step.reports();
        }

        /** Returns for each name of a changed object the names of the types that were changed under it. */
        public SortedMap<String, Set<String>> types() {
            return step.types();
        }

        /** Returns whether it deletes a document, or the nested one at a path. The upload must have the changes as they were made. */
        public boolean deletesDocument(String name, List<String> path) {
            return step.deletesDocument(name, path);
        }

        /** Returns the read-only objects after the change, or before it. */
        public ReplicaObjects objects(boolean isAfter) {
            return new ReadOnlyObjects(
                    new ObjectSource() {
                        @Override
                        public <T extends Crdt<D, C>, D extends Delta<D>, C> T object(
                                String name, CrdtType<T, D, C> type) {
                            checkNotOver();
                            return trial.object(name, type, isAfter ? step : null)
                                    .crdt();
                        }
                    },
                    trial);
        }

        /** Returns the sorted names with a prefix of the objects that are not empty after the change, or before it. */
        public List<String> names(String prefix, boolean isAfter) {
            checkNotOver();
            return trial.names(prefix, isAfter ? step : null);
        }

        private void checkNotOver() {
            if (isOver) {
                throw new IllegalStateException(
                        "the space of an upload can be read only until the rule returns: copy the values that you need");
            }
        }
    }

    /** Gives the usual handles for reading objects that belong to no replica. Thread-safe. */
    private static final class ReadOnlyObjects extends RoutedObjects {

        /** Creates a view whose queries hold a monitor, since even reading may change the caches of an object. */
        ReadOnlyObjects(ObjectSource source, Object monitor) {
            super(source, monitor);
        }

        private static UnsupportedOperationException readOnly() {
            return new UnsupportedOperationException("these objects can only be read by their handles");
        }

        @Override
        protected <R> R with(String object, Function<? super Replica, ? extends R> use) {
            throw readOnly();
        }

        @Override
        protected Subscription keepOpen(String object) {
            throw readOnly();
        }

        @Override
        protected void checkTogether(String object, String other) {}
    }
}
