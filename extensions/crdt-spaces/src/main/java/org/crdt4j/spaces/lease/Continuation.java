// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.lease;

import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.platform.Hex;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * Says that a process has continued a leased replica ID in a space. Its mark is stored together with the first events of that process.
 *
 * <p>A signed version has a stamp that is at least that of each continuation whose events it has. So a continuation with a later stamp has made
 * none of those events. If it begins below that version all the same, the store has lost events and has given their numbers to others. A wrong
 * clock can hide that, but cannot feign it.
 *
 * @param lastEvent the last event of the replica ID that the process has found in the log
 * @param stamp the time at which it has read that log, in hundredths of a second
 */
public record Continuation(ReplicaId replicaId, long lastEvent, long stamp) {

    /** The size of a stamp, which suffices until the year 2318. */
    public static final int STAMP_BYTES = 5;

    private static final long LAST_STAMP = (1L << (Byte.SIZE * STAMP_BYTES)) - 1;
    private static final String PREFIX = "continued/1/";

    /* for each replica ID; a restore that no device has shown after so many further starts stays unnoticed */
    private static final int KEPT = 100;
    private static final int PAGE = 1_000;

    /** Returns the stamp of the present time. */
    public static long stampOf(Clock clock) {
        return Math.max(0, Math.min(LAST_STAMP, clock.millis() / 10));
    }

    /** Whether it has given out numbers that a version with some stamp has for other events. */
    public boolean reuses(VersionVector version, long stampOfVersion) {
        return stamp > stampOfVersion && lastEvent < version.get(replicaId);
    }

    /** Returns its mark. The latest one has the first name. */
    public Map<String, byte[]> mark() {
        ByteBuffer value = ByteBuffer.allocate(3 * Long.BYTES);
        return Map.of(
                name(),
                value.putLong(replicaId.id()).putLong(lastEvent).putLong(stamp).array());
    }

    private String name() {
        return PREFIX + Hex.of(LAST_STAMP - stamp) + "/" + Hex.of(replicaId.id()) + "/" + Hex.of(lastEvent);
    }

    private static Continuation of(Store.Mark mark) {
        ByteBuffer value = ByteBuffer.wrap(mark.value());
        return new Continuation(ReplicaId.of(value.getLong()), value.getLong(), value.getLong());
    }

    /** Returns the latest ones of a space, the very latest first. */
    public static List<Continuation> latest(Store store, String space, int limit) {
        return page(store, space, "", limit);
    }

    /** Returns all of a space, the latest first. */
    public static List<Continuation> all(Store store, String space) {
        List<Continuation> page = latest(store, space, PAGE);
        List<Continuation> all = new ArrayList<>(page);
        while (page.size() == PAGE) {
            page = page(store, space, page.get(PAGE - 1).name(), PAGE);
            all.addAll(page);
        }
        return all;
    }

    private static List<Continuation> page(Store store, String space, String after, int limit) {
        return store.marks(space, PREFIX, after, limit).stream()
                .map(Continuation::of)
                .toList();
    }

    /**
     * Deletes the older marks of each replica ID. Each mark comes with an entry of the log, so it is enough to do this with each snapshot. A
     * replica ID gets no further ones once a restore is noticed, so its marks stay for the devices that come later.
     */
    public static void prune(Store store, String space, int generation) {
        Map<ReplicaId, Integer> counts = new HashMap<>();
        Map<String, byte @Nullable []> deletions = new HashMap<>();
        for (Continuation each : all(store, space)) {
            if (counts.merge(each.replicaId, 1, Integer::sum) > KEPT) {
                deletions.put(each.name(), null);
            }
        }
        if (!deletions.isEmpty()) { // no mark has the name of the prefix, so this depends only on the generation
            store.mark(space, generation, PREFIX, null, deletions);
        }
    }
}
