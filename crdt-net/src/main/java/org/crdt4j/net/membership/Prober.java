// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.membership.Sessions.Session;
import org.crdt4j.net.message.LinkMessage;
import org.jspecify.annotations.Nullable;

/**
 * Probes one member per period, in rounds of random order, so that each is probed within a bounded time: first directly, then through a few
 * relays, which report it if they get no answer either. Acts as a relay for other nodes. Not thread-safe.
 *
 * <p>Due to Das, Gupta and Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol", 2002. Any
 * message of a member counts as an answer, because over a byte stream the answer itself may wait behind a long message.
 */
final class Prober {
    /** The most pings for other nodes in progress; further requests are ignored. */
    private static final int MAX_RELAYED = 256;

    /**
     * One in this many probes goes to the next member of the round. The others go to peers that have been silent for long, which saves
     * separate pings on their links.
     */
    private static final int TURNS = 4;

    /** The most members without a link that are probed in one period, beside the member of that period. */
    private static final int MAX_EXTRA = 32;

    /** A member to probe soon, and since when it has been in doubt. */
    private record Doubt(ReplicaId member, long since) {}

    /** The probe of this period. */
    private static final class Probe {
        private final ReplicaId target;
        private final long doubtedSince;
        private final boolean linked;
        private final long token;
        private final long start;
        private long directUntil;
        private int asked;
        private int nacks;
        private boolean answered;

        Probe(Doubt doubt, boolean linked, long token, long start, long directUntil) {
            target = doubt.member;
            doubtedSince = doubt.since;
            this.linked = linked;
            this.token = token;
            this.start = start;
            this.directUntil = directUntil;
        }
    }

    /** A ping on behalf of another node. */
    private static final class Relayed {
        private final ReplicaId asker;
        private final long token;
        private long nackAt;

        Relayed(ReplicaId asker, long token, long nackAt) {
            this.asker = asker;
            this.token = token;
            this.nackAt = nackAt;
        }
    }

    /**
     * The functions that the prober calls.
     *
     * @param watched returns the members to probe
     * @param isWatched whether a member is among them
     * @param isSparse whether most members have no link to each other, so that relays can hardly help
     * @param send sends a message to a peer
     * @param stoodStill called when the link to a member has stalled for too long
     * @param release called when a member without a link is alive, and is monitored by others
     * @param accuse called when a member does not answer
     */
    record World(
            Supplier<List<ReplicaId>> watched,
            Predicate<ReplicaId> isWatched,
            BooleanSupplier isSparse,
            BiConsumer<ReplicaId, LinkMessage> send,
            Consumer<ReplicaId> stoodStill,
            Consumer<ReplicaId> release,
            Consumer<ReplicaId> accuse) {}

    private final ProbeTiming pace;
    private final Sessions sessions;
    private final LocalHealth health;
    private final RandomGenerator random;
    private final World world;
    private final Deque<ReplicaId> round = new ArrayDeque<>();
    private final Deque<Doubt> urgent = new ArrayDeque<>();
    private final Map<Long, Relayed> relayed = new LinkedHashMap<>();
    private @Nullable Probe probe;

    /** By token, the further probes of this period. One at a time would take minutes after many members have ended together. */
    private final Map<Long, Probe> extra = new LinkedHashMap<>();

    private int missed;
    private long nextAt;
    private long probes;
    private long indirect;

    Prober(ProbeTiming pace, Sessions sessions, LocalHealth health, RandomGenerator random, World world, long now) {
        this.pace = pace;
        this.sessions = sessions;
        this.health = health;
        this.random = random;
        this.world = world;
        nextAt = now + pace.period();
    }

    long probes() {
        return probes;
    }

    long indirectProbes() {
        return indirect;
    }

    /** Schedules a probe of a member that lost its link. That may mean nothing, so the member first gets some time to return. */
    void hint(ReplicaId member, long now) {
        doubt(member, now);
        if (probe == null) {
            nextAt = Math.min(nextAt, now + pace.timeout());
        }
    }

    private void doubt(ReplicaId member, long now) {
        if (urgent.stream().noneMatch(doubt -> doubt.member.equals(member))) {
            urgent.add(new Doubt(member, now));
        }
    }

    /** Processes the answer of a peer to a ping, after its session has noted the arrival. */
    void answered(ReplicaId from, long token) {
        if (probe != null && probe.token == token) {
            Session session = sessions.get(from);
            if (session != null && probe.linked && from.equals(probe.target) && !probe.answered) {
                session.roundTrip.measured(session.lastHeard() - probe.start);
            }
            probe.answered = true;
            return;
        }
        Probe further = extra.get(token);
        if (further != null) {
            further.answered = true;
        }
        Relayed mine = relayed.remove(token);
        if (mine != null) {
            world.send().accept(mine.asker, new LinkMessage.Pong(mine.token));
        }
    }

