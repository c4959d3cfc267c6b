// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.net.message.Frame;
import org.crdt4j.net.message.Identity;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.LinkMessage.Data;
import org.crdt4j.net.message.LinkMessage.Receipt;
import org.crdt4j.net.message.RefusedException;
import org.crdt4j.net.message.StatusFormat;
import org.crdt4j.net.node.SimulatedCluster.Balancer;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.replica.Reaction;
import org.jspecify.annotations.Nullable;

/** A node of a {@link SimulatedCluster}: takes the place of {@link Driver} and {@link ConnectionThreads} around the same {@link Engine}. */
final class SimulatedNode<P extends Participant> implements NodeListener {
    private final SimulatedCluster<P> cluster;
    final P replica;
    final PeerAddress address;
    final Engine engine;
    final Map<Link, SimulatedEnd<P>> ends = new LinkedHashMap<>();
    final List<NodeListener> listeners = new ArrayList<>();

    /** The side of the partition on which it is. */
    int side;

    /** The rate of each of its connections, in each direction; 0 for no limit. */
    int bytesPerSecond;

    /** How fast its disk stores the data that peers send, on all links together; 0 for no limit. Later frames wait behind that data. */
    int diskBytesPerSecond;

    /** When its disk has stored the data that is on its way. */
    long diskBusyUntil;

    /** The private network that it is in, from outside of which it cannot be dialed; 0 for none. */
    int privateNetwork;

    /** The warnings of its {@link FormationLog}. */
    final List<String> warnings = new ArrayList<>();

    private final FormationLog log = new FormationLog(warnings::add, note -> {});

    boolean slow;
    boolean up = true;
    int losses;
    long bytesOut;

    /** How often an event has woken the timer, although its deadline stayed the same. */
    int needlessWakeUps;

    private long tickAt = Long.MAX_VALUE;

    /** The step of an orderly stop that follows the end of the present {@link Departure}. */
    private Runnable afterWait;

    boolean hasHandedOverReplicaId;

    /** Whether an orderly stop has begun, so that the application writes no more. */
    boolean isStopping;

    /** Runs when an orderly stop has counted the {@link #remaining} changes. */
    Runnable beforeFarewell = () -> {};

    /** How many changes it has reported as not handed over. */
    long remaining;

    SimulatedNode(SimulatedCluster<P> cluster, P replica, PeerAddress address, List<PeerAddress> seeds) {
        this.cluster = cluster;
        this.replica = replica;
        this.address = address;
        NodeConfig config = new NodeConfig(
                "sim",
                cluster.balancer == Balancer.HIDES_SOURCE ? SimulatedCluster.EVERYWHERE : address,
                seeds,
                cluster.interval,
                cluster.interval.multipliedBy(10),
                Duration.ofMillis(50),
                Duration.ofSeconds(1),
                NodeTimers.standard(),
                cluster.limits,
                Duration.ofHours(1),
                Joining.STANDARD);
        Identity identity =
                new Identity("sim", replica.id(), replica.name(), Identity.nonceOf(cluster.random.nextLong()));
        engine = new Engine(identity, config, cluster.random.split(), new Counters(), cluster.now);
        replica.onPush(body -> step(engine -> engine.push(body, cluster.now)));
        cluster.schedule(cluster.now, this::tick);
    }

    @Override
    public void unlinked(ReplicaId peer, String name) {
        losses++;
    }

    /** Stops the process or its machine, without notifying any peer. */
    void crash() {
        up = false;
        ends.values().forEach(end -> end.closed = true);
    }

    /** Resets its connections, and makes it unreachable for a time. */
    void outage(Duration time) {
        List.copyOf(ends.values()).forEach(this::close);
        side = address.port();
        cluster.schedule(cluster.now + time.toNanos(), () -> side = 0);
    }

    /** Stops in order, with the steps of {@link GossipNode#leave} or {@link GossipNode#close}. */
    void stop(boolean forGood) {
        isStopping = true;
        handOverChanges(0, forGood);
    }

    private void handOverChanges(int handovers, boolean forGood) {
        afterWait = () -> {
            try {
                if (up) {
                    goOnStopping(handovers, forGood);
                }
            } catch (PowerFailure failure) {
                crash();
            }
        };
        step(engine -> engine.departure().begin(replica.holdings(forGood), cluster.now));
    }

    private void goOnStopping(int handovers, boolean forGood) {
        if (Successions.isHandoverDue(replica, handovers, forGood)) {
            handOverIdentities(forGood);
            handOverChanges(handovers + 1, forGood);
        } else {
            remaining = engine.departure().remaining(replica.events());
            beforeFarewell.run();
            sayFarewell(forGood);
        }
    }

    private void handOverIdentities(boolean forGood) {
        if (replica instanceof Participant.Real real) {
            hasHandedOverReplicaId = true;
            Successions.handOver(real.replica(), engine.departure().chooseHeirs(replica.holdings(forGood)), forGood);
        }
    }

