// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.membership.Sessions.Session;
import org.crdt4j.net.message.Rumour;
import org.crdt4j.net.reason.RejectReason;
import org.jspecify.annotations.Nullable;

/**
 * Merges rumours into the member states that a node knows: decides which rumours to accept, to forward and to refuse. Not thread-safe.
 *
 * <p>A peer is authoritative about itself, because it has proven its replica ID. Other members can neither rename a linked peer nor have it
 * declared dead while it sends messages; such a report at most makes the peer a suspect, so that it receives the report and can refute it.
 */
final class MembershipView {
    /** No incarnation grows by more than this while the member is remembered. */
    static final long JUMP = 1 << 20;

    /** No incarnation gets beyond this by regular increments. */
    static final long CEILING = 1L << 40;

    /** The result of a rumour. */
    enum Verdict {
        /** The sender and this node now have the same state. */
        AGREED,
        /** The sender lacks the newer state that is known here. */
        IGNORED,
        /** The rumour is refused. */
        REFUSED,
        /** The sender must get the state known here at once: its rumour about itself, or about this node, is wrong. */
        TELL_BACK
    }

    private final MemberTable table;
    private final Sessions sessions;
    private final ProbeTiming pace;
    private final LocalHealth health;
    private final Consumer<MembershipEvent> findings;
    private final RumourQueue news = new RumourQueue();
    private Rumour self;
    private long now;

    /** When to check the table next; possibly earlier than necessary. */
    private long dueAt = Long.MAX_VALUE;

    private long suspicions;
    private long refutations;
    private long deaths;

    MembershipView(
            Rumour self,
            MemberTable table,
            Sessions sessions,
            ProbeTiming pace,
            LocalHealth health,
            Consumer<MembershipEvent> findings) {
        this.self = self;
        this.table = table;
        this.sessions = sessions;
        this.pace = pace;
        this.health = health;
        this.findings = findings;
    }

    Rumour self() {
        return self;
    }

    RumourQueue news() {
        return news;
    }

    long hash() {
        return table.hash(self);
    }

    /** Returns all known states, the own one first. */
    List<Rumour> all() {
        List<Rumour> all = new ArrayList<>();
        all.add(self);
        all.addAll(table.beliefs());
        return all;
    }

    /** Takes the rumours to send to one peer. */
    List<Rumour> takeNews(int most) {
        List<Rumour> taken = new ArrayList<>();
        int times = RumourQueue.sendsAmong(table.present() + 1, sessions.peers().size());
        for (ReplicaId about : news.take(most, times)) {
            Rumour belief = table.get(about);
            if (belief != null) {
                taken.add(belief);
            } else if (about.equals(self.replica())) {
                taken.add(self);
            }
        }
        return taken;
    }

    void listensAt(String address) {
        self = self.at(address);
    }

    Rumour leave() {
        self = self.as(MemberState.LEFT);
        return self;
    }

    // --- receiving

    /** Processes a rumour received from a peer. */
    Verdict hear(ReplicaId from, Rumour rumour, boolean passOn, long time) {
        now = time;
        if (rumour.replica().equals(self.replica())) {
            return hearOfSelf(from, rumour);
        }
        if (from.equals(rumour.replica())) {
            return hearFirstHand(rumour);
        }
        Rumour belief = table.get(rumour.replica());
        if (belief == null) {
            return hearOfStranger(from, rumour, passOn);
        }
        if (rumour.incarnation() > Math.min(belief.incarnation() + JUMP, CEILING)) {
            return refuse(from, RejectReason.ABSURD_RUMOUR);
        }
        if (!rumour.overrules(belief)) {
            boolean same = !belief.overrules(rumour);
            if (same && rumour.accuser() != null) {
                confirm(belief, rumour.accuser());
            }
            return same ? Verdict.AGREED : Verdict.IGNORED;
        }
        Session session = sessions.get(rumour.replica());
        if (session != null && !session.name.equals(rumour.name())) {
            return refuse(from, RejectReason.FALSE_RUMOUR);
        }
        if (!rumour.state().isPresent() && session != null && now - session.lastHeard() < pace.period()) {
            Rumour doubt = rumour.suspectedBy(from);
            if (doubt.overrules(belief)) {
                believe(belief, doubt, passOn);
            } else if (belief.state() == MemberState.SUSPECT) {
                confirm(belief, from);
            }
            return Verdict.IGNORED;
        }
        believe(belief, rumour, passOn);
        return Verdict.AGREED;
    }

