// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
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
 *
 * <p>The pushes of a state are no transactions. So the rule is asked about each of its objects instead, together with those that a transaction
 * has changed with it.
 */
public final class Review {

    /** The most refusals of one review. The sender finds further ones with its next upload. */
    public static final int MAX_REFUSALS = 1 << 16;

    /* The reasons of one review have to fit into a frame. */
    private static final int MAX_REASON_CHARACTERS = 1 << 19;

    /* An object may be valid only after another one, and a state does not tell their order. Each pass asks about all that are still refused. */
    private static final int MAX_PASSES = 8;

    /**
     * What is known of an upload and its sender.
     *
     * @param confirmed events that a server has stored before and has lost; the rule is not asked about them again
     * @param namesAll whether a refusal names all events that have its reason. Otherwise it names one push, with those that depend on it
     * @param linked null unless the upload is a state that may be divided; then the sets of objects that have to stay together
     */
    public record Terms(
            VersionVector confirmed,
            boolean namesAll,
            @Nullable List<List<String>> linked) {}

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

    private final Codec codec;
    private final KnownTypes types;
    private final Separations separations;
    private final Trial trial;
    private final List<Message.AnyPush> broughtBack = new ArrayList<>();
    private final List<Effect> runsBroughtBack = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private final Terms terms;
    private final RefusedPushes refused;

    private @Nullable Effect whole;
    private Trial.@Nullable Step acceptedWhole;

    /**
     * Begins a review. The caller holds the lock.
     *
     * @param checked the pushes that {@link UploadCheck} has accepted
     * @param deltas the deltas of that check
     * @param previous the outdated review of the same upload that this one repeats, if any
     */
    public Review(
            ReplicaState state,
            ReplicaLock lock,
            KnownTypes types,
            List<Message.AnyPush> checked,
            UploadDeltas deltas,
            Terms terms,
            Supplier<Separation> separation,
            @Nullable Review previous) {
        this.terms = terms;
        refused = new RefusedPushes(terms.namesAll);
        this.types = types;
        separations = new Separations(separation);
        codec = state.codec();
        trial = new Trial(state, lock, previous == null ? null : previous.trial);
        List<Effect> earlier = new ArrayList<>();
        for (Message.AnyPush push : checked) {
            (push.last() <= terms.confirmed.get(push.origin()) ? earlier : effects).add(Effect.of(push, deltas::of));
        }
        if (!earlier.isEmpty()) {
            Effect all = Effect.ofAll(earlier);
            broughtBack.addAll(all.pushes);
            runsBroughtBack.addAll(runsOf(earlier));
            trial.keep(trial.attempt(all));
        }
    }

