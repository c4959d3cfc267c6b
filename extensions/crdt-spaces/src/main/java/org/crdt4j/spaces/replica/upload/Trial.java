// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.document.Document;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.message.Fingerprint;
import org.crdt4j.replica.store.DotlessEntry;
import org.crdt4j.replica.store.ObjectContext;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.write.ReplicaLock;
import org.jspecify.annotations.Nullable;

/**
 * Applies changes to copies of a replica's objects, and leaves the replica as it is. An object is copied when it is first used, so the cost
 * follows the change. The replica may change between two copies, so a repeated trial begins with copies of all that the one before it has used.
 * Thread-safe: each method takes the replica's lock for a moment, and the copies can be read without it.
 */
public final class Trial {

    private final ReplicaState live;
    private final ReplicaLock lock;
    private final VersionVector version;

    /* gives the copies their contexts; it has no objects and no events */
    private final ReplicaState surroundings;

    /* The lock guards these. The clocks are those of the replica's objects when a name was first used. */
    private final Map<String, Map<String, CausalContext>> clocks = new HashMap<>();
    private final Map<Effect.Key, Optional<ObjectEntry<?, ?, ?>>> unchanged = new HashMap<>();
    private final Map<Effect.Key, ObjectEntry<?, ?, ?>> changed = new HashMap<>();
    private final Set<Effect.Key> used = new HashSet<>();
    private final Map<String, List<Effect.Key>> listed = new HashMap<>();
    private boolean isOfOneMoment = true;

    /** The objects that an effect has changed, and their reports. */
    public static final class Step {
        private final Map<Effect.Key, ObjectEntry<?, ?, ?>> after = new LinkedHashMap<>();
        private final List<ObjectChange<?>> reports = new ArrayList<>();
        private final List<Runnable> returnsOfCopies = new ArrayList<>(0);

        private final Effect effect;
        private final VersionVector reached;

        private Step(Effect effect, VersionVector reached) {
            this.reached = reached;
            this.effect = effect;
        }

        /** Whether the effect deletes a document, or the nested one at a path. It must consist of changes as they were made. */
        public boolean deletesDocument(String name, List<String> path) {
            ObjectDelta<?, ?, ?> delta =
                    effect.deltas.get(new Effect.Key(name, Document.type().name()));
            return delta != null && delta.deletesDocument(path);
        }

        /** Returns the reports, sorted by the names of their objects. */
        public List<ObjectChange<?>> reports() {
            return reports.stream()
                    .sorted(Comparator.comparing(ObjectChange::name))
                    .toList();
        }

        /** Returns for each name of a changed object the names of the types that were changed under it. */
        public SortedMap<String, Set<String>> types() {
            SortedMap<String, Set<String>> types = new TreeMap<>();
            after.keySet().stream()
                    .filter(key -> !EmptyEvents.KEYS.contains(key)
                            || !Objects.requireNonNull(after.get(key)).isEmpty())
                    .forEach(key -> types.computeIfAbsent(key.name(), name -> new TreeSet<>())
                            .add(key.type()));
            return types;
        }
    }

    /** Begins a trial. The caller holds the lock. */
    Trial(ReplicaState live, ReplicaLock lock, @Nullable Trial previous) {
        this.live = live;
        this.lock = lock;
        version = live.version();
        surroundings = new ReplicaState(live.id(), live.settings());
        if (previous != null) {
            previous.used.forEach(this::original);
            previous.listed.keySet().forEach(this::visible);
        }
    }

    /** Applies an effect to new copies. It counts for later steps only if it is {@linkplain #keep kept}. */
    Step attempt(Effect effect) {
        VersionVector reached = effect.pushes.stream()
                .reduce(version, (upTo, push) -> upTo.with(push.origin(), push.last()), VersionVector::join);
        Step step = new Step(effect, reached);
        return lock.reading(() -> {
            effect.deltas.forEach((key, delta) -> apply(key, delta, step));
            return step;
        });
    }

    private <T extends Crdt<D, C>, D extends Delta<D>, C> void apply(
            Effect.Key key, ObjectDelta<T, D, C> delta, Step step) {
        ObjectEntry<?, ?, ?> uncopied = changed.containsKey(key) || unchanged.containsKey(key) ? null : inReplica(key);
        ObjectEntry<T, D, C> after;
        if (uncopied != null && uncopied.as(delta.type) instanceof DotlessEntry<T, D, C> dotless) {
            after = dotless.borrowCopy(live.codec()); // a new copy would cost the whole object
            step.returnsOfCopies.add(() -> dotless.returnCopy(after));
        } else {
            ObjectEntry<?, ?, ?> before = find(key, null);
            after = before == null ? empty(delta.name, delta.type) : copy(before.as(delta.type));
        }
        after.crdt().observe(report -> step.reports.add(new ObjectChange<>(delta.name, report, false, step.reached)));
        after.joinDelta(delta.delta);
        after.crdt().observe(null);
        step.after.put(key, after);
    }

    void keep(Step step) {
        lock.reading(() -> {
            changed.putAll(step.after);
            return true;
        });
    }

    /** Gives back the copies that a step has borrowed. The replica must have had no other change of them than that of the step. */
    void returnCopies(Step step) {
        step.returnsOfCopies.forEach(Runnable::run);
    }

