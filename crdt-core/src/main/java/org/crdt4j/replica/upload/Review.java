// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upload;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.unreadable.KnownTypes;
import org.crdt4j.replica.write.ReplicaLock;
import org.jspecify.annotations.Nullable;

/**
 * Asks a rule about an upload, and finds the events that it refuses. Used once, by one thread that does not hold the replica's lock.
 *
 * <p>The rule is first asked about the upload as a whole. If it refuses that, it is asked about each push in turn, on top of those that it has
 * accepted. A push that depends on refused ones is shown together with them, since it may correct them. If it does not, it is shown as its
 * device will issue it without them.
 *
 * <p>So a push is accepted, or belongs to a <i>group</i>: a refused push with the later ones that depend on it. A correction accepts its whole
 * group. For example, a rule refuses negative prices:
 *
 * <pre>
 * push                  the rule is shown   verdict    groups afterwards
 * all four              A:1 to A:4          refused
 * A:1 price of x = -1   A:1                 refused    {A:1}
 * A:2 price of x = 5    A:1 with A:2        accepted   none
 * A:3 price of y = -2   A:3                 refused    {A:3}
 * A:4 price of z = 7    A:4                 accepted   {A:3}
 * </pre>
 *
 * <p>The review names A:3, and nothing is applied. The device sets A:3 aside, and uploads the rest again.
 */
public final class Review {

    /** The most refusals of one review. The sender finds further ones with its next upload. */
    public static final int MAX_REFUSALS = 256;

    /* Each attempt costs as much as all pushes of the group. */
    private static final int MAX_CORRECTIONS = 64;

    /** Returns the reason for refusing a step, or empty. */
    @FunctionalInterface
    public interface Judge {
        Optional<String> reasonAgainst(Trial trial, Trial.Step step);
    }

    /** Takes all pushes of an upload in their order, and separates each from those that are refused. */
    @FunctionalInterface
    public interface Separation {

        /** For a client that sets aside all that depends on a refused push. */
        Separation NONE = push -> new Separated(Optional.empty(), () -> {}, () -> {});

        Separated next(Message.AnyPush push);
    }

    /**
     * A push without the refused ones before it. One of its two actions has to run before the next push is taken.
     *
     * @param push empty if it has no meaning without them
     */
    public record Separated(Optional<Message.AnyPush> push, Runnable accept, Runnable refuse) {}

    /* a refused push, with the later ones that depend on it and are not accepted */
    private record Group(Effect effect, String reason, boolean mayBeCorrected) {}

    private final Codec codec;
    private final KnownTypes types;
    private final Separation separation;
    private final Trial trial;
    private final List<Message.AnyPush> broughtBack = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private final List<Group> refused = new ArrayList<>();

    /* the pushes in those groups that the rule refuses also when they are separated */
    private final Map<CausalContext, String> refusedAlone = new LinkedHashMap<>();

    private @Nullable Effect whole;
    private Trial.@Nullable Step acceptedWhole;

    /**
     * Begins a review. The caller holds the lock.
     *
     * @param checked the pushes that {@link UploadCheck} has accepted
     * @param deltas the deltas of that check
     * @param confirmed events that a server has stored before and has lost; the rule is not asked about them again
     */
    public Review(
            ReplicaState state,
            ReplicaLock lock,
            KnownTypes types,
            List<Message.AnyPush> checked,
            UploadDeltas deltas,
            VersionVector confirmed,
            Separation separation) {
        this.types = types;
        this.separation = separation;
        codec = state.codec();
        trial = new Trial(state, lock);
        List<Effect> earlier = new ArrayList<>();
        for (Message.AnyPush push : checked) {
            (push.last() <= confirmed.get(push.origin()) ? earlier : effects).add(Effect.of(push, deltas::of));
        }
        if (!earlier.isEmpty()) {
            Effect all = Effect.ofAll(earlier);
            broughtBack.addAll(all.pushes);
            trial.keep(trial.attempt(all));
        }
    }