    /* The author has these pushes as they were made, with values that the rule never saw. Other devices may have the events of one origin
     * without those of another, so no removal may move between origins. */
    private static List<Effect> runsOf(List<Effect> pushes) {
        List<Effect> runs = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= pushes.size(); end++) {
            if (end == pushes.size() || !originOf(pushes.get(end)).equals(originOf(pushes.get(start)))) {
                runs.add(Effect.ofAll(pushes.subList(start, end)));
                start = end;
            }
        }
        return runs;
    }

    private static ReplicaId originOf(Effect push) {
        return push.pushes.get(0).origin();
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
            return Map.of();
        } else if (terms.linked != null) {
            return byReason(askAboutObjects(all, terms.linked, judge));
        } else if (effects.size() == 1) {
            return Map.of(all.events(), reason.get());
        }
        broughtBack.forEach(push -> separations.take(push, true));
        for (int index = 0; index < effects.size() && !refused.isFull(); index++) {
            askAbout(effects.get(index), judge);
        }
        return terms.namesAll ? byReason(refused.named()) : refused.named();
    }

    private static Map<CausalContext, String> byReason(Map<CausalContext, String> refusals) {
        Map<String, MutableCausalContext> events = new LinkedHashMap<>();
        refusals.entrySet().stream()
                .limit(MAX_REFUSALS)
                .forEach(each -> events.computeIfAbsent(each.getValue(), any -> new MutableCausalContext())
                        .addAll(each.getKey()));
        Map<CausalContext, String> joined = new LinkedHashMap<>();
        long characters = 0;
        for (Map.Entry<String, MutableCausalContext> each : events.entrySet()) {
            if (characters < MAX_REASON_CHARACTERS) {
                joined.put(each.getValue().snapshot(), each.getKey());
            }
            characters += each.getKey().length();
        }
        return joined;
    }

    /* An event number belongs to one object, so the last events of its parts name that object. */
    private Map<CausalContext, String> askAboutObjects(Effect state, List<List<String>> linked, Judge judge) {
        LinkedObjects links = new LinkedObjects(linked);
        Map<String, List<Effect.Key>> left = new LinkedHashMap<>();
        state.deltas
                .keySet()
                .forEach(key -> left.computeIfAbsent(links.leaderOf(key.name()), any -> new ArrayList<>())
                        .add(key));
        Map<String, String> reasons = new HashMap<>();
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            reasons.clear();
            left.forEach((leader, objects) ->
                    keepIfAccepted(state.on(objects), judge).ifPresent(reason -> reasons.put(leader, reason)));
            if (!left.keySet().retainAll(reasons.keySet())) {
                break;
            }
        }
        Map<CausalContext, String> named = new LinkedHashMap<>();
        for (Message.AnyPush push : state.pushes) {
            for (Message.Part part : push.parts()) {
                String reason = reasons.get(links.leaderOf(part.row().name()));
                if (reason != null) {
                    named.put(CausalContext.of(push.origin(), part.last()), reason);
                }
            }
        }
        return named;
    }

    /* What is left of withdrawn events is always taken, or their sender could never go on. */
    private Optional<String> reasonAgainst(Effect effect, Trial.Step step, Judge judge) {
        if (step.reports().isEmpty()
                && (effect.hasOnlyPlaceholders() || step.types().isEmpty())) {
            return Optional.empty();
        }
        return judge.reasonAgainst(trial, step);
    }

    private void askAbout(Effect push, Judge judge) {
        List<RefusedPushes.Group> needed = refused.neededBy(push);
        Optional<Effect> joined = RefusedPushes.joined(needed, push);
        Optional<String> reason = joined.isPresent()
                ? keepIfAccepted(joined.get(), judge)
                : Optional.of(needed.get(0).reason());
        if (reason.isEmpty()) {
            refused.corrected(needed, joined.orElseThrow());
            separations.corrected(joined.orElseThrow());
            separations.take(push.pushes.get(0), true);
        } else if (!needed.isEmpty() && isAcceptedAlone(push, judge)) {
            needed.forEach(refused::close); // a correction would now meet the separated push in the trial
            separations.take(push.pushes.get(0), true);
        } else {
            /* Its elements are then removed in the trial, and no correction could show them. */
            Effect placeholders = push.placeholders();
            trial.keep(trial.attempt(placeholders));
            refused.add(needed, push, reason.get(), placeholders.deltas.isEmpty() ? joined.orElse(null) : null);
            separations.take(push.pushes.get(0), false);
        }
    }

    private Optional<String> keepIfAccepted(Effect effect, Judge judge) {
        Trial.Step step = trial.attempt(effect);
        Optional<String> reason = reasonAgainst(effect, step, judge);
        if (reason.isEmpty()) {
            trial.keep(step);
        }
        return reason;
    }

    private boolean isAcceptedAlone(Effect push, Judge judge) {
        Optional<Message.AnyPush> separated = separations.alone(push);
        if (separated.isEmpty()) {
            return false;
        }
        Effect alone = Effect.of(separated.get(), row -> ObjectDelta.decode(row, types.find(row.type()), codec));
        Optional<String> reason = keepIfAccepted(alone, judge);
        reason.ifPresent(why -> refused.refusedAlone(push, why));
        return reason.isEmpty();
    }

    /** Whether all that the rule has seen is the replica of one moment. */
    public boolean isOfOneMoment() {
        return trial.isOfOneMoment();
    }

    /** Whether the replica still has what the rule has seen of it. */
    public boolean isCurrent() {
        return trial.isCurrent();
    }

    /** Returns the pushes to apply if nothing was refused. They have no content that the rule has not seen. */
    public List<Message.AnyPush> accepted() {
        List<Message.AnyPush> pushes = new ArrayList<>();
        Set<Effect.Key> changed = new HashSet<>();
        for (Effect run : runsBroughtBack) {
            pushes.addAll(run.merged(codec, trial::stored, changed));
            changed.addAll(run.deltas.keySet());
        }
        if (whole != null) {
            pushes.addAll(whole.merged(codec, trial::stored, changed));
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