    private Verdict hearOfStranger(ReplicaId from, Rumour rumour, boolean passOn) {
        if (rumour.incarnation() > CEILING) {
            return refuse(from, RejectReason.ABSURD_RUMOUR);
        }
        if (!rumour.state().isPresent()) {
            // Dead and departed members are removed after a while. If rumours added them again, they would circulate
            // indefinitely.
            return Verdict.AGREED;
        }
        return enter(rumour, passOn) ? Verdict.AGREED : refuse(from, RejectReason.TOO_MANY_MEMBERS);
    }

    private Verdict hearFirstHand(Rumour rumour) {
        ReplicaId from = rumour.replica();
        Session session = sessions.get(from);
        if (session == null || !session.name.equals(rumour.name()) || rumour.state() == MemberState.SUSPECT) {
            return refuse(from, RejectReason.FALSE_RUMOUR);
        }
        if (rumour.incarnation() > CEILING) {
            return refuse(from, RejectReason.ABSURD_RUMOUR);
        }
        Rumour belief = table.get(from);
        if (belief == null) {
            return enter(rumour, true) ? Verdict.AGREED : refuse(from, RejectReason.TOO_MANY_MEMBERS);
        }
        // The member cannot have reached the incarnation recorded here, so an earlier rumour about it was false.
        boolean outOfReach = belief.incarnation() > rumour.incarnation() + JUMP;
        if (rumour.overrules(belief) || outOfReach) {
            believe(belief, rumour, true);
            return Verdict.AGREED;
        }
        boolean same = !belief.overrules(rumour) && belief.address().equals(rumour.address());
        return same ? Verdict.AGREED : Verdict.TELL_BACK;
    }

    private Verdict hearOfSelf(ReplicaId from, Rumour rumour) {
        if (rumour.incarnation() > Math.min(self.incarnation() + JUMP, CEILING)) {
            return refuse(from, RejectReason.ABSURD_RUMOUR);
        }
        if (rumour.incarnation() < self.incarnation()) {
            return Verdict.IGNORED;
        }
        // A node may not know under which host others reach it.
        boolean accurate = rumour.incarnation() == self.incarnation()
                && rumour.state() == MemberState.ALIVE
                && rumour.name().equals(self.name())
                && rumour.address().endsWith(self.address());
        if (!accurate) {
            if (rumour.state() != MemberState.ALIVE) {
                health.worse(1);
            }
            refutations++;
            self = new Rumour(
                    self.replica(), self.name(), self.address(), rumour.incarnation() + 1, MemberState.ALIVE, null);
            news.add(self.replica());
            return Verdict.TELL_BACK;
        }
        return Verdict.AGREED;
    }

    private Verdict refuse(ReplicaId from, RejectReason reason) {
        findings.accept(new MembershipEvent.Refused(from, reason));
        return Verdict.REFUSED;
    }

    // --- state changes

    private boolean enter(Rumour rumour, boolean passOn) {
        if (!table.believe(rumour, now)) {
            return false;
        }
        table.watch(rumour.replica(), sessions.contains(rumour.replica()));
        settle(null, rumour, passOn);
        return true;
    }

    private void believe(Rumour before, Rumour rumour, boolean passOn) {
        table.believe(rumour, now);
        settle(before.state(), rumour, passOn);
    }