    /** Asks the rule, and returns the reason for each set of refused events. */
    public Map<CausalContext, String> ask(Judge judge) {
        if (effects.isEmpty()) {
            return Map.of();
        }
        Effect all = Effect.ofAll(effects);
        whole = all;
        Trial.Step step = trial.attempt(all);
        Optional<String> reason = reasonAgainst(all, step, judge);
        if (reason.isEmpty()) {
            acceptedWhole = step;
        } else if (effects.size() == 1) {
            refused.add(new Group(all, reason.get(), false));
        } else {
            broughtBack.forEach(push -> separation.next(push).accept.run());
            for (int index = 0;
                    index < effects.size() && refused.size() + refusedAlone.size() < MAX_REFUSALS;
                    index++) {
                askAbout(effects.get(index), judge);
            }
        }
        Map<CausalContext, String> reasons = new LinkedHashMap<>();
        for (Group group : refused) {
            CausalContext events = refusedAlone.keySet().stream().reduce(group.effect.events(), CausalContext::minus);
            reasons.put(events, group.reason);
        }
        reasons.putAll(refusedAlone);
        return reasons;
    }

    /* What is left of withdrawn events is always taken, or their sender could never go on. */
    private Optional<String> reasonAgainst(Effect effect, Trial.Step step, Judge judge) {
        return step.reports().isEmpty() && effect.hasOnlyPlaceholders()
                ? Optional.empty()
                : judge.reasonAgainst(trial, step);
    }

    private void askAbout(Effect push, Judge judge) {
        Separated separated = separation.next(push.pushes.get(0));
        List<Group> needed =
                refused.stream().filter(group -> push.dependsOn(group.effect)).toList();
        boolean mayCorrect = needed.stream().allMatch(Group::mayBeCorrected);
        Optional<String> reason =
                mayCorrect ? keepIfAccepted(joined(needed, push), judge) : Optional.of(needed.get(0).reason);
        if (reason.isEmpty()) {
            refused.removeAll(needed);
            refusedAlone.keySet().removeIf(joined(needed, push).events()::covers);
            separated.accept.run();
        } else if (!needed.isEmpty() && isAcceptedAlone(push, separated, judge)) {
            /* A correction would now meet the separated push in the trial. */
            refused.replaceAll(group -> needed.contains(group) ? new Group(group.effect, group.reason, false) : group);
            separated.accept.run();
        } else {
            refuse(needed, push, reason.get());
            separated.refuse.run();
        }
    }

    private static Effect joined(List<Group> groups, Effect push) {
        return Effect.ofAll(Stream.concat(groups.stream().map(Group::effect), Stream.of(push))
                .toList());
    }

    private Optional<String> keepIfAccepted(Effect effect, Judge judge) {
        Trial.Step step = trial.attempt(effect);
        Optional<String> reason = reasonAgainst(effect, step, judge);
        if (reason.isEmpty()) {
            trial.keep(step);
        }
        return reason;
    }

    private boolean isAcceptedAlone(Effect push, Separated separated, Judge judge) {
        if (separated.push.isEmpty()) {
            return false;
        }
        Effect alone = Effect.of(separated.push.get(), row -> ObjectDelta.decode(row, types.find(row.type()), codec));
        Optional<String> reason = keepIfAccepted(alone, judge);
        reason.ifPresent(why -> refusedAlone.put(push.events(), why));
        return reason.isEmpty();
    }

    private void refuse(List<Group> needed, Effect push, String reason) {
        int place = needed.isEmpty() ? refused.size() : refused.indexOf(needed.get(0));
        refused.removeAll(needed);
        Effect effect = joined(needed, push);
        Effect placeholders = push.placeholders();
        trial.keep(trial.attempt(
                placeholders)); // its elements are then removed in the trial, and no correction could show them
        boolean mayBeCorrected = needed.stream().allMatch(Group::mayBeCorrected)
                && placeholders.deltas.isEmpty()
                && effect.pushes.size() < MAX_CORRECTIONS;
        refused.add(place, new Group(effect, reason, mayBeCorrected));
    }

    /** Whether the replica still has what the rule has seen of it. */
    public boolean isCurrent() {
        return trial.isCurrent();
    }

    /** Returns the pushes to apply if nothing was refused. They have no content that the rule has not seen. */
    public List<Message.AnyPush> accepted() {
        List<Message.AnyPush> pushes = new ArrayList<>(broughtBack);
        if (whole != null) {
            pushes.addAll(whole.merged(codec));
        }
        return pushes;
    }

    /** Records that the accepted upload was applied while this review was current. The caller has held the lock since then. */
    public void applied() {
        if (acceptedWhole != null) {
            trial.returnCopies(acceptedWhole);
        }
    }
}
