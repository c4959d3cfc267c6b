// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.ride;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExpiringMap;
import org.crdt4j.replica.ReplicatedMap;

/**
 * The vehicles as one dispatch centre knows them. Every centre accepts positions in any order, and shows a position that is a few seconds
 * old rather than none.
 *
 * <p>The time at which the vehicle was there decides, not the time of arrival: the newest position wins at every centre, so late and
 * repeated ones change nothing. Of two positions with the same time, all centres choose the same one. The vehicles currently on the road
 * are in a second map, where an entry expires unless it is renewed. Not thread-safe, but the replica is.
 */
public final class VehicleMap {

    /** How long a vehicle is shown after its last report. */
    public static final Duration LEASE = Duration.ofMinutes(5);

    /** The codec for the replica: it has {@link Fix} registered. */
    public static final Codec CODEC =
            Codec.builder().register(Fix.class, Codec.Builder.FIRST_ID).build();

    private final ReplicatedMap<String, Fix> last;
    private final ReplicatedExpiringMap<String, Fix> onTheRoad;

    /**
     * Creates the map of a centre.
     *
     * @param replica holds the map; opened with {@link #CODEC}
     */
    public VehicleMap(Replica replica) {
        last = replica.map("last");
        onTheRoad = replica.expiringMap("on-the-road");
    }

    /** The effect of a position. */
    public enum Outcome {
        /** It is the newest one of its vehicle so far. */
        APPLIED,
        /** It has the same time as the known one. */
        EQUAL,
        /** It is older than the known one. */
        STALE
    }

    /**
     * Reports a position.
     *
     * @param fix the position
     * @return its effect, as far as this centre knows
     */
    public Outcome report(String vehicle, Fix fix) {
        Optional<Fix> known = last.get(vehicle);
        int order = known.map(newest -> Long.compare(fix.epochSecond(), newest.epochSecond()))
                .orElse(1);
        if (order < 0) {
            return Outcome.STALE; // the map would ignore it anyway; this saves the message
        }
        last.put(vehicle, fix, HybridTimestamp.of(fix.epochSecond() * 1_000, 0));
        onTheRoad.put(vehicle, fix, LEASE);
        return order == 0 ? Outcome.EQUAL : Outcome.APPLIED;
    }

    /**
     * Returns the last known position of each vehicle.
     *
     * @return all known vehicles, sorted by name
     */
    public SortedMap<String, Fix> last() {
        return new TreeMap<>(last.snapshot());
    }

    /**
     * Returns the vehicles to show now, with their last positions.
     *
     * @return the vehicles that have not expired, sorted by name
     */
    public SortedMap<String, Fix> shown() {
        return new TreeMap<>(onTheRoad.snapshot());
    }

    /** Removes vehicles that have not reported for a while. A node does this by itself. */
    public void tidy() {
        onTheRoad.expire();
    }
}
