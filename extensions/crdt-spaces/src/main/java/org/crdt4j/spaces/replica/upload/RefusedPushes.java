// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.jspecify.annotations.Nullable;

/** The pushes that a {@link Review} has refused so far, in groups: a refused push with the later ones that depend on it. Not thread-safe. */
final class RefusedPushes {

    /* Each attempt costs as much as all pushes of the group. */
    private static final int MAX_CORRECTIONS = 64;

    /* Each push is compared with all groups. Clients of release 0.5.0 and earlier also read no more refusals than this. */
    private static final int MAX_GROUPS = 256;

    /** Pushes that depend on each other. */
    static final class Group {
        private final MutableCausalContext events = new MutableCausalContext();
        private final Map<Effect.Key, MutableCausalContext> content = new HashMap<>();
        private String reason = "";

        /* null if no later push can correct the group */
        private @Nullable Effect correctable;

        private boolean isNeededBy(Effect push) {
            for (Map.Entry<Effect.Key, ObjectDelta<?, ?, ?>> each : push.deltas.entrySet()) {
                MutableCausalContext dots = content.get(each.getKey());
                if (dots != null && each.getValue().dependsOn(dots)) {
                    return true;
                }
            }
            return false;
        }

        private void add(Effect.Key key, CausalContext dots) {
            content.computeIfAbsent(key, any -> new MutableCausalContext()).addAll(dots);
        }

        private void absorb(Group other) {
            events.addAll(other.events.snapshot());
            other.content.forEach((key, dots) -> add(key, dots.snapshot()));
        }

        String reason() {
            return reason;
        }
    }

    private record Verdict(String reason, boolean beginsGroup) {}

    private final boolean namesAll;
    private final List<Group> groups = new ArrayList<>();

    /* the pushes that the rule has refused for their own content, by their events */
    private final Map<CausalContext, Verdict> verdicts = new LinkedHashMap<>();

    /** Creates an instance; see {@link Review.Terms#namesAll}. */
    RefusedPushes(boolean namesAll) {
        this.namesAll = namesAll;
        if (namesAll) {
            groups.add(
                    new Group()); // the groups that cannot be corrected need not be told apart, so they join this one
        }
    }

    /** Whether the sender can be told of no further refusal. */
    boolean isFull() {
        return !namesAll && verdicts.size() >= MAX_GROUPS;
    }

    /** Returns the groups whose content a push overwrites or removes, or whose amounts it includes. */
    List<Group> neededBy(Effect push) {
        return groups.stream().filter(group -> group.isNeededBy(push)).toList();
    }

    /** Returns a push together with the groups that it needs; empty if it cannot correct them. */
    static Optional<Effect> joined(List<Group> needed, Effect push) {
        List<Effect> all = new ArrayList<>();
        for (Group group : needed) {
            if (group.correctable == null) {
                return Optional.empty();
            }
            all.add(group.correctable);
        }
        all.add(push);
        return Optional.of(Effect.ofAll(all));
    }

    /** Takes out the groups that the rule has accepted as part of an effect. */
    void corrected(List<Group> needed, Effect accepted) {
        groups.removeAll(needed);
        accepted.pushes.forEach(
                push -> verdicts.remove(CausalContext.ofInterval(push.origin(), push.first(), push.last())));
    }

    /** Records that no later push can correct a group. */
    void close(Group group) {
        group.correctable = null;
        if (namesAll && !group.equals(groups.get(0))) {
            groups.get(0).absorb(group);
            groups.remove(group);
        }
    }

    /** Records that the rule refuses a push also without the groups that it needs. */
    void refusedAlone(Effect push, String reason) {
        verdicts.put(push.events(), new Verdict(reason, false));
    }

    /**
     * Makes one group of a push and those that it needs.
     *
     * @param correctable their joined effect; null if no later push can correct them
     */
    void add(List<Group> needed, Effect push, String reason, @Nullable Effect correctable) {
        Group group = needed.isEmpty() ? new Group() : needed.get(0);
        if (needed.isEmpty()) {
            groups.add(group);
            verdicts.put(push.events(), new Verdict(reason, true));
        }
        needed.stream().skip(1).forEach(other -> {
            group.absorb(other);
            groups.remove(other);
        });
        group.events.addAll(push.events());
        push.deltas.forEach((key, delta) -> group.add(key, delta.contentDots()));
        group.reason = reason;
        group.correctable = correctable;
        if (correctable == null || correctable.pushes.size() >= MAX_CORRECTIONS) {
            close(group);
        } else if (groups.size() > MAX_GROUPS) {
            close(groups.get(1));
        }
    }

    /** Returns the reason for each set of events, as the sender expects them. */
    Map<CausalContext, String> named() {
        Map<CausalContext, String> single = new LinkedHashMap<>();
        verdicts.forEach((events, verdict) -> {
            if (namesAll || !verdict.beginsGroup) {
                single.put(events, verdict.reason);
            }
        });
        if (namesAll) {
            return single;
        }
        Map<CausalContext, String> reasons = new LinkedHashMap<>();
        groups.forEach(group -> reasons.put(
                single.keySet().stream().reduce(group.events.snapshot(), CausalContext::minus), group.reason));
        reasons.putAll(single);
        return reasons;
    }
}
