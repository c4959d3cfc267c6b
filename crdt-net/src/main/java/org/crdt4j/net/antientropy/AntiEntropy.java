// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.antientropy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * Schedules digests. A digest describes what a replica has; the peer answers only if its own state differs. Digests thus recover lost
 * changes, and cost a few dozen bytes where nothing was lost.
 *
 * <p>Each round sends a digest to a random peer and to the peer that was compared least recently. Random choice spreads changes in a
 * logarithmic number of rounds; the second choice bounds how long any pair can differ. While nothing changes the interval doubles up to a
 * maximum; any change resets it. Every interval is jittered by a fifth, so that nodes do not synchronise their rounds.
 *
 * <p>A delta that follows a missing one indicates a loss. The peer that sent it gets a digest soon: not at once, because the missing delta
 * may still arrive by another route, and at most four times an interval, however much is missing.
 *
 * <p>A peer that is sending an answer gets no further digest, which would only request the same data again. Only one peer is asked at a
 * time: after a partition most peers have the same missing changes, and each would send all of them. The other peers are compared first
 * once that answer is complete or has stalled.
 *
 * <p>Not thread-safe. Times are in nanoseconds. Epidemic anti-entropy is due to Demers et al., "Epidemic algorithms for replicated database
 * maintenance", 1987.
 */
public final class AntiEntropy {

    /**
     * The intervals of the rounds.
     *
     * @param interval the interval between rounds while things change
     * @param most the longest interval, reached when nothing has changed for long
     * @param answer how long a peer that is answering may pause before it gets a digest again
     */
    public record DigestTiming(long interval, long most, long answer) {

        /** Checks that the intervals are positive and in order. */
        public DigestTiming {
            if (interval <= 0 || most < interval || answer <= 0) {
                throw new IllegalArgumentException("intervals must be positive and in order: every " + interval + " to "
                        + most + " ns, answers " + answer);
            }
        }
    }

    /** A digest for a missing delta is sent after this part of an interval. */
    private static final int SOON = 32;

    /** The most such digests in one interval. */
    private static final int MAX_PER_INTERVAL = 4;

    /** Another peer may be asked after this part of the answer timeout without a further part of the answer. */
    private static final int STALL_TIMEOUT_DIVISOR = 5;

    private static final class PeerTimes {
        private final ReplicaId id;
        private final long linkedAt;
        private long compared;
        private long answeringUntil;

        /** When the last digest was sent to it. */
        private long askedAt;

        /** Whether it failed to answer a request in time; until it answers, requests to other peers do not wait for it. */
        private boolean owes;

        PeerTimes(ReplicaId id, long now) {
            this.id = id;
            linkedAt = now;
            compared = now;
            answeringUntil = now;
            askedAt = now;
        }
    }

    private final DigestTiming pace;
    private final RandomGenerator random;
    private final Predicate<ReplicaId> isBusy;
    private final SortedMap<ReplicaId, PeerTimes> peers = new TreeMap<>();
    private long interval;
    private long dueAt;

    private boolean isCompared;
    private boolean hasHadAnswer;

    /** The peer that gets a digest outside the rounds, at {@code sourceDueAt}; null if there is none. */
    private @Nullable PeerTimes source;

    private long sourceDueAt = Long.MAX_VALUE;
    private long quietUntil;

    /** The peer that was asked for missing changes. Others wait until {@code askedUntil}, at the latest until {@code askedAtMostUntil}. */
    private @Nullable PeerTimes asked;

    /** The pause after the last refusal, which ends at {@code refusedUntil}. */
    private long refusalPause;

    private long refusedUntil = Long.MIN_VALUE;

    /* A peer that is busy has said several times what it has before it comes to the question. So it is asked again only after an interval, as its question may have
     * been lost, then after twice as long, and not at all while its answer comes. */
    private long askAgainAt;
    private long askPause;
    private boolean isAnswerComing;

    private long askedUntil;
    private long askedAtMostUntil;

    /**
     * Starts with no peer; the first round is due after one interval.
     *
     * @param pace the intervals
     * @param random picks peers and jitter
     * @param isBusy whether this node is sending an answer to a peer; a digest to that peer would only make it request the same again, so
     * the digest waits
     * @param now the time
     */
    public AntiEntropy(DigestTiming pace, RandomGenerator random, Predicate<ReplicaId> isBusy, long now) {
        this.pace = pace;
        this.random = random;
        this.isBusy = isBusy;
        interval = pace.interval();
        dueAt = now + jittered(interval);
        quietUntil = now;
    }

