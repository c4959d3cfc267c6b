// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.random.RandomGenerator;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.membership.Sessions.Session;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.LinkMessage.Rumours;
import org.crdt4j.net.message.Rumour;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which members belong to the cluster and which are alive: the SWIM protocol (see {@link Prober}) with the extensions of Lifeguard
 * (see {@link LocalHealth}, {@link Suspicion}), over permanent connections instead of datagrams. It takes events with their time, and
 * returns {@link MembershipEvent}s.
 *
 * <p>The states of a member are ordered by incarnation, then by state, and the greatest wins on every node. A member raises its own
 * incarnation to refute a wrong state. Changes are gossiped to a few peers at a time, at most once to each; from time to time two peers
 * compare their whole tables, so that a lost change is recovered. A closed link is only a hint.
 *
 * <p>Not thread-safe. Times are in nanoseconds of any monotonic clock.
 */
public final class Membership {
    private static final int NEWS_AT_ONCE = 128;
    private static final int FANOUT = 3;

    /** Sent by a newcomer in place of the hash of its table. */
    private static final long NOTHING_KNOWN = 0;

    private final ProbeTiming pace;
    private final RandomGenerator random;
    private final Sessions sessions = new Sessions();
    private final LocalHealth health = new LocalHealth();
    private final MemberTable table;
    private final MembershipView beliefs;
    private final Prober prober;
    private final List<MembershipEvent> findings = new ArrayList<>();
    private long gossipAt = Long.MAX_VALUE;
    private long checkAt;

    /** From when on peers other than newcomers may get the whole table again. */
    private long tableFrom = Long.MIN_VALUE;

    private @Nullable ReplicaId above;

    /** The hash of the table from which {@code above} was computed. */
    private long aboveAmong;

    private long now;
    private boolean newcomer = true;
    private boolean fewLinks;
    private boolean left;

    /**
     * Starts with no other member.
     *
     * @param self the own replica, in its first incarnation and alive
     * @param limit how many other members the table holds
     * @param pace the intervals and timeouts
     * @param random picks peers and jitter
     * @param now the time
     */
    public Membership(Rumour self, int limit, ProbeTiming pace, RandomGenerator random, long now) {
        this.pace = pace;
        this.random = random;
        table = new MemberTable(limit);
        beliefs = new MembershipView(self, table, sessions, pace, health, findings::add);
        Prober.World world = new Prober.World(
                table::watched,
                table::isWatched,
                this::isSparse,
                this::send,
                member -> findings.add(new MembershipEvent.StoodStill(member)),
                member -> table.watch(member, false),
                this::accuse);
        prober = new Prober(pace, sessions, health, random, world, now);
        checkAt = now + pace.check();
    }

    // --- events

    /**
     * Sets the address at which this node listens.
     *
     * @param address as in {@link Rumour#address()}
     */
    public void listensAt(String address) {
        beliefs.listensAt(address);
    }

    /**
     * Notes that a peer got a link and has proven its replica ID.
     *
     * @param dialed whether this node dialed; it then requests the peer's table
     * @param now the time
     */
    public void linked(ReplicaId peer, String name, boolean dialed, long now) {
        sessions.open(peer, name, !dialed, now);
        table.watch(peer, true);
        Rumours.Purpose purpose = dialed ? Rumours.Purpose.CHECK : Rumours.Purpose.NEWS;
        long known = dialed && !newcomer ? beliefs.hash() : NOTHING_KNOWN;
        send(peer, new Rumours(purpose, known, List.of(beliefs.self())));
    }

    /**
     * Notes the round-trip time that the handshake with a peer has shown.
     *
     * @param took how long the peer took to answer
     */
    public void greeted(ReplicaId peer, long took) {
        Session session = sessions.get(peer);
        if (session != null) {
            session.roundTrip.greeted(took);
        }
    }

    /**
     * Returns the round-trip time to a peer.
     *
     * @return the time, 0 if unknown
     */
    public long roundTrip(ReplicaId peer) {
        return sessions.roundTrip(peer);
    }

    /**
     * Sets whether most members have links to a few others only, regardless of the number of links of this node.
     *
     * @param newFewLinks true in a large cluster
     */
    public void keepsFewLinks(boolean newFewLinks) {
        fewLinks = newFewLinks;
    }

    /**
     * Notes that a peer lost its link.
     *
     * @param now the time
     */
    public void unlinked(ReplicaId peer, long now) {
        sessions.close(peer);
        if (table.isWatched(peer)) {
            prober.hint(peer, now);
        } else {
            table.watch(peer, false);
        }
    }

    /**
     * Notes that a link was closed because one end did not need it, which says nothing about the health of the peer.
     */
    public void released(ReplicaId peer) {
        sessions.close(peer);
        table.watch(peer, false);
    }

