// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.Locale;
import jdk.jfr.Category;
import jdk.jfr.DataAmount;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.FlightRecorder;
import jdk.jfr.FlightRecorderListener;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.Period;
import jdk.jfr.StackTrace;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.replica.Divergence;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaStats;
import org.jspecify.annotations.Nullable;

/** Writes the events of a node to the JDK's flight recorder. Costs almost nothing while no recording is active. */
final class NodeRecorder implements NodeListener {

    /** A peer was linked or unlinked. */
    @Name("crdt4j.Link")
    @Label("Link")
    @Category("crdt4j")
    @Description("A peer was linked or unlinked")
    @StackTrace(false)
    static final class LinkEvent extends Event {
        @Label("Node")
        String node = "";

        @Label("Peer")
        String peer = "";

        @Label("Replica")
        String replica = "";

        @Label("Linked")
        boolean linked;
    }

    /** The state of a member has changed. */
    @Name("crdt4j.Member")
    @Label("Member")
    @Category("crdt4j")
    @Description("A member of the cluster is new, or its state or address has changed")
    @StackTrace(false)
    static final class MemberEvent extends Event {
        @Label("Node")
        String node = "";

        @Label("Member")
        String member = "";

        @Label("Replica")
        String replica = "";

        @Label("State")
        String state = "";

        @Label("Address")
        String address = "";
    }

    /** A refusal by this node or a peer. */
    @Name("crdt4j.Reject")
    @Label("Reject")
    @Category("crdt4j")
    @Description("The node refused bytes, a peer or a connection, or was refused by a peer")
    @StackTrace(false)
    static final class RejectEvent extends Event {
        @Label("Node")
        String node = "";

        @Label("Reason")
        String reason = "";

        @Label("Remote")
        String remote = "";

        @Label("By Peer")
        boolean byPeer;
    }

    /** A peer with the same version has different content. */
    @Name("crdt4j.Divergence")
    @Label("Divergence")
    @Category("crdt4j")
    @Description("A peer has seen the same events as the replica and has different content")
    @StackTrace(false)
    static final class DivergenceEvent extends Event {
        @Label("Node")
        String node = "";

        @Label("Replica")
        String replica = "";

        @Label("Objects")
        int objects;

        @Label("Evidence")
        String evidence = "";
    }

    /** The figures of node and replica. */
    @Name("crdt4j.Statistics")
    @Label("Statistics")
    @Category("crdt4j")
    @Description("What a node and its replica have counted since they were opened")
    @Period("1 s")
    @StackTrace(false)
    static final class StatisticsEvent extends Event {
        @Label("Node")
        String node = "";

        @Label("Peers")
        int peers;

        @Label("Objects")
        int objects;

        @Label("Own Events")
        long events;

        @Label("Events Behind")
        long behind;

        @Label("Divergences")
        @Description("Should be 0: peers of the same version that had different content")
        long divergences;

        @Label("Bytes In")
        @DataAmount
        long bytesIn;

        @Label("Bytes Out")
        @DataAmount
        long bytesOut;

        @Label("Rejects")
        long rejects;
    }

    private final String node;
    private @Nullable Statistics statistics;

    NodeRecorder(String node) {
        this.node = node;
    }

    @Override
    public void linked(ReplicaId peer, String name) {
        link(peer, name, true);
    }

    @Override
    public void unlinked(ReplicaId peer, String name) {
        link(peer, name, false);
    }

    private void link(ReplicaId peer, String name, boolean linked) {
        if (!FlightRecorder.isInitialized()) {
            return;
        }
        LinkEvent event = new LinkEvent();
        if (event.isEnabled()) {
            event.node = node;
            event.peer = NodeLog.printable(name);
            event.replica = peer.toString();
            event.linked = linked;
            event.commit();
        }
    }

    @Override
    public void memberChanged(MemberStatus member) {
        if (!FlightRecorder.isInitialized()) {
            return;
        }
        MemberEvent event = new MemberEvent();
        if (event.isEnabled()) {
            event.node = node;
            event.member = NodeLog.printable(member.name());
            event.replica = member.id().toString();
            event.state = member.state().name().toLowerCase(Locale.ROOT);
            event.address = String.valueOf(member.address());
            event.commit();
        }
    }

    @Override
    public void diverged(Divergence divergence) {
        if (!FlightRecorder.isInitialized()) {
            return;
        }
        DivergenceEvent event = new DivergenceEvent();
        if (event.isEnabled()) {
            event.node = node;
            event.replica = divergence.peer().toString();
            event.objects = divergence.differences().size();
            event.evidence = divergence.toString();
            event.commit();
        }
    }

    @Override
    public void rejected(RejectReason reason, String remote) {
        reject(reason, remote, false);
    }

    @Override
    public void rejectedBy(RejectReason reason, String remote) {
        reject(reason, remote, true);
    }

    private void reject(RejectReason reason, String remote, boolean byPeer) {
        if (!FlightRecorder.isInitialized()) {
            return;
        }
        RejectEvent event = new RejectEvent();
        if (event.isEnabled()) {
            event.node = node;
            event.reason = reason.name().toLowerCase(Locale.ROOT);
            event.remote = remote;
            event.byPeer = byPeer;
            event.commit();
        }
    }

    /** Records the figures every second while a recording is active. */
    void start(Driver driver, Participant participant) {
        if (participant instanceof Participant.Real real && FlightRecorder.isAvailable()) {
            statistics = new Statistics(() -> record(driver, real.replica()));
            FlightRecorder.addListener(statistics);
        }
    }

    private void record(Driver driver, Replica replica) {
        ReplicaStats mine = replica.stats();
        NodeStats stats = driver.stepFor((engine, now) -> engine.stats());
        StatisticsEvent event = new StatisticsEvent();
        event.node = node;
        event.peers = driver.stepFor((engine, now) -> engine.roster().size());
        event.objects = mine.objects();
        event.events = mine.localEvents();
        event.behind =
                mine.behind().values().stream().mapToLong(Long::longValue).sum();
        event.divergences = mine.divergences();
        event.bytesIn = stats.bytesIn();
        event.bytesOut = stats.bytesOut();
        event.rejects =
                stats.rejects().values().stream().mapToLong(Long::longValue).sum();
        event.commit();
    }

    void stop() {
        if (statistics != null) {
            statistics.stop();
            statistics = null;
        }
    }

    /**
     * Registers the periodic event once the JVM has a flight recorder, which may be never. The first use of any event loads about 200 classes.
     * The recorder calls this under its own lock, so it takes none.
     */
    private static final class Statistics implements FlightRecorderListener {

        private final Runnable hook;
        private volatile boolean isStopped;

        Statistics(Runnable hook) {
            this.hook = hook;
        }

        @Override
        public void recorderInitialized(FlightRecorder recorder) {
            FlightRecorder.addPeriodicEvent(StatisticsEvent.class, hook);
            if (isStopped) {
                FlightRecorder.removePeriodicEvent(hook);
            }
        }

        void stop() {
            isStopped = true;
            FlightRecorder.removeListener(this);
            if (FlightRecorder.isInitialized()) {
                FlightRecorder.removePeriodicEvent(hook);
            }
        }
    }
}