    /**
     * Adds a peer that got a link, or a new one. The first digest is sent together with the link, not by this class; the peer gets a moment
     * to answer it before the next one.
     *
     * @param now the time
     */
    public void linked(ReplicaId peer, long now) {
        unlinked(peer);
        peers.put(peer, new PeerTimes(peer, now));
    }

    /** Removes a peer that lost its link. */
    public void unlinked(ReplicaId peer) {
        PeerTimes gone = peers.remove(peer);
        if (gone != null && gone == source) {
            source = null;
            sourceDueAt = Long.MAX_VALUE;
        }
        if (gone != null && gone == asked) {
            asked = null;
        }
    }

    /**
     * Returns whether to ask a peer now for changes that are missing here. If not, it gets a digest soon.
     *
     * @param peer a peer that has the changes
     * @param now the time
     * @return false while another peer is answering
     */
    public boolean mayAsk(ReplicaId peer, long now) {
        PeerTimes known = peers.get(peer);
        if (known == null) {
            return false;
        }
        if (asked != null && now < askedUntil) {
            if (asked == known) {
                return mayAskAgain(now);
            }
            known.compared = Long.MIN_VALUE;
            return false;
        }
        if (asked != null) {
            asked.owes = true;
        }
        asked = known.owes ? null : known;
        askedUntil = now + pace.answer() / STALL_TIMEOUT_DIVISOR;
        askedAtMostUntil = now + pace.answer();
        isAnswerComing = false;
        askPause = pace.interval();
        askAgainAt = now + askPause;
        return true;
    }

    private boolean mayAskAgain(long now) {
        if (isAnswerComing || now < askAgainAt) {
            return false;
        }
        askPause *= 2;
        askAgainAt = now + askPause;
        return true;
    }

    /**
     * Returns to the shortest interval, because something changed here or at a peer.
     *
     * @param now the time
     * @return whether the next round comes earlier than it would have
     */
    public boolean changed(long now) {
        if (interval == pace.interval()) {
            return false;
        }
        interval = pace.interval();
        long before = dueAt;
        dueAt = Math.min(dueAt, Math.max(refusedUntil, now + jittered(interval)));
        return dueAt < before;
    }

    /**
     * Pauses requests after an answer contained data that is refused here. Every peer's answer would contain it again, so the pause is one
     * interval at first and doubles with each refusal up to the longest interval.
     *
     * @param now the time
     * @return the time before which no peer is to be asked
     */
    public long refused(long now) {
        if (now >= refusedUntil) {
            boolean isOver = refusalPause == 0 || now - refusedUntil > 2 * pace.most();
            refusalPause = isOver ? pace.interval() : Math.min(2 * refusalPause, pace.most());
            refusedUntil = now + refusalPause;
            dueAt = Math.max(dueAt, refusedUntil);
        }
        return refusedUntil;
    }

    /**
     * Returns whether requests are paused after a refusal.
     *
     * @param now the time
     * @return true until the time that {@link #refused} returned
     */
    public boolean isRefusing(long now) {
        return now < refusedUntil;
    }

    /**
     * Schedules a digest for a peer that has sent a delta whose predecessor is missing here.
     *
     * @param now the time
     * @return whether the next deadline is earlier than before
     */
    public boolean missed(ReplicaId peer, long now) {
        PeerTimes known = peers.get(peer);
        if (known == null || known == source || (source != null && !isOccupied(source, now))) {
            return false;
        }
        if (source != null) {
            // That peer may take long, and must not delay this one.
            source.compared = Long.MIN_VALUE;
        }
        source = known;
        sourceDueAt = Math.max(now + jittered(pace.interval() / SOON), quietUntil);
        return sourceDueAt < dueAt;
    }

    /**
     * Schedules a digest for a peer that may have changes which are lost, or only still in transit. None is sent if the peer got one within
     * the last two delays: its own digest was then the reply, so it knows what is missing.
     *
     * @param delay how long changes are in transit
     * @param now the time
     * @return whether the next deadline is earlier than before
     */
    public boolean compareAfter(ReplicaId peer, long delay, long now) {
        PeerTimes known = peers.get(peer);
        if (known == null || source != null || now - known.askedAt < 2 * delay) {
            return false;
        }
        source = known;
        sourceDueAt = Math.max(now + delay, quietUntil);
        return sourceDueAt < dueAt;
    }

    /**
     * Notes that a peer has been compared, because its digest or the end of its answer arrived.
     *
     * @param now the time
     */
    public void compared(ReplicaId peer, long now) {
        PeerTimes known = peers.get(peer);
        if (known != null) {
            known.compared = now;
            known.answeringUntil = now;
        }
    }