    /** Notes that a relay got no answer either. */
    void refused(long token) {
        Probe refused = probe != null && probe.token == token ? probe : extra.get(token);
        if (refused != null && refused.nacks < refused.asked) {
            refused.nacks++;
        }
    }

    /** Processes the request of a peer to ping a member that does not answer it. */
    void asked(ReplicaId asker, LinkMessage.PingRequest request, long now) {
        if (!sessions.contains(request.target())) {
            world.send().accept(asker, new LinkMessage.Nack(request.token()));
        } else if (relayed.size() < MAX_RELAYED) {
            long token = random.nextLong();
            long timeout = Math.max(pace.relayTimeout(), patience(request.target()));
            relayed.put(token, new Relayed(asker, request.token(), now + timeout));
            world.send().accept(request.target(), new LinkMessage.Ping(token));
        }
    }

    void tick(long now) {
        nack(now);
        if (probe != null && now >= probe.directUntil && probe.asked == 0) {
            if (!isAnswered(probe)) {
                askOthers(probe, now);
            }
            probe.directUntil = Long.MAX_VALUE;
        }
        if (now >= nextAt) {
            Probe over = probe;
            probe = null;
            if (over != null) {
                judge(over, now);
            }
            extra.values().forEach(further -> judgeExtra(further, now));
            extra.clear();
            begin(now);
        }
    }

    long deadline() {
        long deadline = probe == null ? nextAt : Math.min(nextAt, probe.directUntil);
        for (Relayed mine : relayed.values()) {
            deadline = Math.min(deadline, mine.nackAt);
        }
        return deadline;
    }

    /** Extends the deadlines after a time in which this node could not receive. */
    void postpone(long span) {
        nextAt += span;
        if (probe != null && probe.directUntil != Long.MAX_VALUE) {
            probe.directUntil += span;
        }
        relayed.values().forEach(mine -> mine.nackAt += span);
    }

    private void nack(long now) {
        Iterator<Relayed> each = relayed.values().iterator();
        while (each.hasNext()) {
            Relayed mine = each.next();
            if (mine.nackAt <= now) {
                each.remove();
                world.send().accept(mine.asker, new LinkMessage.Nack(mine.token));
            }
        }
    }

    private void begin(long now) {
        Doubt doubt = next(now);
        long period = health.stretch(pace.period());
        nextAt = now + (doubt == null ? pace.period() : period);
        if (doubt == null) {
            return;
        }
        probes++;
        ReplicaId target = doubt.member;
        boolean linked = sessions.contains(target);
        long timeout = Math.max(pace.timeout(), patience(target));
        long directUntil = linked ? now + health.stretch(timeout) : Long.MAX_VALUE;
        nextAt = Math.max(nextAt, linked ? directUntil : now);
        Probe begun = new Probe(doubt, linked, random.nextLong(), now, directUntil);
        probe = begun;
        if (linked) {
            ping(target, begun.token, now);
        } else {
            askOthers(begun, now);
            beginExtra(target, now);
        }
    }

    private void beginExtra(ReplicaId first, long now) {
        for (Iterator<Doubt> each = urgent.iterator(); each.hasNext() && extra.size() < MAX_EXTRA; ) {
            Doubt doubt = each.next();
            if (!doubt.member.equals(first)
                    && !sessions.contains(doubt.member)
                    && world.isWatched().test(doubt.member)) {
                each.remove();
                probes++;
                Probe further = new Probe(doubt, false, random.nextLong(), now, Long.MAX_VALUE);
                extra.put(further.token, further);
                askOthers(further, now);
            }
        }
    }

    /* Only a clear result counts. The health of this node is judged once in a period, by the first probe. */
    private void judgeExtra(Probe over, long now) {
        if (sessions.contains(over.target)) {
            health.cameBack(now - over.doubtedSince);
        } else if (over.answered) {
            world.release().accept(over.target);
        } else if (world.isWatched().test(over.target)) {
            boolean isClear = world.isSparse().getAsBoolean() ? isEnough(over, now) : over.nacks > 0 || over.asked == 0;
            if (isClear) {
                world.accuse().accept(over.target);
            } else {
                doubt(over.target, over.doubtedSince);
            }
        }
    }

