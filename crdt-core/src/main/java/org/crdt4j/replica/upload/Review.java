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
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.unreadable.KnownTypes;
import org.crdt4j.replica.write.ReplicaLock;
import org.jspecify.annotations.Nullable;

/**
 * Asks a rule about an upload, and finds the events that it refuses. Used once, by one thread that does not hold the replica's lock.
 *
 * <p>The rule is first asked about the upload as a whole. If it refuses that, it is asked about each push in turn, on top of those that it has
 * accepted. A push that depends on refused ones is shown together with them, since it may correct them.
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

    private record Group(Effect effect, String reason, boolean mayBeCorrected) {}

    private final Codec codec;
    private final Trial trial;
    private final List<Message.AnyPush> broughtBack = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private final List<Group> refused = new ArrayList<>();
    private @Nullable Effect whole;
    private Trial.@Nullable Step acceptedWhole;

    /**
     * Begins a review. The caller holds the lock.
     *
     * @param checked the messages that {@link UploadCheck} has accepted
     * @param confirmed events that a server has stored before and has lost; the rule is not asked about them again
     */
    public Review(
            ReplicaState state, ReplicaLock lock, KnownTypes types, List<byte[]> checked, VersionVector confirmed) {
        codec = state.codec();
        trial = new Trial(state, lock);
        List<Effect> earlier = new ArrayList<>();
        for (byte[] message : checked) {
            for (Message.AnyPush push : PushJoin.pushesIn(codec.decode(MessageFormat.INSTANCE, message))) {
                (push.last() <= confirmed.get(push.origin()) ? earlier : effects).add(Effect.of(push, codec, types));
            }
        }
        if (!earlier.isEmpty()) {
            Effect all = Effect.ofAll(earlier);
            broughtBack.addAll(all.pushes);
            trial.keep(trial.attempt(all));
        }
    }

    /** Asks the rule, and returns the reason for each set of refused events, in the order of the upload. */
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
            for (int index = 0; index < effects.size() && refused.size() < MAX_REFUSALS; index++) {
                askAbout(effects.get(index), judge);
            }
        }
        Map<CausalContext, String> reasons = new LinkedHashMap<>();
        refused.forEach(group -> reasons.put(group.effect.events(), group.reason));
        return reasons;
    }

    /* What is left of withdrawn events is always taken, or their sender could never go on. */
    private Optional<String> reasonAgainst(Effect effect, Trial.Step step, Judge judge) {
        return step.reports().isEmpty() && effect.hasOnlyPlaceholders()
                ? Optional.empty()
                : judge.reasonAgainst(trial, step);
    }

    private void askAbout(Effect push, Judge judge) {
        List<Group> needed = refused.stream()
                .filter(group -> push.dependsOn(group.effect, false))
                .toList();
        int place = needed.isEmpty() ? refused.size() : refused.indexOf(needed.get(0));
        refused.removeAll(needed);
        Effect effect = Effect.ofAll(Stream.concat(needed.stream().map(Group::effect), Stream.of(push))
                .toList());
        Optional<String> reason;
        if (needed.stream().allMatch(Group::mayBeCorrected)) {
            Trial.Step step = trial.attempt(effect);
            reason = reasonAgainst(effect, step, judge);
            if (reason.isEmpty()) {
                trial.keep(step);
                return;
            }
        } else {
            reason = Optional.of(needed.get(0).reason);
        }
        Effect placeholders = effect.placeholders();
        trial.keep(trial.attempt(
                placeholders)); // its elements are then removed in the trial, and no correction could show them
        boolean mayBeCorrected = placeholders.deltas.isEmpty() && effect.pushes.size() < MAX_CORRECTIONS;
        refused.add(place, new Group(effect, reason.get(), mayBeCorrected));
    }

    /** Whether the replica still has what the rule has seen of it. */
    public boolean isCurrent() {
        return trial.isCurrent();
    }

    /** Returns the upload to apply if nothing was refused. It has no content that the rule has not seen. */
    public List<byte[]> accepted() {
        List<Message.AnyPush> pushes = new ArrayList<>(broughtBack);
        if (whole != null) {
            pushes.addAll(whole.merged(codec));
        }
        return pushes.isEmpty() ? List.of() : List.of(Uploads.message(pushes, codec));
    }

    /** Records that the accepted upload was applied while this review was current. The caller has held the lock since then. */
    public void applied() {
        if (acceptedWhole != null) {
            trial.returnCopies(acceptedWhole);
        }
    }
}
