// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Reaction;

/**
 * The latest deltas: when they became known here, and which of them are still in transit to peers. On slow links two replicas always differ
 * by those when they compare; whatever else a peer lacks was lost. Bounded. Not thread-safe.
 */
public final class FreshDeltas {
    private static final int MAX_DELTAS = 1024;

    /** Shorter transit times are ignored when replicas compare. */
    private static final long SLOW_NANOS = 100_000_000;

    private static final int MAX_VERSIONS = 32;
    private static final long APART_NANOS = 100_000_000;

    /** A version has an entry for each retired replica. Of long ones fewer are kept, further apart, but at least two. */
    private static final int MAX_ENTRIES = 1 << 15;

    /** Local deltas are kept for newly linked peers: for how long, how many, and up to which size. */
    private static final long FRESH_NANOS = 2_000_000_000;

    private static final int MAX_FRESH = 32;
    private static final int FRESH_BYTES = 1 << 10;

    private static final class Fresh {
        private final long time;
        private final byte[] body;

        Fresh(long time, byte[] body) {
            this.time = time;
            this.body = body;
        }
    }

    private record Known(long time, VersionVector version) {}

    private final Distances distances;
    private final Collection<ReplicaId> peers;

    /** The times of the latest deltas; that of delta n is at n modulo the length, which grows up to {@link #MAX_DELTAS}. */
    private long[] times = new long[16];

    private long deltas;
    private final Deque<Known> versions = new ArrayDeque<>();
    private final Deque<Fresh> made = new ArrayDeque<>();

    long followUps;

    FreshDeltas(Distances distances, Collection<ReplicaId> peers) {
        this.distances = distances;
        this.peers = peers;
    }

    void add(long now) {
        if (deltas == times.length && times.length < MAX_DELTAS) {
            times = Arrays.copyOf(times, 2 * times.length);
        }
        times[place(deltas++)] = now;
    }

    private int place(long delta) {
        return (int) delta & (times.length - 1);
    }

    /* limited by the times that are kept */
    private int since(long time) {
        int count = 0;
        while (count < Math.min(deltas, times.length) && times[place(deltas - 1 - count)] >= time) {
            count++;
        }
        return count;
    }

    /** Adds the delta of a local update. */
    void made(byte[] body, long now) {
        if (body.length <= FRESH_BYTES) {
            if (made.size() >= MAX_FRESH) {
                made.remove();
            }
            made.add(new Fresh(now, body));
        }
    }

    /** Returns the local deltas of the last moments. */
    List<byte[]> fresh(long now) {
        made.removeIf(delta -> now - delta.time > FRESH_NANOS);
        return made.stream().map(delta -> delta.body).toList();
    }

    /**
     * Returns how many digests were sent because a push may have been lost.
     *
     * @return the number since the start
     */
    public long followUps() {
        return followUps;
    }

    /**
     * Returns how long it takes until a delta of this node or of a peer has most probably reached the other one.
     *
     * @return the time, 0 if links are fast enough to ignore it
     */
    public long delay() {
        long delay = 3 * distances.usual(peers);
        return delay < SLOW_NANOS ? 0 : delay;
    }

    /**
     * Returns whether a peer may lack only changes that are in transit to it.
     *
     * @param seen the versions of the peer, when it last reported it, and of this node at that time
     * @param now the time
     * @return false if something was lost, too much is missing, or the link to the peer is fast
     */
    public boolean isUnderWay(ReplicaId peer, Reaction.Seen seen, long now) {
        remember(seen.here(), now);
        long distance = distances.to(peer);
        long sentBefore = now - delay() - distance;
        return 3 * distance >= SLOW_NANOS
                && seen.unseen() <= since(sentBefore)
                && seen.sender().covers(knownAt(sentBefore));
    }

    private void remember(VersionVector version, long now) {
        int most = Math.max(2, Math.min(MAX_VERSIONS, MAX_ENTRIES / Math.max(1, version.size())));
        if (versions.isEmpty() || now - versions.getLast().time() >= APART_NANOS * MAX_VERSIONS / most) {
            while (versions.size() >= most) {
                versions.remove();
            }
            versions.add(new Known(now, version));
        }
    }

    int versionsKept() {
        return versions.size();
    }

    /* A lower bound of the version; empty if no version of that time is kept. */
    private VersionVector knownAt(long time) {
        Iterator<Known> latestFirst = versions.descendingIterator();
        while (latestFirst.hasNext()) {
            Known known = latestFirst.next();
            if (known.time() <= time) {
                return known.version();
            }
        }
        return VersionVector.empty();
    }
}