    /** Notes that a peer got a digest for another reason, so the next round needs no random peer. */
    public void comparedOtherwise() {
        isCompared = true;
    }

    /**
     * Notes that a peer has completed its answer. A peer that had to wait for this is compared next.
     *
     * @param now the time
     * @return whether the next deadline is earlier than before
     */
    public boolean answered(ReplicaId peer, long now) {
        compared(peer, now);
        PeerTimes known = peers.get(peer);
        if (known != null) {
            known.owes = false;
        }
        if (known == null || known != asked) {
            return false;
        }
        asked = null;
        hasHadAnswer = true;
        PeerTimes next = peers.values().stream()
                .min(Comparator.comparingLong(other -> other.compared))
                .orElseThrow();
        return next.compared == Long.MIN_VALUE && missed(next.id, now);
    }

    /**
     * Notes that a part of an answer arrived and more will follow.
     *
     * @param now the time
     */
    public void answering(ReplicaId peer, long now) {
        PeerTimes known = peers.get(peer);
        if (known != null) {
            known.answeringUntil = now + pace.answer();
        }
        if (known == asked) {
            isAnswerComing = true;
            askedUntil = Math.min(now + pace.answer() / STALL_TIMEOUT_DIVISOR, askedAtMostUntil);
        }
    }

    /**
     * Asks no other peer while the answer of this one goes on, however long it has taken. That is for the first transfer, in which every
     * peer would send all data. Later, a slow peer must not delay what the others have.
     *
     * @param now the time at which some of the answer has arrived
     */
    public void waitFor(ReplicaId peer, long now) {
        PeerTimes known = peers.get(peer);
        if (known != null && known == asked) {
            askedUntil = now + pace.answer();
        }
    }

    /** Returns whether any peer has completed an answer that it was asked for. */
    public boolean hasHadAnswer() {
        return hasHadAnswer;
    }

    /**
     * Returns the peers that get a digest now, and marks them as compared.
     *
     * @param now the time
     * @return up to two peers if a round is due, and possibly one peer whose deltas have a gap
     */
    public List<ReplicaId> due(long now) {
        List<ReplicaId> chosen = now < dueAt ? new ArrayList<>(1) : round(now);
        PeerTimes peer = source;
        if (peer != null && now >= sourceDueAt) {
            quietUntil = now + jittered(pace.interval() / MAX_PER_INTERVAL);
            if (isOccupied(peer, now)) {
                sourceDueAt = quietUntil;
                return chosen;
            }
            source = null;
            sourceDueAt = Long.MAX_VALUE;
            if (!chosen.contains(peer.id)) {
                chosen.add(peer.id);
                peer.compared = now;
                peer.askedAt = now;
            }
        }
        return chosen;
    }

    private boolean isOccupied(PeerTimes peer, long now) {
        boolean isAsked = peer == asked && now < askedUntil;
        return isAsked || peer.answeringUntil > now || isBusy.test(peer.id);
    }

    /* The answer to its first digest may still be in transit. */
    private boolean isFresh(PeerTimes peer, long now) {
        return now < peer.linkedAt + pace.interval() / MAX_PER_INTERVAL;
    }

    private List<ReplicaId> round(long now) {
        interval = Math.min(2 * interval, pace.most());
        dueAt = now + jittered(interval);
        List<PeerTimes> idle = peers.values().stream()
                .filter(peer -> !isOccupied(peer, now) && !isFresh(peer, now))
                .toList();
        List<ReplicaId> chosen = new ArrayList<>(3);
        if (idle.isEmpty()) {
            return chosen;
        }
        if (!isCompared) {
            choose(idle.get(random.nextInt(idle.size())), chosen, now);
        }
        isCompared = false;
        PeerTimes oldest = idle.stream()
                .min(Comparator.comparingLong(peer -> peer.compared))
                .orElseThrow();
        if (!chosen.contains(oldest.id)) {
            choose(oldest, chosen, now);
        }
        return chosen;
    }

    private static void choose(PeerTimes peer, List<ReplicaId> chosen, long now) {
        chosen.add(peer.id);
        peer.compared = now;
        peer.askedAt = now;
    }

    /** Returns when the next digest is due. */
    public long deadline() {
        return Math.min(dueAt, sourceDueAt);
    }

    private long jittered(long span) {
        long fifth = span / 5;
        return span - fifth + random.nextLong(2 * fifth + 1);
    }
}