    /** Takes only the last step of an orderly stop. */
    void sayFarewell(boolean forGood) {
        step(forGood ? engine -> engine.leaveForGood(cluster.now) : engine -> engine.leave(cluster.now));
        exitWhenClosed();
    }

    private void exitWhenClosed() {
        if (engine.connections() == 0) {
            crash();
        } else {
            cluster.schedule(cluster.now + 10_000_000, this::exitWhenClosed);
        }
    }

    // --- the counterpart of Driver

    void step(Consumer<Engine> step) {
        step.accept(engine);
        long deadline = engine.outputs().takeDeadline();
        engine.outputs().take().forEach(this::perform);
        if (afterWait != null && engine.departure().outcome() != null) {
            cluster.schedule(cluster.now, afterWait);
            afterWait = null;
        }
        long planned = tickAt;
        if (deadline < planned) {
            planTick();
            needlessWakeUps += tickAt == planned ? 1 : 0;
        }
    }

    private void planTick() {
        long deadline = Math.max(engine.deadline(), cluster.now);
        if (deadline < tickAt) {
            tickAt = deadline;
            cluster.schedule(deadline, this::tick);
        }
    }

    private void tick() {
        if (up && (cluster.now >= tickAt || tickAt == Long.MAX_VALUE)) {
            tickAt = Long.MAX_VALUE;
            step(engine -> engine.tick(cluster.now));
            planTick();
        }
    }

    private void perform(Action action) {
        if (action instanceof Action.Dial dial) {
            cluster.schedule(cluster.now + cluster.dialDelay(this, dial.seed()), () -> cluster.dial(this, dial.seed()));
        } else if (action instanceof Action.Wake wake) {
            cluster.schedule(cluster.now, () -> pump(ends.get(wake.link())));
        } else if (action instanceof Action.Close close) {
            cluster.schedule(cluster.now, () -> close(ends.get(close.link())));
        } else if (action instanceof Action.EndWait end) {
            end.outcome().accept(end.reached());
        } else if (action instanceof Action.Warn warn) {
            warn.entry().accept(log);
        } else if (action instanceof Action.Tell tell) {
            tell.event().accept(this);
            listeners.forEach(
                    listener -> cluster.schedule(cluster.now, () -> tell.event().accept(listener)));
        }
    }

    /** Opens a connection if the engine accepts it, else returns null. */
    @Nullable
    SimulatedEnd<P> open(Function<Engine, @Nullable Link> take) {
        @Nullable Link[] taken = new Link[1];
        step(engine -> taken[0] = take.apply(engine));
        Link link = taken[0];
        if (link == null) {
            return null;
        }
        SimulatedEnd<P> end = new SimulatedEnd<>(this, link);
        ends.put(link, end);
        return end;
    }

    void close(@Nullable SimulatedEnd<P> end) {
        if (end == null || end.closed) {
            return;
        }
        end.closed = true;
        ends.remove(end.link);
        step(engine -> engine.closed(end.link, cluster.now));
        cluster.closed(end);
    }

    // --- the counterpart of LinkWriter

    /** Sends what is queued, as long as the connection accepts it. */
    void pump(@Nullable SimulatedEnd<P> end) {
        if (end == null) {
            return;
        }
        long planned = end.nextPoll;
        end.nextPoll = Long.MAX_VALUE;
        try {
            while (up && !end.closed && end.underWay < cluster.buffer(end)) {
                boolean collapsed = end.link.outbox.isCollapsed();
                Outgoing next = engine.poll(end.link);
                if (next == null) {
                    rest(end, planned);
                    return;
                }
                Outgoing sent = cluster.broken == null ? next : cluster.broken.sent(replica.id(), next, collapsed);
                if (sent != null) {
                    write(end, sent);
                }
            }
        } catch (PowerFailure failure) {
            crash();
        }
    }

    private void rest(SimulatedEnd<P> end, long planned) {
        long nextPoll = end.link.outbox.gathering().nextPoll(cluster.now);
        end.nextPoll = nextPoll;
        if (nextPoll != Long.MAX_VALUE && nextPoll != planned) {
            cluster.schedule(nextPoll, () -> {
                if (end.nextPoll == nextPoll) {
                    pump(end);
                }
            });
        }
    }

    /** Lets a writer go on that has waited for room in the connection. That does not end a pause. */
    void hasRoom(SimulatedEnd<P> end) {
        if (end.nextPoll == Long.MAX_VALUE) {
            pump(end);
        }
    }