    /* Also pings the member itself again if the relays probably have no link to it. */
    private void askOthers(Probe failing, long now) {
        indirect++;
        if (world.isSparse().getAsBoolean() && sessions.contains(failing.target)) {
            ping(failing.target, failing.token, now);
        }
        // The oldest link is usually that to the seed, which also has links to the members that cannot be dialed.
        List<ReplicaId> relays = world.isSparse().getAsBoolean() && !sessions.contains(failing.target)
                ? sessions.oldestAndOthers(ProbeTiming.RELAYS, random)
                : sessions.choose(ProbeTiming.RELAYS, peer -> !peer.equals(failing.target), random);
        failing.asked = relays.size();
        for (ReplicaId relay : relays) {
            // The round trip to the relay, and as much again for the relay's own ping.
            nextAt = Math.max(nextAt, now + 2 * patience(relay));
            world.send().accept(relay, new LinkMessage.PingRequest(failing.token, failing.target));
        }
    }

    /*
     * Decides whether a member that has not answered becomes a suspect. If the relays have not responded either, the fault is more likely
     * on this node. If they probably have no link to the member, they cannot help, and only time can tell: first the link has to close,
     * then no new one may follow. In both cases it takes several failed probes.
     */
    private void judge(Probe over, long now) {
        if (!world.isWatched().test(over.target)) {
            // The link was closed on purpose in the meantime, so the silence means nothing.
            missed = 0;
            return;
        }
        if (isAnswered(over)) {
            health.better();
            missed = 0;
            if (!over.linked && sessions.contains(over.target)) {
                health.cameBack(now - over.doubtedSince);
            } else if (!over.linked) {
                world.release().accept(over.target);
            }
            return;
        }
        health.worse(over.asked > 0 ? over.asked - over.nacks : 1);
        missed++;
        if (isEnough(over, now)) {
            missed = 0;
            world.accuse().accept(over.target);
        } else if (standsStill(over.target, now)) {
            world.stoodStill().accept(over.target);
        } else {
            urgent.addFirst(new Doubt(over.target, over.doubtedSince));
            lookAround(over.target, now);
        }
    }

    private boolean isEnough(Probe over, long now) {
        if (!world.isSparse().getAsBoolean()) {
            boolean silent = over.asked > 0 && over.nacks == 0;
            return missed >= (silent ? 2 : 1);
        }
        return !sessions.contains(over.target)
                && now - over.doubtedSince >= health.patience(pace.redial(), pace.longestRedial());
    }

    private boolean standsStill(ReplicaId member, long now) {
        return world.isSparse().getAsBoolean() && sessions.muteFor(member, now) >= pace.standstill();
    }

    /* The same fault may affect other members. In a sparse cluster they are pinged now, so that their timeouts run at the same time. */
    private void lookAround(ReplicaId missing, long now) {
        if (!world.isSparse().getAsBoolean()) {
            return;
        }
        for (ReplicaId peer : sessions.peers()) {
            if (sessions.muteFor(peer, now) > 0 && !peer.equals(missing)) {
                doubt(peer, now);
            } else if (missed == 1) {
                ping(peer, random.nextLong(), now);
            }
        }
    }

    /* A distant peer needs more time to answer. */
    private long patience(ReplicaId peer) {
        long roundTrip = sessions.roundTrip(peer);
        return roundTrip + roundTrip / 2;
    }

    private void ping(ReplicaId peer, long token, long now) {
        sessions.asked(peer, now);
        world.send().accept(peer, new LinkMessage.Ping(token));
    }

    private boolean isAnswered(Probe probe) {
        return probe.answered || sessions.lastHeard(probe.target) > probe.start;
    }

    private @Nullable Doubt next(long now) {
        while (!urgent.isEmpty()) {
            Doubt next = urgent.remove();
            if (world.isWatched().test(next.member)) {
                return next;
            }
        }
        ReplicaId silent = world.isSparse().getAsBoolean() ? null : sessions.mostSilent(now - pace.longSilence());
        if (silent != null && world.isWatched().test(silent) && probes % TURNS != 0) {
            return new Doubt(silent, now);
        }
        ReplicaId next = nextOfRound();
        if (next == null) {
            List<ReplicaId> watched = new ArrayList<>(world.watched().get());
            for (int left = watched.size(); left > 0; left--) {
                round.add(watched.remove(random.nextInt(left)));
            }
            next = nextOfRound();
        }
        return next == null ? null : new Doubt(next, now);
    }

    private @Nullable ReplicaId nextOfRound() {
        ReplicaId next = round.poll();
        while (next != null && !world.isWatched().test(next)) {
            next = round.poll();
        }
        return next;
    }
}
