// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.message.Message;
import org.crdt4j.spaces.replica.initial.InitialIds;
import org.jspecify.annotations.Nullable;

/** Some pushes, and their joined delta for each object. Content that a later push overwrites is not in that delta. Immutable. */
final class Effect {

    /** Identifies an object. */
    record Key(String name, String type) {

        static Key of(Message.Row row) {
            return new Key(row.name(), row.type());
        }
    }

    final List<Message.AnyPush> pushes;
    final Map<Key, ObjectDelta<?, ?, ?>> deltas;

    private Effect(List<Message.AnyPush> pushes, Map<Key, ObjectDelta<?, ?, ?>> deltas) {
        this.pushes = pushes;
        this.deltas = deltas;
    }

    /** Returns the effect of a push, given the delta of each row. */
    static Effect of(Message.AnyPush push, Function<Message.Row, ObjectDelta<?, ?, ?>> decoded) {
        Map<Key, ObjectDelta<?, ?, ?>> deltas = new LinkedHashMap<>();
        for (Message.Part part : push.parts()) {
            Message.Row row = part.row();
            deltas.merge(Key.of(row), decoded.apply(row), ObjectDelta::join);
        }
        return new Effect(List.of(push), deltas);
    }

    /** Joins one or more effects. They are joined in pairs, so that many small ones do not take quadratic time. */
    static Effect ofAll(List<Effect> effects) {
        int middle = effects.size() / 2;
        return middle == 0
                ? effects.get(0)
                : ofAll(effects.subList(0, middle)).join(ofAll(effects.subList(middle, effects.size())));
    }

    Effect join(Effect later) {
        List<Message.AnyPush> both = new ArrayList<>(pushes);
        both.addAll(later.pushes);
        Map<Key, ObjectDelta<?, ?, ?>> joined = new LinkedHashMap<>(deltas);
        later.deltas.forEach((key, delta) -> joined.merge(key, delta, ObjectDelta::join));
        return new Effect(both, joined);
    }

    /** Returns the numbers of the events. */
    CausalContext events() {
        MutableCausalContext events = new MutableCausalContext();
        pushes.forEach(push -> events.addInterval(push.origin(), push.first(), push.last()));
        return events.snapshot();
    }

    /** Returns the effect on some of its objects. The result has no pushes. */
    Effect on(List<Key> objects) {
        Map<Key, ObjectDelta<?, ?, ?>> kept = new LinkedHashMap<>();
        objects.forEach(key -> kept.put(key, Objects.requireNonNull(deltas.get(key))));
        return new Effect(List.of(), kept);
    }

    /** Returns the placeholders of the elements that this inserts into texts and lists. The result has no pushes. */
    Effect placeholders() {
        Map<Key, ObjectDelta<?, ?, ?>> kept = new LinkedHashMap<>();
        deltas.forEach((key, delta) -> kept.put(key, delta.placeholders()));
        kept.values().removeIf(ObjectDelta::isBottom);
        return new Effect(List.of(), kept);
    }

    /** Whether this has nothing but what is left of withdrawn events. */
    boolean hasOnlyPlaceholders() {
        return deltas.values().stream().allMatch(ObjectDelta::hasOnlyPlaceholders);
    }

    /**
     * Returns one push for each origin. Together they have this effect, and none has content that another one overwrites. So no receiver sees
     * a value that existed only between two of the original pushes. An object that only one push changes keeps its row, unless that has
     * {@link UnknownKeys}.
     *
     * @param stored returns the content that an object has at the server
     * @param changedBefore the objects that earlier pushes of the same upload change, which the server has not applied yet
     */
    List<Message.AnyPush> merged(Codec codec, Function<Key, @Nullable Object> stored, Set<Key> changedBefore) {
        Map<Key, List<Message.Row>> rows = pushes.stream()
                .flatMap(push -> push.parts().stream())
                .map(Message.Part::row)
                .collect(Collectors.groupingBy(Key::of));
        Map<Key, ObjectDelta<?, ?, ?>> cleaned = new LinkedHashMap<>();
        deltas.forEach((key, delta) -> {
            UnknownKeys keys =
                    new UnknownKeys(rows.getOrDefault(key, List.of()).size() == 1 && !changedBefore.contains(key));
            cleaned.put(key, delta.without(keys, () -> stored.apply(key)));
        });
        if (pushes.size() == 1 && cleaned.equals(deltas)) {
            return pushes;
        }
        Map<ReplicaId, Run> runs = new LinkedHashMap<>();
        /* The last push gets the removals. It must not be one of initial content, since other devices have that event already. */
        pushes.stream()
                .sorted(Comparator.comparing(push -> !InitialIds.isInitial(push.origin())))
                .forEach(push -> runs.computeIfAbsent(push.origin(), origin -> new Run(push))
                        .add(push));
        List<Run> lastFirst = new ArrayList<>(runs.values());
        Collections.reverse(lastFirst);
        cleaned.forEach((key, delta) -> {
            List<Message.Row> own = delta == deltas.get(key) ? rows.getOrDefault(key, List.of()) : List.of();
            boolean isLast = true;
            for (Run run : lastFirst) {
                long last = Math.max(run.lastEvents.getOrDefault(key, 0L), delta.lastDotOf(run.origin));
                if (last >= run.first) {
                    ObjectDelta<?, ?, ?> part =
                            isLast ? delta : delta.addedBy(CausalContext.ofInterval(run.origin, run.first, last));
                    Message.Row row = isLast && own.size() == 1 ? own.get(0) : part.encode(codec);
                    run.parts.add(new Message.Part(run.first - 1, last, row));
                    isLast = false;
                }
            }
        });
        return runs.values().stream()
                .map(run -> PushJoin.push(run.origin, run.first, run.last, run.parts))
                .toList();
    }

    /* The pushes of one origin. Each new dot has to be in the push of its own origin, since a receiver ignores it afterwards. */
    private static final class Run {
        final ReplicaId origin;
        final long first;
        final Map<Key, Long> lastEvents = new HashMap<>();
        final List<Message.Part> parts = new ArrayList<>();
        long last;

        Run(Message.AnyPush earliest) {
            origin = earliest.origin();
            first = earliest.first();
        }

        void add(Message.AnyPush push) {
            last = push.last();
            push.parts().forEach(part -> lastEvents.put(Key.of(part.row()), part.last()));
        }
    }
}
