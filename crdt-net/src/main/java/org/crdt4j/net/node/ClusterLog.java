// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.LongSupplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.internal.BoundedMap;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.platform.RetryingLock;

/**
 * Logs the state of the cluster, each change once: whether the node has any peer, and which members die and return. Part of the {@link
 * NodeLog}.
 */
final class ClusterLog implements NodeListener {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int REMEMBERED = 10_000;

    private final Logger logger;
    private final String name;
    private final LongSupplier now;
    private final Lock lock = new RetryingLock();

    /** Members that were seen alive: true while they are alive, false after they have died. */
    private final Map<ReplicaId, Boolean> known = new BoundedMap<>(REMEMBERED);

    private int links;
    private long aloneSince;
    private boolean toldAlone;
    private boolean toldFirst;

    ClusterLog(Logger logger, String name, LongSupplier now) {
        this.logger = logger;
        this.name = name;
        this.now = now;
        aloneSince = now.getAsLong();
    }

    @Override
    public void linked(ReplicaId peer, String peerName) {
        lock.lock();
        try {
            links++;
            // A peer that refuses this node closes each link at once, and the next one follows.
            boolean isNews = !toldFirst || toldAlone || now.getAsLong() - aloneSince >= TIMEOUT_NANOS;
            toldAlone = false;
            if (links == 1 && isNews) {
                toldFirst = true;
                logger.log(Level.INFO, "{0}: linked with a first peer, {1}", name, NodeLog.printable(peerName));
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void unlinked(ReplicaId peer, String peerName) {
        lock.lock();
        try {
            links--;
            aloneSince = now.getAsLong();
        } finally {
            lock.unlock();
        }
    }

    /** Notes that a seed did not answer. */
    void unreachable(Object seed, Exception e) {
        lock.lock();
        try {
            if (links > 0 || toldAlone || now.getAsLong() - aloneSince < TIMEOUT_NANOS) {
                return;
            }
            toldAlone = true;
            logger.log(
                    Level.WARNING,
                    "{0}: no peer for {1} s; no answer from {2}: {3}",
                    name,
                    TimeUnit.NANOSECONDS.toSeconds(now.getAsLong() - aloneSince),
                    seed,
                    NodeLog.printable(String.valueOf(e.getMessage())));
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void memberChanged(MemberStatus member) {
        lock.lock();
        try {
            Boolean before = known.get(member.id());
            if (member.state() == MemberState.LEFT) {
                known.remove(member.id());
            } else if (member.state() == MemberState.DEAD && Boolean.TRUE.equals(before)) {
                known.put(member.id(), false);
                tell(Level.WARNING, "{0}: {1} at {2} no longer answers, and is considered dead", member);
            } else if (member.state() == MemberState.ALIVE) {
                known.put(member.id(), true);
                if (Boolean.FALSE.equals(before)) {
                    tell(Level.INFO, "{0}: {1} at {2} is back", member);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private void tell(Level level, String format, MemberStatus member) {
        logger.log(level, format, name, NodeLog.printable(member.name()), member.address());
    }
}