    private void write(SimulatedEnd<P> end, Outgoing next) {
        if (next instanceof Outgoing.Ready ready) {
            if (ready.message() instanceof Data data) {
                send(end, data.kind(), data.body());
            } else {
                cluster.send(end, Frame.encode(ready.message()), null);
            }
        } else if (next instanceof Outgoing.Digest) {
            replica.tick();
            send(end, Data.Kind.DIGEST, replica.digest());
            replica.report()
                    .filter(report -> !hasHandedOverReplicaId)
                    .ifPresent(report -> send(end, Data.Kind.DIGEST, report));
        } else if (next instanceof Outgoing.Receipt) {
            Receipt receipt =
                    engine.receipts().take(end.link).with(replica.token().orElse(null));
            cluster.send(end, Frame.encode(end.link.receipts.packer.pack(receipt)), null);
        } else if (next instanceof Outgoing.Part part) {
            Iterator<byte[]> parts = part.parts();
            byte[] body = parts.next();
            boolean more = parts.hasNext();
            send(end, more ? Data.Kind.PART : Data.Kind.END, body);
            if (more) {
                step(engine -> engine.resume(end.link, parts));
            }
        } else {
            cluster.schedule(cluster.now + cluster.delay(), () -> close(end));
        }
    }

    private void send(SimulatedEnd<P> end, Data.Kind kind, byte[] body) {
        Frame.<RuntimeException>encode(kind, body, frame -> cluster.send(end, frame, kind));
    }

    // --- the counterpart of the reader of ConnectionThreads

    void arrive(SimulatedEnd<P> end, byte[] bytes) {
        if (end.closed || !up || end.link.isEnding()) {
            return;
        }
        try {
            byte[] opened = end.opening == null ? bytes : end.opening.open(bytes);
            end.decoder.feed(opened, 0, opened.length);
            LinkMessage message = end.decoder.next();
            while (message != null && !end.closed && up) {
                take(end, cluster.shared(message));
                if (end.link.established) {
                    end.decoder.limit(Frame.LIMIT);
                }
                message = end.link.isEnding() ? null : end.decoder.next();
            }
            for (Receipts.Check check : engine.receipts().checks()) {
                step(engine -> engine.checked(check.link(), check.newestAt(replica), cluster.now));
            }
            if (end.decoder.isWithinFrame()) {
                step(engine -> engine.receiving(end.link, end.decoder.isWithinAnswer(), cluster.now));
            }
        } catch (RefusedException e) {
            end.assembler.release();
            step(engine -> engine.refuse(end.link, e.reason(), cluster.now));
        } catch (PowerFailure failure) {
            crash();
        }
    }

    private void take(SimulatedEnd<P> end, LinkMessage message) throws RefusedException {
        @Nullable Data[] data = new Data[1];
        @Nullable RefusedException[] refusal = new RefusedException[1];
        step(engine -> {
            try {
                boolean wasEstablished = end.link.established;
                data[0] = engine.received(end.link, message, cluster.now);
                if (end.link.established && !wasEstablished && end.other != null) {
                    learnCapabilities(end.link, end.other.node);
                    end.other.isIdentityDue = engine.receipts().distance() == 0;
                } else if (end.isIdentityDue && wasEstablished) {
                    end.isIdentityDue = false;
                    engine.peers().offerReplicaId(end.link);
                }
            } catch (RefusedException e) {
                refusal[0] = e;
            }
        });
        if (refusal[0] != null) {
            throw refusal[0];
        }
        Data whole = data[0] == null ? null : end.assembler.add(data[0]);
        if (whole != null) {
            use(end, whole);
            end.assembler.release();
        }
    }

    /* Takes the place of the message with which a peer announces them. */
    private void learnCapabilities(Link link, SimulatedNode<P> peer) {
        link.hasStorage = !peer.replica.isEphemeral();
        engine.receipts().announced(link);
        engine.peers()
                .announced(
                        link,
                        new StatusFormat.Announced(
                                peer.engine.peers().readiness().stage(), !link.hasStorage),
                        cluster.now);
    }

    private void use(SimulatedEnd<P> end, Data data) throws RefusedException {
        try {
            cluster.speaker = end.other == null ? null : end.other.node;
            Reaction reaction = replica.receive(data.body());
            step(engine -> engine.reacted(end.link, data, reaction, cluster.now));
            Readiness readiness = engine.peers().readiness();
            // A fake replica has no versions, so the first message of a peer with the data counts as that data.
            boolean isShownToAFake = replica instanceof FakeReplica && end.link.showsData;
            if (!readiness.hasData()
                    && (isShownToAFake || readiness.targets().stream().anyMatch(replica::covers))) {
                step(engine -> readiness.complete());
            }
        } catch (CorruptDataException e) {
            throw new RefusedException(RejectReason.CORRUPT_DATA, String.valueOf(e.getMessage()));
        } catch (CrdtException e) {
            RejectReason reason =
                    e instanceof LimitExceededException ? RejectReason.LIMIT_EXCEEDED : RejectReason.REFUSED_DATA;
            step(engine -> engine.dataRefused(end.link, data, reason, cluster.now));
        }
    }
}
