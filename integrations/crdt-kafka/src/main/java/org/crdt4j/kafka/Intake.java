// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Replica;
import org.jspecify.annotations.Nullable;

/** Takes the records of a log of changes into a replica, and knows up to where all of them are reflected there. Thread-safe. */
final class Intake {

    /* What a replica refuses, as a change of the future while its clock is slow, is kept here and tried again. No marker may pass it before. */

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");

    /** Takes what concerns the changes of this process. */
    interface Own {

        /** A change was read back, and counts. */
        void readBack(long event, boolean isBundle);

        /** Records were passed over, so own changes among them will not be read back. */
        void skipped();

        /** Another process has taken over the identity. */
        void displaced();
    }

    /* without a message it is nothing that this release can read */
    @SuppressWarnings("ArrayRecordComponent") // a carrier; these are never compared
    private record Late(long offset, byte @Nullable [] message) {}

    private final int partition;
    private final Replica replica;
    private final Footprint footprint;
    private final Own own;
    private final Lives lives = new Lives();
    private final OpenBundles bundles = new OpenBundles();
    private final List<Late> late = new ArrayList<>();
    private long lateSince;
    private long retryAt = System.nanoTime();
    private long position;
    private int epoch = -1;
    private @Nullable ReplicaId identity;
    private int life = -1;
    private long bornAt = Long.MAX_VALUE;
    private long refused;
    private boolean over;

    Intake(int partition, Replica replica, Footprint footprint, Own own) {
        this.footprint = footprint;
        this.partition = partition;
        this.replica = replica;
        this.own = own;
    }

    /** Says under which life this process acts. */
    synchronized void actAs(Birth birth) {
        identity = birth.identity();
        life = birth.life();
        bornAt = birth.offset();
    }

    /** Whether a life that has been read is still the newest one. */
    synchronized boolean isNewest(Birth birth) {
        return lives.isNewest(birth.identity(), birth.life());
    }

    /** Goes on behind the states that a marker stands for; they have to be in the replica. */
    synchronized void begin(Marker marker) {
        if (over) {
            return;
        }
        lives.begin(marker.lives());
        bundles.clear();
        late.clear();
        epoch = marker.epoch();
        moveTo(marker.next());
        ReplicaId mine = identity;
        if (mine != null && bornAt < marker.next() && !lives.isNewest(mine, life)) {
            displace();
        } else if (mine != null) {
            own.skipped(); // the version of the marker confirms nothing: it may count the events of a later life
        }
    }

    synchronized void take(ConsumerRecord<byte[], byte[]> record) {
        if (over) {
            return; // the numbers of the next life are not those of the changes here
        }
        ChangeKey key = ChangeKey.parse(record.key());
        ReplicaId born = key.identity();
        if (born != null) {
            lives.add(new Birth(record.offset(), born, key.life()));
            if (born.equals(identity) && key.life() == life) {
                bornAt = record.offset();
            } else if (born.equals(identity) && record.offset() > bornAt) {
                displace();
            }
        } else if (key.kind() != ChangeKey.Kind.UNKNOWN) {
            takeChange(record, key);
        } else if (record.key() != null) {
            keep(record.offset(), null, "its key is not known here: update this instance");
        } // one without a key was not written by this library
        epoch = record.leaderEpoch().orElse(epoch);
        moveTo(record.offset() + 1);
    }

    private void displace() {
        stop();
        own.displaced();
    }

    /** Takes nothing any more. */
    synchronized void stop() {
        over = true;
        notifyAll();
    }

    private void takeChange(ConsumerRecord<byte[], byte[]> record, ChangeKey key) {
        boolean counts = lives.isNewest(key.life());
        byte[] message = record.value();
        Bundle place = Bundle.of(record.headers());
        if (place != null) {
            OpenBundles.Taken taken = bundles.take(record, place, counts);
            counts = taken.counts();
            message = taken.message();
        }
        if (!counts) {
            return;
        }
        if (key.life() == life) { // the replica has it; only now is it certain that it counts
            if (place == null || place.isLast()) {
                own.readBack(key.event(), place != null);
            }
        } else if (message != null) {
            footprint.add(message.length);
            List<byte[]> messages = key.kind() == ChangeKey.Kind.PACK ? Pack.split(message) : List.of(message);
            if (messages == null) {
                keep(record.offset(), null, "it is damaged");
            } else {
                messages.forEach(each -> receiveOrKeep(record.offset(), each));
            }
        }
    }

