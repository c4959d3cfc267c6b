// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;

/**
 * What a replica knows of the others when it compacts an object. A replica that has been silent for long, or was retired, is <em>left
 * out</em>. It may still return with changes of its own, so a type uses {@link #seenByActive} only for what it can drop without harm to
 * such a replica, and {@link #seenByAll} for the rest.
 */
@InternalApi
public final class Stability {

    private final VersionVector seenByAll;
    private final VersionVector seenByActive;
    private final Predicate<ReplicaId> leftOut;
    private final HybridTimestamp watermark;
    private final boolean hasOwnTimes;
    private final boolean isRenumbered;
    private final Releases releases;
    private final Sweep sweep;

    private enum Releases {
        UNKNOWN,
        CURRENT,
        MIXED
    }

    private Stability(
            VersionVector seenByAll,
            VersionVector seenByActive,
            Predicate<ReplicaId> leftOut,
            HybridTimestamp watermark,
            boolean hasOwnTimes,
            boolean isRenumbered,
            Releases releases,
            Sweep sweep) {
        this.seenByAll = Objects.requireNonNull(seenByAll, "seenByAll");
        this.seenByActive = seenByActive.join(seenByAll);
        this.leftOut = Objects.requireNonNull(leftOut, "isLeftOut");
        this.watermark = watermark;
        this.hasOwnTimes = hasOwnTimes;
        this.isRenumbered = isRenumbered;
        this.releases = releases;
        this.sweep = sweep;
    }

    /** Returns the stability of events that every replica has, when no write with an older time of its own can come. */
    public static Stability of(VersionVector stable) {
        return of(stable, stable, replica -> false).withWatermark(HybridTimestamp.MAX);
    }

    /** Returns the stability of a cluster in which some replicas are left out. */
    public static Stability of(VersionVector seenByAll, VersionVector seenByActive, Predicate<ReplicaId> isLeftOut) {
        return new Stability(
                seenByAll,
                seenByActive,
                isLeftOut,
                HybridTimestamp.ZERO,
                false,
                false,
                Releases.UNKNOWN,
                Sweep.whole());
    }

    /** Returns the events that every known replica has. What they made before they had them has arrived here. */
    public VersionVector seenByAll() {
        return seenByAll;
    }

    /** Like {@link #seenByAll}, which it covers, for the replicas that are not left out. */
    public VersionVector seenByActive() {
        return seenByActive;
    }

    /** Returns whether a replica may lack events of {@link #seenByActive}. */
    public boolean isLeftOut(ReplicaId replica) {
        return leftOut.test(replica);
    }

    /** Returns whether no replica, not even one that is left out, can be of 0.1.0 or 0.2.0. */
    public boolean areAllCurrent() {
        return releases == Releases.CURRENT;
    }

    /** Returns the same for a cluster without replicas of 0.1.0 and 0.2.0. */
    public Stability ofCurrentReplicas() {
        return new Stability(
                seenByAll, seenByActive, leftOut, watermark, hasOwnTimes, isRenumbered, Releases.CURRENT, sweep);
    }

    /** Returns whether a replica of 0.1.0 or 0.2.0 is known to take part. */
    public boolean hasOlderReplicas() {
        return releases == Releases.MIXED;
    }

    /** Returns the same for a cluster with such a replica. */
    public Stability withOlderReplicas() {
        return new Stability(
                seenByAll, seenByActive, leftOut, watermark, hasOwnTimes, isRenumbered, Releases.MIXED, sweep);
    }

    /** Returns the same for an object that takes writes with times of their own, none of them before the watermark. */
    public Stability withWatermark(HybridTimestamp time) {
        return new Stability(
                seenByAll, seenByActive, leftOut, watermark.max(time), true, isRenumbered, releases, sweep);
    }

    /** Returns the same for an object that numbers its events itself. Events of a log, with their own times, may reach it. */
    public Stability renumbered(VersionVector ofAll, VersionVector ofActive) {
        return new Stability(ofAll, ofActive, leftOut, watermark, true, true, releases, sweep);
    }

    /** Returns whether this is for an operation-based object of a replica, see {@link #renumbered}. */
    public boolean isRenumbered() {
        return isRenumbered;
    }

    /** Returns the same for one object, which is compacted in portions. */
    public Stability in(Sweep progress) {
        return new Stability(
                seenByAll, seenByActive, leftOut, watermark, hasOwnTimes, isRenumbered, releases, progress);
    }

    /** Returns the time before which the application writes nothing any more. */
    public HybridTimestamp watermark() {
        return watermark;
    }

    /** Returns whether the application has promised that nothing at all comes late, as it does when it passes the versions. */
    public boolean isFinal() {
        return watermark.equals(HybridTimestamp.MAX);
    }

    /**
     * Returns whether no late write is expected that a removal would have to overrule. A replica gives its removals a time whose counter
     * is not 0, so such a time is an {@code Instant} of the application, or comes from an older release.
     */
    public boolean mayForgetRemovalAt(HybridTimestamp time) {
        return time.compareTo(watermark) < 0 || (!hasOwnTimes && time.counter() != 0);
    }

    /**
     * Returns whether all active replicas have seen a change that has left no dot, such as the reset of a count. The first call for a
     * dot records it; a later compaction gets true once all that the object had then is stable.
     *
     * @param origin with {@code event}, a dot that identifies the changed part
     */
    public boolean isSettled(ReplicaId origin, long event) {
        return sweep.isSettled(origin, event);
    }

    /** Returns what selects the traces that stay although they could be dropped. */
    public Sweep.Reserve reserve() {
        return isRenumbered ? Sweep.Reserve.NONE : sweep.reserve();
    }

    /** Visits the next portion of a table's rows, downwards. The action may remove its row, and compact a table inside it. */
    public void forEachRow(int rows, IntConsumer action) {
        sweep.forEachRow(rows, action);
    }

    /** Replaces the stores in the next portion of a map's rows. The function returns its argument, or a smaller store. */
    public <K, S extends DotStore<S>> DotMap<K, S> compactRows(
            DotMap<K, S> map, DotStore.Owner editor, BiFunction<K, S, S> compaction) {
        Map<K, S> smaller = new LinkedHashMap<>();
        forEachRow(map.size(), row -> {
            S before = map.store(row);
            S after = compaction.apply(map.key(row), before);
            if (after != before) {
                smaller.put(map.key(row), after);
            }
        });
        DotMap<K, S> result = map;
        for (Map.Entry<K, S> row : smaller.entrySet()) {
            result = result.put(row.getKey(), row.getValue(), editor);
        }
        return result;
    }

    /** Reports work that was not done by {@link #forEachRow}, in elements visited. It lengthens the pause before the next compaction. */
    public void spent(long elements) {
        sweep.spent(elements);
    }
}