    /**
     * Has a member probed through other nodes, because it cannot be reached at its address.
     *
     * @param now the time
     */
    public void unreachable(ReplicaId member, long now) {
        Rumour belief = table.get(member);
        if (belief != null && belief.state().isPresent() && !sessions.contains(member)) {
            table.watch(member, true);
            prober.hint(member, now);
        }
    }

    /**
     * Notes that a message of any kind arrived from a peer.
     *
     * @param now the time
     */
    public void heard(ReplicaId peer, long now) {
        Session session = sessions.get(peer);
        if (session != null) {
            health.cameBack(session.heard(now));
        }
    }

    /**
     * Sends a peer that pings, and that is not known as alive, its recorded state, so that it can refute it. The ping itself is not
     * answered here.
     */
    public void pinged(ReplicaId peer) {
        Rumour belief = belief(peer);
        if (belief != null && belief.state() != MemberState.ALIVE) {
            sendBelief(peer, peer);
        }
    }

    /**
     * Processes the answer of a peer to a ping, of this protocol or another.
     *
     * @param from the peer
     */
    public void answered(ReplicaId from, long token) {
        prober.answered(from, token);
    }

    /**
     * Processes the request of a peer to ping another member.
     *
     * @param from the peer
     * @param now the time
     */
    public void asked(ReplicaId from, LinkMessage.PingRequest request, long now) {
        prober.asked(from, request, now);
    }

    /**
     * Notes that a relay got no answer from the member that it was asked to ping.
     *
     * @param token the token of the request
     */
    public void refused(long token) {
        prober.refused(token);
    }

    /**
     * Processes the rumours sent by a peer.
     *
     * @param from the peer
     * @param now the time
     */
    public void told(ReplicaId from, Rumours rumours, long now) {
        Session session = sessions.get(from);
        if (session == null || left) {
            return;
        }
        boolean ofTable = rumours.purpose() == Rumours.Purpose.PART || rumours.purpose() == Rumours.Purpose.TABLE;
        // The others already know what a newcomer gets in its first table.
        boolean passOn = !ofTable || !newcomer;
        for (Rumour rumour : rumours.rumours()) {
            MembershipView.Verdict verdict = beliefs.hear(from, rumour, passOn, now);
            if (ofTable && verdict == MembershipView.Verdict.AGREED) {
                session.agreed.add(rumour.replica());
            } else if (verdict == MembershipView.Verdict.TELL_BACK) {
                sendBelief(from, rumour.replica());
            }
        }
        newcomer &= rumours.purpose() != Rumours.Purpose.TABLE;
        answer(from, session, rumours, now);
        planGossip(now);
    }

    private void answer(ReplicaId from, Session session, Rumours rumours, long now) {
        if (rumours.purpose() == Rumours.Purpose.CHECK) {
            // Limited in frequency: otherwise a few bytes from a peer could request the whole table again and again.
            long notBefore = rumours.hash() == NOTHING_KNOWN ? session.tableFrom : tableFrom;
            if (rumours.hash() != beliefs.hash() && now >= notBefore) {
                session.tableFrom = now + pace.period();
                // While many members come and go two tables are seldom equal, and most of the differences are in
                // transit.
                tableFrom = now + pace.table(table.present());
                sendTable(from, beliefs.all());
            }
        } else if (rumours.purpose() == Rumours.Purpose.TABLE) {
            List<Rumour> lacking = beliefs.all();
            lacking.removeIf(rumour -> session.agreed.contains(rumour.replica()));
            session.agreed = new HashSet<>();
            sendNews(from, lacking);
        }
    }

    private void sendNews(ReplicaId to, List<Rumour> all) {
        for (int start = 0; start < all.size(); start += Rumours.LIMIT) {
            send(to, news(all.subList(start, Math.min(all.size(), start + Rumours.LIMIT))));
        }
    }

    private void sendTable(ReplicaId to, List<Rumour> all) {
        int start = 0;
        while (all.size() - start > Rumours.LIMIT) {
            send(to, new Rumours(Rumours.Purpose.PART, 0, all.subList(start, start + Rumours.LIMIT)));
            start += Rumours.LIMIT;
        }
        send(to, new Rumours(Rumours.Purpose.TABLE, 0, all.subList(start, all.size())));
    }

    /** Tells each peer of the other peers. A node does so when it stops, since it may be the only one that knows a new member. */
    public void introducePeers() {
        List<Rumour> linked = others().stream()
                .filter(belief -> sessions.contains(belief.replica()))
                .toList();
        for (ReplicaId peer : sessions.peers()) {
            sendNews(
                    peer,
                    linked.stream()
                            .filter(belief -> !belief.replica().equals(peer))
                            .toList());
        }
    }

    /**
     * Leaves the cluster permanently: notifies all peers, and neither sends nor answers anything afterwards.
     *
     * @param now the time
     */
    public void leave(long now) {
        left = true;
        Rumour farewell = beliefs.leave();
        sessions.peers().forEach(peer -> send(peer, news(List.of(farewell))));
    }