    private void receiveOrKeep(long offset, byte[] message) {
        String reason = receive(message);
        if (reason != null) {
            keep(offset, message, reason);
        }
    }

    /* null if all of it is in place */
    private @Nullable String receive(byte[] message) {
        if (over) {
            return null;
        }
        try {
            Reaction reaction = replica.receive(message);
            return switch (reaction.outcome()) {
                case APPLIED -> null;
                case WAITING -> "it builds on a change that has not come";
                case REFUSED ->
                    String.valueOf(reaction.refusals().get(0).reason().getMessage());
            };
        } catch (DuplicateReplicaException twice) { // the birth of the other process was passed over
            displace();
            return null;
        } catch (RuntimeException refusal) { // also from a type of the application
            return refusal.toString();
        }
    }

    private void keep(long offset, byte @Nullable [] message, String reason) {
        if (late.isEmpty()) {
            lateSince = System.nanoTime();
        }
        late.add(new Late(offset, message));
        refused++;
        if (Long.bitCount(refused) == 1) {
            LOGGER.log(
                    Level.WARNING,
                    "partition {0}: change {1} cannot be taken yet, and is tried again ({2} so far): {3}",
                    partition,
                    Long.toString(offset),
                    refused,
                    reason);
        }
    }

    /** Takes a part of the states. The changes that it stands for are not read, so all of it has to be taken. */
    synchronized void takeState(byte[] message) {
        footprint.add(message.length);
        String reason = receive(message);
        if (reason != null) {
            throw new KafkaObjectsException(
                    Reason.DATA_MISSING, "the states of partition " + partition + " cannot be taken here: " + reason);
        }
    }

    /** Tries again what could not be taken. */
    synchronized void retry() {
        if (!late.isEmpty()) {
            late.removeIf(each -> each.message != null && receive(each.message) == null);
        }
    }

    /** The same, but at most a tenth of the time: a long backlog must not hold up other shards. */
    synchronized void retryIfDue() {
        long start = System.nanoTime();
        if (start - retryAt >= 0) {
            retry();
            retryAt = start + 10 * (System.nanoTime() - start);
        }
    }

    /** Does something while no record is taken. */
    synchronized <R> R paused(Supplier<R> work) {
        return work.get();
    }

    synchronized boolean isComplete() {
        return late.isEmpty() && bundles.isEmpty();
    }

    synchronized boolean hasOpenBundles() {
        return !bundles.isEmpty();
    }

    synchronized int late() {
        return late.size();
    }

    /** Whether something has waited for so long that the states may have what it waits for; says so once in that time. */
    synchronized boolean isStuck(long nanos) {
        long now = System.nanoTime();
        boolean isStuck = !late.isEmpty() && now - lateSince > nanos;
        if (isStuck) {
            lateSince = now;
        }
        return isStuck;
    }

    synchronized void moveTo(long offset) {
        position = offset;
        notifyAll();
    }

    /** Goes on where a log ends that has lost its end; what was read of that stays in the replica. */
    synchronized void goBack(long offset) {
        bundles.clear();
        epoch = -1;
        moveTo(offset);
    }

    synchronized long position() {
        return position;
    }

    /** The leader epoch of the last record; -1 if none is known. */
    synchronized int epoch() {
        return epoch;
    }

    /**
     * What a marker says of the changes.
     *
     * @param next all changes before this offset are reflected in the replica
     * @param epoch the leader epoch of the last of them, or a later one
     * @param lives the newest life of each identity there
     */
    record Reflected(long next, int epoch, Map<ReplicaId, Integer> lives) {}

    /** Refuses after {@link #stop}: since then the position has passed records that were not taken. */
    synchronized Reflected reflected() {
        checkTaking();
        long next = bundles.first(position);
        next = late.isEmpty() ? next : Math.min(next, late.get(0).offset);
        return new Reflected(next, epoch, lives.before(next));
    }

    private void checkTaking() {
        if (over) {
            throw new IllegalStateException("partition " + partition + " was closed or displaced meanwhile");
        }
    }

    /** Waits until all changes before an offset have been read. */
    synchronized void awaitPosition(long offset, long millis) throws InterruptedException, TimeoutException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (position < offset) {
            checkTaking();
            long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
            if (left <= 0) {
                throw new TimeoutException(
                        "partition " + partition + " was read up to " + position + ", not " + offset);
            }
            wait(left);
        }
    }
}