    /**
     * Returns the copy of an object, which is empty if there is none.
     *
     * @param step the step after which it is wanted; null for the state before it
     * @throws IllegalArgumentException if the name has only an object of another type
     */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> object(
            String name, CrdtType<T, D, C> type, @Nullable Step step) {
        return lock.reading(() -> {
            ObjectEntry<?, ?, ?> found = find(new Effect.Key(name, type.name()), step);
            if (found != null) {
                return found.as(type);
            }
            List<ObjectEntry<?, ?, ?>> others = new ArrayList<>(live.objects().withContent(name));
            others.addAll(overlay(step).values());
            others.stream().filter(other -> other.name().equals(name)).forEach(other -> other.checkType(type));
            return empty(name, type);
        });
    }

    private @Nullable ObjectEntry<?, ?, ?> find(Effect.Key key, @Nullable Step step) {
        ObjectEntry<?, ?, ?> found = step == null ? null : step.after.get(key);
        found = found == null ? changed.get(key) : found;
        return found == null ? original(key) : found;
    }

    private @Nullable ObjectEntry<?, ?, ?> original(Effect.Key key) {
        return unchanged
                .computeIfAbsent(key, any -> {
                    ObjectEntry<?, ?, ?> entry = inReplica(key);
                    return entry == null ? Optional.empty() : Optional.of(copy(entry));
                })
                .orElse(null);
    }

    /** Returns the content that an object has in the replica, or null if there is no such object. */
    @Nullable
    Object stored(Effect.Key key) {
        return lock.reading(() -> {
                    ObjectEntry<?, ?, ?> entry = original(key);
                    return entry == null ? Optional.<Object>empty() : Optional.<Object>of(entry.content());
                })
                .orElse(null);
    }

    private List<Effect.Key> visible(String prefix) {
        return listed.computeIfAbsent(prefix, any -> {
            isOfOneMoment &= live.version().equals(version);
            return live.objects()
                    .startingWith(prefix)
                    .filter(ObjectEntry::isListed)
                    .map(entry -> new Effect.Key(entry.name(), entry.type().name()))
                    .toList();
        });
    }

    private Map<Effect.Key, ObjectEntry<?, ?, ?>> overlay(@Nullable Step step) {
        Map<Effect.Key, ObjectEntry<?, ?, ?>> all = new HashMap<>(changed);
        all.putAll(step == null ? Map.of() : step.after);
        return all;
    }

    /** Returns the sorted names with a prefix of the objects that are not empty, after a step or, for null, before it. */
    public List<String> names(String prefix, @Nullable Step step) {
        return lock.reading(() -> {
            Map<Effect.Key, ObjectEntry<?, ?, ?>> overlay = overlay(step);
            long secret = live.settings().secret();
            Stream<ObjectEntry<?, ?, ?>> copies = overlay.values().stream()
                    .filter(copy ->
                            copy.name().startsWith(prefix) && hasContent(copy, secret) && !copy.isAbsentDocument());
            Stream<Effect.Key> others = visible(prefix).stream().filter(key -> !overlay.containsKey(key));
            return Stream.concat(copies.map(ObjectEntry::name), others.map(Effect.Key::name))
                    .distinct()
                    .sorted()
                    .toList();
        });
    }

    /* The fingerprint of a type without dots is that of its clock, which a copy does not advance. */
    private static boolean hasContent(ObjectEntry<?, ?, ?> copy, long secret) {
        return copy instanceof DotlessEntry<?, ?, ?>
                ? copy.operations().filter(OperationObject::isDeleted).isEmpty()
                : !copy.visibleFingerprint(secret).equals(Fingerprint.ZERO);
    }

    private @Nullable ObjectEntry<?, ?, ?> inReplica(Effect.Key key) {
        clocks.computeIfAbsent(key.name(), this::clocksOf);
        ObjectEntry<?, ?, ?> entry = live.objects().get(key.name(), key.type());
        if (entry != null && !entry.isReadable()) {
            throw entry.whyUnreadable().orElseThrow();
        }
        used.add(key);
        isOfOneMoment &= entry == null
                || live.version().equals(version)
                || version.covers(entry.clock().vector());
        return entry;
    }

    private Map<String, CausalContext> clocksOf(String name) {
        Map<String, CausalContext> byType = new HashMap<>();
        live.objects()
                .named(name)
                .forEach(entry -> byType.put(entry.type().name(), entry.clock().snapshot()));
        return byType;
    }

    /** Whether all copies show the replica as it was when this trial began. */
    boolean isOfOneMoment() {
        return lock.reading(() -> isOfOneMoment);
    }

    /** Whether all that this trial has used of the replica is still as it was. */
    boolean isCurrent() {
        return lock.reading(() -> !listed.isEmpty()
                ? live.version().equals(version)
                : clocks.entrySet().stream()
                        .allMatch(used -> clocksOf(used.getKey()).equals(used.getValue())));
    }

    private <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> copy(ObjectEntry<T, D, C> entry) {
        return entry.copy(context(entry.clock().snapshot()));
    }

    private <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> empty(
            String name, CrdtType<T, D, C> type) {
        return ObjectEntry.of(name, type, context(CausalContext.empty()));
    }

    /* As in the replica, all events of its version count as seen. */
    private ObjectContext context(CausalContext clock) {
        ObjectContext context = new ObjectContext(surroundings, new MutableCausalContext(clock));
        context.raiseFloor(version);
        return context;
    }
}
