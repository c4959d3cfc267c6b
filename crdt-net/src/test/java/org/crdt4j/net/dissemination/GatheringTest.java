// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import org.crdt4j.causality.ReplicaId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the pushes for one peer are written, on virtual time. */
final class GatheringTest {
    private static final long MICROSECOND = 1000;
    private static final ReplicaId PEER = ReplicaId.of(2);

    private final Outbox outbox = new Outbox(new Outbox.Capacity(400, 100_000, 1, 5));
    private final Dissemination dissemination =
            new Dissemination(ReplicaId.of(1), peer -> write(), (peer, message) -> true, peer -> 0);
    private final Queue<Long> queuedAt = new ArrayDeque<>();
    private long now;
    private long nextPoll = Long.MAX_VALUE;
    private int writes;
    private long longestDelay;

    GatheringTest() {
        dissemination.linked(PEER, outbox);
    }

    private void write() {
        writes += outbox.hasPushes() ? 1 : 0;
        while (outbox.poll() instanceof Outbox.Item.Push) {
            longestDelay = Math.max(longestDelay, now - queuedAt.remove());
        }
        nextPoll = outbox.gathering().nextPoll(now);
    }

    private void pass(long nanos) {
        long until = now + nanos;
        while (nextPoll <= until) {
            now = nextPoll;
            write();
        }
        now = until;
    }

    private void push(int bytes) {
        queuedAt.add(now);
        dissemination.spread(new byte[bytes], null, now);
    }

    private void stream(int pushes, long micros) {
        for (int i = 0; i < pushes; i++) {
            pass(micros * MICROSECOND);
            push(10);
        }
    }

    /* Each round waits until its pushes are written, and then for the answer of the peer. */
    private void dialogue(int rounds, int pushesInARound) {
        for (int round = 0; round < rounds; round++) {
            stream(pushesInARound, 0);
            pass(outbox.hasPushes() ? nextPoll - now : 0);
            pass(100 * MICROSECOND);
        }
    }

    @Test
    void pushesHalfAMillisecondApart_areWrittenAtOnce() {
        stream(100, 500);
        assertEquals(100, writes);
        assertEquals(0, longestDelay);
        assertEquals(Long.MAX_VALUE, nextPoll);
    }

    @Test
    void steadyStream_isWrittenOnceAMillisecond_andThenTheWriterSleeps() {
        stream(Gathering.STREAM + 5000, 200);
        pass(2 * Gathering.PAUSE_NANOS);
        assertEquals(Gathering.STREAM + 1001, writes);
        assertEquals(Gathering.PAUSE_NANOS, longestDelay);
        assertFalse(outbox.hasPushes());
        assertEquals(Long.MAX_VALUE, nextPoll);
    }

    @Test
    void streamWithRandomGaps_isGatheredToo() {
        long seed = 1;
        Random random = new Random(seed);
        for (int i = 0; i < 5000; i++) {
            stream(1, (long) (-200 * Math.log(1 - random.nextDouble())));
        }
        assertTrue(writes < 5000 / 3, writes + " writes with seed " + seed);
        assertTrue(longestDelay <= Gathering.PAUSE_NANOS, "seed " + seed);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void applicationThatWaitsForItsPeer_losesLittleTime(int pushesInARound) {
        dialogue(10_000, pushesInARound);
        assertTrue(now < 10_000 * 106 * MICROSECOND, now + " ns");
    }

    @Test
    void streamAfterADialogue_isGatheredAgain() {
        dialogue(10_000, 1);
        stream(Gathering.MAX_BACKOFF, 200);
        writes = 0;
        stream(1000, 200);
        assertEquals(200, writes, 1);
    }

    @Test
    void shortBursts_areEachGathered() {
        for (int burst = 0; burst < 100; burst++) {
            stream(50, 2);
            pass(10 * Gathering.PAUSE_NANOS);
        }
        assertEquals(100 * (Gathering.STREAM + 1), writes);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 10_000, 70_000})
    void pause_makesTheOutboxDropNothing(int bytes) {
        for (int i = 0; i < 1000; i++) {
            push(bytes);
        }
        pass(Gathering.PAUSE_NANOS);
        assertEquals(0, dissemination.collapses());
        assertTrue(queuedAt.isEmpty());
    }

    @Test
    void requestedDelta_isWrittenDuringAPause() {
        int large = Dissemination.OFFERED_BYTES + 1;
        push(large);
        stream(10, 10);
        assertTrue(outbox.hasPushes());
        queuedAt.add(now);
        dissemination.grafted(PEER, Recent.id(new byte[large]));
        assertTrue(queuedAt.isEmpty());
    }
}
