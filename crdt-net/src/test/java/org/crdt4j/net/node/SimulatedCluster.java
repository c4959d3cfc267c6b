// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.LinkMessage.Data;
import org.crdt4j.net.message.LinkMessage.Rumours;
import org.crdt4j.net.message.Rumour;
import org.crdt4j.net.transport.PeerAddress;
import org.jspecify.annotations.Nullable;

/**
 * Many nodes on virtual time, in one thread and from one seed: the real replicas and {@link Engine}s without sockets and threads. {@link
 * Faults} lists the possible faults. Frames of one connection arrive in order, as over TCP, unless the faults say otherwise; a partition
 * drops all messages without closing connections. The same seed reproduces the run exactly.
 */
final class SimulatedCluster<P extends Participant> {
    /** How many times longer the messages of a slow node take. */
    private static final int SLOWNESS = 50;

    /** How many bytes may be in transit to a slow node. */
    private static final int SLOW_BUFFER = 200;

    /** The time after which TCP retransmits unacknowledged data for the first time; it doubles each time. */
    private static final long RESEND_NANOS = 200_000_000;

    /** The time after which TCP repeats a connection request, or the answer to one; it doubles each time. */
    private static final long REDIAL_NANOS = 1_000_000_000;

    /** The position of the message type in a frame. */
    private static final int TYPE_AT = 3;

