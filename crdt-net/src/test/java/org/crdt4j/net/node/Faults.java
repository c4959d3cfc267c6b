// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.EnumSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The faults of a simulated environment.
 *
 * @param loss the share of frames that get lost, from 0 to 1
 * @param duplication the share of fresh deltas and digests that arrive twice
 * @param reorder the share of replica messages that are overtaken by others
 * @param damage the share of frames in which a bit is changed
 * @param fastestNanos the shortest time that a frame takes
 * @param slowestNanos the longest; a slow node takes longer
 * @param bufferBytes how many bytes may be in transit on a connection before the sender waits
 * @param skewMillis how far a clock may deviate from the true time, in either direction
 * @param rate the share of steps of a schedule in which an incident happens
 * @param incidents the possible incidents
 */
record Faults(
        double loss,
        double duplication,
        double reorder,
        double damage,
        long fastestNanos,
        long slowestNanos,
        int bufferBytes,
        long skewMillis,
        double rate,
        Set<Incident> incidents) {

    /** An incident that affects a node. */
    enum Incident {
        /** Messages from it to another node get lost, while the other direction works; or this ends. */
        ONE_WAY_CUT,
        /** A partition separates some nodes from the others, or ends. */
        TWO_WAY_CUT,
        /** It stops at once and restarts later, with all stored data. */
        CRASH,
        /** The power fails while it writes: the last record may be complete, missing or partial. */
        TORN_TAIL,
        /** It restarts with an empty disk. */
        LOST_DISK,
        /** It restarts with an earlier state of its disk. */
        RESTORED_BACKUP,
        /** A copy of its disk starts as another node. */
        CLONED_DISK,
        /** Its clock jumps ahead or back, possibly by years, or is corrected. */
        CLOCK_JUMP,
        /** It becomes slow, or fast again. */
        SLOW_PEER,
        /** A stranger sends it invalid frames. */
        HOSTILE_FRAME
    }

    /** A network without faults, and delays of up to 20 ms. */
    static Faults none() {
        return new Faults(0, 0, 0, 0, 100_000, 20_000_000, 64 << 10, 0, 0, Set.of());
    }

    /** Draws a few faults of each kind; in some schedules many. */
    static Faults draw(RandomGenerator random) {
        boolean wild = random.nextInt(4) == 0;
        return new Faults(
                random.nextDouble(wild ? 0.3 : 0.05),
                random.nextDouble(wild ? 0.3 : 0.05),
                random.nextDouble(wild ? 0.5 : 0.1),
                random.nextInt(4) == 0 ? 0.002 : 0,
                100_000,
                random.nextLong(1_000_000, wild ? 400_000_000 : 20_000_000),
                random.nextBoolean() ? 64 << 10 : 1 << 10,
                random.nextLong(20_000),
                wild ? 0.2 : 0.1,
                EnumSet.allOf(Incident.class));
    }

    Faults withLoss(double newLoss) {
        return new Faults(
                newLoss,
                duplication,
                reorder,
                damage,
                fastestNanos,
                slowestNanos,
                bufferBytes,
                skewMillis,
                rate,
                incidents);
    }

    Faults withDelays(long newFastestNanos, long newSlowestNanos) {
        return new Faults(
                loss,
                duplication,
                reorder,
                damage,
                newFastestNanos,
                newSlowestNanos,
                bufferBytes,
                skewMillis,
                rate,
                incidents);
    }

    Faults withIncidents(double newRate, Set<Incident> newIncidents) {
        return new Faults(
                loss,
                duplication,
                reorder,
                damage,
                fastestNanos,
                slowestNanos,
                bufferBytes,
                skewMillis,
                newRate,
                Set.copyOf(newIncidents));
    }
}