    /** Retires a member that is dead, has left or is {@linkplain #isMissed missed}. It is listed again only if it refutes its death. */
    public void forget(ReplicaId member, long now) {
        beliefs.forget(member, now);
    }

    // --- time

    /**
     * Performs the actions that are due.
     *
     * @param now the time
     */
    public void tick(long now) {
        if (left) {
            return;
        }
        this.now = now;
        long late = now - Math.min(prober.deadline(), beliefs.deadline());
        if (late > pace.timeout()) {
            // This node has stalled: messages that arrived in the meantime have not been read yet.
            health.worse(1);
            sessions.postpone(late);
            prober.postpone(late);
            beliefs.postpone(late);
        }
        prober.tick(now);
        beliefs.tick(now);
        if (now >= gossipAt) {
            gossip();
        }
        planGossip(now);
        if (now >= checkAt) {
            checkAt = now + pace.check() / 2 + random.nextLong(pace.check());
            for (ReplicaId peer : sessions.choose(1, any -> true, random)) {
                send(peer, new Rumours(Rumours.Purpose.CHECK, beliefs.hash(), List.of()));
            }
        }
    }

    private void planGossip(long now) {
        if (gossipAt == Long.MAX_VALUE && !beliefs.news().isEmpty()) {
            gossipAt = now + pace.gossip();
        }
    }

    private void gossip() {
        gossipAt = Long.MAX_VALUE;
        for (ReplicaId peer : sessions.next(FANOUT, random)) {
            List<Rumour> news = beliefs.takeNews(NEWS_AT_ONCE);
            if (!news.isEmpty()) {
                send(peer, news(news));
            }
        }
    }

    /** Returns when {@link #tick} is due next. */
    public long deadline() {
        if (left) {
            return Long.MAX_VALUE;
        }
        long deadline = Math.min(Math.min(prober.deadline(), checkAt), beliefs.deadline());
        return Math.min(deadline, gossipAt);
    }

    // --- results

    /** Takes the findings since the last call, in order. */
    public List<MembershipEvent> take() {
        if (findings.isEmpty()) {
            return List.of();
        }
        List<MembershipEvent> taken = List.copyOf(findings);
        findings.clear();
        return taken;
    }

    /** Returns the state that this node reports about itself. */
    public Rumour self() {
        return beliefs.self();
    }

    /**
     * Returns the known states of the other members, except those that were {@linkplain #forget retired}.
     *
     * @return the states, ordered by replica ID
     */
    public List<Rumour> others() {
        return table.listed();
    }

    /** Returns whether a member is among the {@link #others}. */
    public boolean isListed(ReplicaId member) {
        return table.get(member) != null && !table.isRetired(member);
    }

    /**
     * Returns the known state of one other member.
     *
     * @return the state, or null if the member is unknown
     */
    public @Nullable Rumour belief(ReplicaId member) {
        return table.get(member);
    }

    /**
     * Returns the parent of this node in the tree of a large cluster, with which it exchanges its own changes and those of others.
     *
     * @return the member, null if this node is the root
     */
    public @Nullable ReplicaId above() {
        long hash = beliefs.hash();
        if (hash != aboveAmong) {
            aboveAmong = hash;
            above = Hierarchy.above(self().replica(), table.beliefs());
        }
        return above;
    }

    /**
     * Returns whether it is uncertain that a member is alive.
     *
     * @return true if its link is gone, and it has neither returned nor been declared dead
     */
    public boolean isMissed(ReplicaId member) {
        return table.isWatched(member) && !sessions.contains(member);
    }

    /**
     * Returns how many other members are present.
     *
     * @return the number of those alive or suspect
     */
    public int present() {
        return table.present();
    }

    /**
     * Returns the counters.
     *
     * @return the numbers since the start
     */
    public MembershipCounters tally() {
        return beliefs.tally(prober.probes(), prober.indirectProbes(), health.score());
    }

    // --- for the prober

    /* Members choose their links at random, so the share of linked members is similar on all nodes. */
    private boolean isSparse() {
        return fewLinks || 3 * sessions.peers().size() < table.present();
    }

    private void accuse(ReplicaId member) {
        beliefs.accuse(member, now);
        if (sessions.contains(member)) {
            sendBelief(member, member);
        }
    }

    private void sendBelief(ReplicaId to, ReplicaId about) {
        Rumour belief = about.equals(self().replica()) ? self() : belief(about);
        if (belief != null) {
            send(to, news(List.of(belief)));
        }
    }

    private void send(ReplicaId to, LinkMessage message) {
        Rumour belief = message instanceof LinkMessage.Ping ? belief(to) : null;
        if (belief != null && belief.state() != MemberState.ALIVE) {
            // A suspect gets the suspicion before the ping, so that it can refute it at once.
            sendBelief(to, to);
        }
        findings.add(new MembershipEvent.Send(to, message));
    }

    static Rumours news(List<Rumour> rumours) {
        return new Rumours(Rumours.Purpose.NEWS, 0, rumours);
    }
}