    private record Event(long time, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(time, other.time);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    /** How nodes use a load balancer, which leads each connection to a running node, and shows its own address as the source. */
    enum Balancer {
        /** Nodes dial the seeds that a test gives them. */
        NONE,
        /** The balancer is the only seed, and each node advertises its own address. */
        ADVERTISED,
        /** The balancer is the only seed, and nodes listen on all interfaces, so that all are listed at its address. */
        HIDES_SOURCE
    }

    private static final PeerAddress BALANCER = new PeerAddress("balancer", 7400);

    /** Where the nodes listen behind a balancer that hides the source. */
    static final PeerAddress EVERYWHERE = new PeerAddress("0.0.0.0", BALANCER.port());

    private record Cut(PeerAddress from, PeerAddress to) {}

    final SplittableRandom random;
    private final IntFunction<P> replicas;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Map<PeerAddress, SimulatedNode<P>> nodes = new LinkedHashMap<>();
    private final Set<Cut> cuts = new HashSet<>();
    private long eventNumber;
    private long traceHash;
    long now;
    long frames;
    long bytes;

    long pushes;
    long dials;

    /** The sender of the message that a replica is processing. */
    @Nullable
    SimulatedNode<P> speaker;

    NodeLimits limits = NodeLimits.standard();
    Faults faults = Faults.none();
    Balancer balancer = Balancer.NONE;

    /** Whether the balancer takes the running nodes in turn, and not at random. */
    boolean isRoundRobin;

    private int turn;

    /** While this is set, the balancer leads the first two nodes to each other, the next two to each other, and so on. */
    boolean isPairing;

    /**
     * The share of frames that a connection has to retransmit, from 0 to 1: the frame and all later ones are delayed. This is the effect of
     * lost packets under TCP, while a {@linkplain Faults#loss loss} is permanent.
     */
    double resent;

    /** All rumours that nodes have sent: equal ones share one object, since all nodes are in one process. */
    private final Map<Rumour, Rumour> told = new HashMap<>();

    /** The interval between comparisons; ten times as long while nothing changes. */
    Duration interval = Duration.ofSeconds(1);

    /** The additional delay of a frame between the two nodes that are closest to each other. */
    Duration nearest = Duration.ZERO;

    /** The same for the two nodes that are farthest apart. Each pair has its own constant distance. */
    Duration farthest = Duration.ZERO;

    /** How many frames of each type were sent. */
    final long[] framesOfType = new long[256];

    /** How long it takes until dialing an address without a node fails. */
    Duration dialing = Duration.ZERO;

    /** Encrypts all connections and attacks them; null where they are plain text. */
    @Nullable
    Middleman middleman;

    /** The fault of all nodes, null for none. */
    @Nullable
    NodeFault broken;

    /**
     * Creates a cluster without nodes.
     *
     * @param seed determines everything that the test does not
     * @param replicas creates the replica for the node at a port
     */
    SimulatedCluster(long seed, IntFunction<P> replicas) {
        random = new SplittableRandom(seed);
        this.replicas = replicas;
    }

    static PeerAddress address(int port) {
        return new PeerAddress("node" + port, port);
    }

    // --- nodes

    /** Starts a node, in place of the previous one at this port. */
    SimulatedNode<P> add(int port, int... seedPorts) {
        List<PeerAddress> seeds = new ArrayList<>();
        for (int seed : seedPorts) {
            seeds.add(address(seed));
        }
        SimulatedNode<P> node = new SimulatedNode<>(
                this, replicas.apply(port), address(port), balancer == Balancer.NONE ? seeds : List.of(BALANCER));
        nodes.put(node.address, node);
        return node;
    }

    /** Creates nodes that have all of them as seeds, including themselves. */
    List<SimulatedNode<P>> mesh(int count) {
        int[] all = new int[count];
        for (int i = 0; i < count; i++) {
            all[i] = i + 1;
        }
        List<SimulatedNode<P>> mesh = new ArrayList<>();
        for (int port : all) {
            mesh.add(add(port, all));
        }
        return mesh;
    }

    /** Creates nodes that know one other node each, and look for no further ones. */
    List<SimulatedNode<P>> chain(int count) {
        limits = limits.withMembers(1000, 0);
        List<SimulatedNode<P>> chain = new ArrayList<>();
        for (int port = 1; port <= count; port++) {
            chain.add(port == 1 ? add(1) : add(port, port - 1));
        }
        return chain;
    }

    List<SimulatedNode<P>> nodes() {
        return List.copyOf(nodes.values());
    }

    // --- time

    void schedule(long time, Runnable action) {
        events.add(new Event(time, eventNumber++, action));
    }

    void run(Duration time) {
        runUntil(() -> false, time);
    }

    /** Runs until a condition holds; returns false if it does not within the time. */
    boolean runUntil(BooleanSupplier condition, Duration time) {
        long end = now + time.toNanos();
        while (!condition.getAsBoolean()) {
            Event next = events.peek();
            if (next == null || next.time() > end) {
                now = end;
                return false;
            }
            events.remove();
            now = next.time();
            next.action().run();
        }
        return true;
    }

    /** Returns a hash of every frame so far, with its sender, receiver and time. */
    long traceHash() {
        return traceHash;
    }

    private void trace(long value) {
        traceHash = (traceHash ^ value) * 0x9E3779B97F4A7C15L + 1;
    }

    // --- the network

    /** Starts to drop all messages from one node to another, or stops it. */
    void cutOrHeal(SimulatedNode<P> from, SimulatedNode<P> to) {
        Cut cut = new Cut(from.address, to.address);
        if (!cuts.remove(cut)) {
            cuts.add(cut);
        }
    }

    /** Ends all partitions and cuts, and makes slow nodes fast. */
    void heal() {
        cuts.clear();
        nodes.values().forEach(node -> {
            node.side = 0;
            node.slow = false;
            node.diskBytesPerSecond = 0;
        });
    }

    boolean passes(SimulatedNode<P> from, SimulatedNode<P> to) {
        return from.side == to.side && !cuts.contains(new Cut(from.address, to.address));
    }

    long delay() {
        return random.nextLong(faults.fastestNanos(), faults.slowestNanos());
    }

    private long delay(SimulatedNode<P> one, SimulatedNode<P> other) {
        long delay = distance(one.address, other.address) + delay();
        return one.slow || other.slow ? SLOWNESS * delay : delay;
    }

    /* Does not use the shared random source, so that distances change nothing but the times. */
    private long distance(PeerAddress one, PeerAddress other) {
        long range = farthest.minus(nearest).toNanos();
        int lower = Math.min(one.port(), other.port());
        int higher = Math.max(one.port(), other.port());
        return nearest.toNanos() + (range == 0 ? 0 : new SplittableRandom(31L * lower + higher).nextLong(range));
    }

    /** Returns how long it takes until a connection is open or has failed. */
    long dialDelay(SimulatedNode<P> from, PeerAddress to) {
        return 2 * distance(from.address, to) + delay();
    }

    int buffer(SimulatedEnd<P> from) {
        boolean slow = from.node.slow || (from.other != null && from.other.node.slow);
        return slow ? SLOW_BUFFER : faults.bufferBytes();
    }

    void dial(SimulatedNode<P> from, PeerAddress address) {
        if (!from.up) {
            return;
        }
        dials++;
        long setUp = 0;
        for (long wait = REDIAL_NANOS; chance(1 - (1 - resent) * (1 - resent)); wait *= 2) {
            setUp += wait;
        }
        long patience = NodeTimers.standard().connect().toNanos();
        if (setUp > patience) {
            schedule(now + patience, () -> from.step(engine -> engine.dialFailed(address, now)));
        } else if (setUp > 0) {
            schedule(now + setUp, () -> connect(from, address));
        } else {
            connect(from, address);
        }
    }

    private void connect(SimulatedNode<P> from, PeerAddress address) {
        if (!from.up) {
            return;
        }
        SimulatedNode<P> to = address.equals(BALANCER) ? behindBalancer(from) : nodes.get(address);
        boolean isHidden = to != null && to.privateNetwork != 0 && to.privateNetwork != from.privateNetwork;
        if (to == null || isHidden || !to.up || !passes(from, to) || !passes(to, from)) {
            if (dialing.isZero()) {
                from.step(engine -> engine.dialFailed(address, now));
            } else {
                schedule(now + dialing.toNanos(), () -> from.step(engine -> engine.dialFailed(address, now)));
            }
            return;
        }
        SimulatedEnd<P> near = from.open(engine -> engine.dialed(address, now));
        if (near == null) {
            return;
        }
        PeerAddress source = address.equals(BALANCER) ? BALANCER : from.address;
        SimulatedEnd<P> far = to.open(engine -> engine.accepted(source, now));
        if (far != null) {
            near.other = far;
            far.other = near;
            if (middleman != null) {
                middleman.seal(near, far);
            }
        }
        from.pump(near);
    }

    private SimulatedNode<P> behindBalancer(SimulatedNode<P> client) {
        List<SimulatedNode<P>> running =
                nodes.values().stream().filter(node -> node.up).toList();
        if (isPairing) {
            return running.get(running.indexOf(client) ^ 1);
        }
        return running.get(isRoundRobin ? turn++ % running.size() : random.nextInt(running.size()));
    }

    /** Sends bytes from a stranger over a connection of its own. */
    void attack(SimulatedNode<P> victim, byte[] hostile) {
        PeerAddress stranger = new PeerAddress("stranger", 1 + random.nextInt(60_000));
        SimulatedEnd<P> end = victim.open(engine -> engine.accepted(stranger, now));
        if (end != null) {
            victim.arrive(end, hostile);
        }
    }

    /** Sends a frame. */
    void send(SimulatedEnd<P> from, byte[] frame, Data.@Nullable Kind kind) {
        frames++;
        framesOfType[frame[TYPE_AT]]++;
        bytes += frame.length;
        pushes += kind == Data.Kind.PUSH ? 1 : 0;
        from.node.bytesOut += frame.length;
        from.underWay += frame.length;
        trace(now);
        trace(from.node.address.port());
        trace(Arrays.hashCode(frame));
        SimulatedEnd<P> to = from.other;
        if (to == null) {
            return;
        }
        trace(to.node.address.port());
        from.link.transfer.writes(frame.length, now);
        int rate = Math.max(from.node.bytesPerSecond, to.node.bytesPerSecond);
        if (rate > 0) {
            sendAtRate(from, to, frame, rate);
            return;
        }
        boolean mayRepeat = kind == Data.Kind.PUSH || kind == Data.Kind.DIGEST;
        boolean mayOvertake = mayRepeat || kind == Data.Kind.PART || kind == Data.Kind.END;
        long arrival = now + delay(from.node, to.node);
        for (long wait = RESEND_NANOS; chance(resent); wait *= 2) {
            arrival += wait;
        }
        if (kind != null && to.node.diskBytesPerSecond > 0) {
            arrival = Math.max(arrival, to.node.diskBusyUntil)
                    + frame.length * 1_000_000_000L / to.node.diskBytesPerSecond;
            to.node.diskBusyUntil = arrival;
        }
        if (mayOvertake && chance(faults.reorder())) {
            arrival += 10 * delay(from.node, to.node);
        } else {
            arrival = Math.max(to.lastArrival, arrival);
            to.lastArrival = arrival;
        }
        boolean lost = chance(faults.loss());
        byte[] sent = chance(faults.damage()) ? damaged(frame) : frame;
        List<byte[]> arriving = middleman == null ? List.of(sent) : middleman.pass(from, to, sent);
        schedule(arrival, () -> {
            from.underWay -= frame.length;
            if (!lost) {
                arriving.forEach(each -> arrive(from, to, each));
            }
            from.node.hasRoom(from);
        });
        if (mayRepeat && chance(faults.duplication())) {
            schedule(now + 5 * delay(from.node, to.node), () -> arrive(from, to, sent));
        }
    }

    /* The frame arrives in pieces as long as the records of TLS. */
    private void sendAtRate(SimulatedEnd<P> from, SimulatedEnd<P> to, byte[] frame, int bytesPerSecond) {
        int record = 16 << 10;
        to.lastArrival = Math.max(to.lastArrival, now + delay(from.node, to.node));
        for (int start = 0; start < frame.length; start += record) {
            byte[] piece = Arrays.copyOfRange(frame, start, Math.min(frame.length, start + record));
            to.lastArrival += piece.length * 1_000_000_000L / bytesPerSecond;
            schedule(to.lastArrival, () -> {
                from.underWay -= piece.length;
                arrive(from, to, piece);
                from.node.hasRoom(from);
            });
        }
    }

    /* Uses the random source only for faults that are enabled, so that disabled ones do not change the run. */
    private boolean chance(double probability) {
        return probability > 0 && random.nextDouble() < probability;
    }

    private byte[] damaged(byte[] frame) {
        byte[] damaged = frame.clone();
        damaged[random.nextInt(frame.length)] ^= (byte) (1 << random.nextInt(8));
        return damaged;
    }

    /**
     * Returns an equal message that shares its rumours with earlier ones; otherwise the tables of ten thousand nodes would not fit into
     * memory.
     */
    LinkMessage shared(LinkMessage message) {
        if (!(message instanceof Rumours rumours)) {
            return message;
        }
        List<Rumour> shared = new ArrayList<>(rumours.rumours().size());
        for (Rumour rumour : rumours.rumours()) {
            Rumour before = told.putIfAbsent(rumour, rumour);
            shared.add(before == null ? rumour : before);
        }
        return new Rumours(rumours.purpose(), rumours.hash(), shared);
    }

    private void arrive(SimulatedEnd<P> from, SimulatedEnd<P> to, byte[] frame) {
        if (passes(from.node, to.node)) {
            to.node.arrive(to, frame);
        }
    }

    /** Notifies the other end of a connection that this one is closed, unless the message is dropped. */
    void closed(SimulatedEnd<P> end) {
        SimulatedEnd<P> other = end.other;
        if (other != null && passes(end.node, other.node)) {
            other.lastArrival = Math.max(other.lastArrival, now + delay(end.node, other.node));
            schedule(other.lastArrival, () -> other.node.close(other));
        }
    }
}