    private void settle(@Nullable MemberState before, Rumour belief, boolean passOn) {
        ReplicaId member = belief.replica();
        table.suspicions().remove(member);
        if (belief.accuser() != null) {
            long shortest = pace.shortestSuspicion(table.present() + 1);
            int witnesses = Math.min(ProbeTiming.CONFIRMATIONS, table.present() - 1);
            Suspicion suspicion =
                    new Suspicion(shortest, ProbeTiming.LONGEST * shortest, witnesses, belief.accuser(), now);
            table.suspicions().put(member, suspicion);
            dueAt = Math.min(dueAt, suspicion.deadline());
        } else if (!belief.state().isPresent()) {
            dueAt = Math.min(dueAt, now + pace.forget());
            table.watch(member, false);
        } else {
            // Others have contact with this member. Without a link to it, this node cannot find out more.
            table.watch(member, sessions.contains(member));
        }
        if (table.isRetired(member)) {
            return;
        }
        if (passOn) {
            news.add(member);
        }
        findings.accept(new MembershipEvent.Changed(before, belief));
    }

    private void confirm(Rumour belief, ReplicaId accuser) {
        Suspicion suspicion = table.suspicions().get(belief.replica());
        if (suspicion != null && suspicion.confirm(accuser)) {
            // The shorter timeout may have expired already. That it was not checked before does not mean that this node
            // is late.
            dueAt = Math.min(dueAt, Math.max(now, suspicion.deadline()));
            table.believe(belief.suspectedBy(accuser), now);
            news.add(belief.replica());
        }
    }

    /** Marks a member as suspect after this node's own probe has failed. */
    void accuse(ReplicaId member, long time) {
        now = time;
        Rumour belief = table.get(member);
        if (belief == null || !belief.state().isPresent()) {
            return;
        }
        suspicions++;
        if (belief.state() == MemberState.SUSPECT) {
            confirm(belief, self.replica());
        } else {
            believe(belief, belief.suspectedBy(self.replica()), true);
        }
    }

    // --- time

    /** Declares suspects dead that have not refuted the suspicion in time, and removes members that have been gone for long. */
    void tick(long time) {
        now = time;
        if (time < dueAt) {
            return;
        }
        new TreeMap<>(table.suspicions()).forEach(this::condemn);
        table.forget(time - pace.forget()).forEach(this::forgotten);
        long goneSince = table.goneSince();
        dueAt = goneSince == Long.MAX_VALUE ? goneSince : goneSince + pace.forget();
        for (Suspicion suspicion : table.suspicions().values()) {
            dueAt = Math.min(dueAt, suspicion.deadline());
        }
    }

    /** Stops listing a member now. One that is not dead yet is declared so, without telling the peers. */
    void forget(ReplicaId member, long time) {
        now = time;
        Rumour belief = table.get(member);
        if (belief == null) {
            return;
        }
        if (belief.state().isPresent()) {
            deaths++;
            believe(belief, belief.as(MemberState.DEAD), false);
        }
        table.retire(member);
        forgotten(member);
    }

    private void forgotten(ReplicaId member) {
        news.remove(member);
        findings.accept(new MembershipEvent.Forgotten(member));
    }

    private void condemn(ReplicaId suspect, Suspicion suspicion) {
        Rumour belief = table.get(suspect);
        if (belief == null || suspicion.deadline() > now) {
            return;
        }
        // A suspect that has sent messages since may not have received the suspicion yet; it gets more time, and the
        // suspicion again.
        suspicion.notBefore(sessions.lastHeard(suspect));
        if (suspicion.deadline() > now) {
            findings.accept(new MembershipEvent.Send(suspect, Membership.news(List.of(belief))));
        } else {
            deaths++;
            believe(belief, belief.as(MemberState.DEAD), true);
        }
    }

    long deadline() {
        return dueAt;
    }

    void postpone(long span) {
        table.suspicions().values().forEach(suspicion -> suspicion.postpone(span));
    }

    MembershipCounters tally(long probes, long indirect, int score) {
        return new MembershipCounters(probes, indirect, suspicions, refutations, deaths, score);
    }
}
