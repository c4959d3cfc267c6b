// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;

/**
 * Runs a job on three pods in simulated time, with kills, shutdowns, partitions, wrong clocks and rolling deployments.
 * A seed decides everything. The class uses only the public API of crdt-core, so you can copy it for a job of your own.
 *
 * <p>Let the {@code work} of your {@link Job} make a few random calls, and note each with the number from {@link #wroteAt}. Let
 * {@code check} compare one process with the notes that it {@linkplain Member#knows knows}. If {@code heartbeat} renews leases, keep the
 * longest step of {@link #run} at a third of the shortest lease. Compare {@link #storedBytes} at several times to see whether the size
 * levels off.
 *
 * @param <J> the class under test, of which each process has one instance
 */
final class Cluster<J> {

    /** The most by which a clock is ahead or behind, unless {@linkplain #letClocksJump the clocks jump}. */
    static final Duration CLOCK_ERROR = Duration.ofSeconds(30);

    private static final Instant ORIGIN = Instant.parse("2027-01-01T00:00:00Z");
    private static final int PODS = 3;
    private static final List<Duration> JUMPS = List.of(
            Duration.ZERO, Duration.ofSeconds(90), Duration.ofHours(1), Duration.ofDays(1), Duration.ofDays(300));

    /** What a test supplies. It keeps a plain ledger of its calls, and compares the job with that. */
    interface Job<J> {
        default ReplicaBuilder configure(ReplicaBuilder builder) {
            return builder;
        }

        /** Creates the job at a new process. That has the data of its peers, unless it is cut off. */
        J start(Member<J> member);

        /** Makes the calls of the job's timer, once in each step. */
        default void heartbeat(Member<J> member) {}

        /** Makes the requests of one step. */
        void work(Cluster<J> cluster);

        /** Checks a process, which has all changes of the processes that it reaches. */
        void check(Cluster<J> cluster, Member<J> member);

        /** Makes the calls of an orderly shutdown. */
        default void stop(Member<J> member) {}
    }

    /** One process, from its start to its end. */
    static final class Member<J> {
        final int pod;
        final InstantSource clock;
        final Replica replica;
        J job;
        private final BitSet known;
        private final List<byte[]> pushes = new ArrayList<>();

        private Member(int pod, InstantSource clock, Replica replica, BitSet known) {
            this.pod = pod;
            this.clock = clock;
            this.replica = replica;
            this.known = known;
            replica.onPush(pushes::add);
        }

        /** Returns whether a write has reached this process, by the number from {@link Cluster#wroteAt}. */
        boolean knows(int write) {
            return known.get(write);
        }
    }

    private record Disk(InMemoryStorage storage, BitSet known) {}

    final Random random;
    private final Job<J> job;
    private final List<Member<J>> members = new ArrayList<>();
    private final List<Disk> disks = new ArrayList<>();
    private final long[] clockErrors = new long[PODS];
    private final Deque<Integer> toDeploy = new ArrayDeque<>();
    private final Set<String> faults = new TreeSet<>();
    private long millis;
    private long lastFault;
    private long healAt;
    private int cutOff = -1;
    private int writes;
    private int starts;
    private boolean hasJumpingClocks;

    Cluster(long seed, boolean hasStorage, Job<J> job) {
        this.random = new Random(seed);
        this.job = job;
        for (int pod = 0; pod < PODS; pod++) {
            if (hasStorage) {
                disks.add(new Disk(new InMemoryStorage(), new BitSet()));
            }
            start(pod);
        }
    }

    /**
     * Lets the clocks jump both ways from now on, by up to 300 days. That can move the end of any lease. But the pods still have to agree,
     * and a write or a removal has to hold against all that its pod had received.
     */
    void letClocksJump() {
        hasJumpingClocks = true;
    }

    boolean hasJumpingClocks() {
        return hasJumpingClocks;
    }

    /** Runs steps of a random length, up to the longest. One step in 30 has a fault. */
    void run(Duration time, Duration longestStep) {
        for (long end = millis + time.toMillis(); millis < end; ) {
            step(Duration.ofMillis(1 + random.nextLong(longestStep.toMillis())), random.nextInt(30) == 0);
        }
    }

    /** Lets time pass, runs the timers and the requests, and checks each process. */
    void step(Duration length, boolean hasFault) {
        millis += length.toMillis();
        if (hasJumpingClocks && random.nextInt(10) == 0) {
            clockErrors[random.nextInt(PODS)] =
                    JUMPS.get(random.nextInt(JUMPS.size())).toMillis() * (random.nextBoolean() ? 1 : -1);
            faults.add("jump");
        }
        if (cutOff >= 0 && millis >= healAt) {
            cutOff = -1;
            note("heal");
        }
        members.forEach(job::heartbeat);
        synchronise();
        members.forEach(member -> member.replica.expire());
        Member<J> asking = anyMember(); // compaction needs anti-entropy even if no message is lost
        for (Member<J> peer : reachedBy(asking)) {
            if (peer != asking) {
                deliver(asking.replica.digest(), asking.replica, peer.replica);
            }
        }
        synchronise();
        job.work(this);
        if (hasFault) { // before the exchange, so that a kill can lose writes
            fault(length);
        } else if (!toDeploy.isEmpty()) {
            int pod = toDeploy.remove();
            shutDown(pod, clockErrors[pod]);
        }
        synchronise();
        if (hasJumpingClocks) {
            checkThatPodsAgree();
        }
        members.forEach(member -> job.check(this, member));
    }

    /* A pod that has just started may have ended leases by its date, and the others hear of that first. */
    private void checkThatPodsAgree() {
        members.forEach(member -> member.replica.expire());
        synchronise();
        for (Member<J> member : members) {
            List<Member<J>> side = reachedBy(member);
            Member<J> peer = side.get((side.indexOf(member) + 1) % side.size());
            for (String name : member.replica.names()) {
                Optional<?> own = member.replica.plainValue(name);
                Optional<?> other = peer.replica.plainValue(name);
                if (!own.equals(other)) {
                    throw new AssertionError(
                            name + " is " + own + " at pod " + member.pod + ", but " + other + " at pod " + peer.pod);
                }
            }
        }
    }

    /** Replaces one pod in each of the next steps. */
    void deploy() {
        IntStream.range(0, PODS).forEach(toDeploy::add);
        note("deployment");
    }

    /** Kills a pod or shuts it down, and starts it with a clock that is wrong by any amount. The others hear what it makes of its leases. */
    void restart(int pod, Duration clockError) {
        long error = clockError.toMillis();
        if (random.nextBoolean()) {
            kill(pod, error);
        } else {
            shutDown(pod, error);
        }
        members.get(pod).replica.expire();
        synchronise();
        synchronise(); // for the changes that listeners have made
    }

    private void fault(Duration step) {
        int pod = random.nextInt(PODS);
        switch (random.nextInt(5)) {
            case 0 -> kill(pod, clockErrors[pod]);
            case 1 -> shutDown(pod, clockErrors[pod]);
            case 2 -> deploy();
            case 3 -> {
                clockErrors[pod] = (random.nextInt(3) - 1) * CLOCK_ERROR.toMillis();
                note("clock");
            }
            default -> {
                if (cutOff < 0) {
                    cutOff = pod;
                    healAt = millis + step.toMillis() * (random.nextInt(8) == 0 ? 200 : random.nextInt(20));
                    note("partition");
                }
            }
        }
    }

    private void kill(int pod, long nextClockError) {
        Member<J> old = members.remove(pod);
        if (!disks.isEmpty()) { // the copy lacks what closing would write
            InMemoryStorage copy = new InMemoryStorage();
            disks.get(pod).storage().loadSnapshot().ifPresent(copy::replaceBy);
            disks.get(pod).storage().loadRecords().forEach(copy::append);
            disks.set(pod, new Disk(copy, old.known));
        } else { // a node retires a killed process after an hour
            members.get(0).replica.retire(old.replica.id());
        }
        old.replica.close();
        note("kill");
        clockErrors[pod] = nextClockError;
        start(pod);
    }

    private void shutDown(int pod, long nextClockError) {
        Member<J> old = members.get(pod);
        job.stop(old);
        synchronise();
        peerOf(old).ifPresent(heir -> old.replica.parts().succession().handOver(heir.replica.id()));
        synchronise();
        if (starts % 4 == 0) { // so that some restarts read a snapshot, and journals stay short
            old.replica.checkpoint();
        }
        members.remove(pod).replica.close();
        note("shutdown");
        clockErrors[pod] = nextClockError;
        start(pod);
    }

    private void start(int pod) {
        InstantSource clock = () -> now().plusMillis(clockErrors[pod]);
        ReplicaBuilder builder = Replica.builder("pod-" + pod)
                .time(clock)
                .ticker(() -> millis * 1_000_000)
                .random(new Random(random.nextLong()));
        if (!disks.isEmpty()) {
            builder.storage(disks.get(pod).storage());
        }
        BitSet known = disks.isEmpty() ? new BitSet() : disks.get(pod).known();
        Member<J> member = new Member<>(pod, clock, job.configure(builder).open(), known);
        members.add(pod, member);
        starts++;
        member.replica.compact();
        synchronise();
        peerOf(member).ifPresent(keeper -> keeper.replica.parts().succession().passOn(member.replica.id()));
        synchronise();
        member.job = job.start(member);
    }

    /** Delivers most pushes, and then repairs the lost ones by anti-entropy. */
    void synchronise() {
        for (Member<J> from : members) {
            List<byte[]> pushes = List.copyOf(from.pushes);
            from.pushes.clear();
            for (Member<J> to : reachedBy(from)) {
                pushes.stream()
                        .filter(push -> to != from && random.nextInt(20) > 0)
                        .forEach(to.replica::receive);
            }
        }
        for (Member<J> from : members) {
            for (Member<J> to : reachedBy(from)) {
                // The first exchange after a lost push may only fill the gap.
                for (int round = 0; !to.replica.version().covers(from.replica.version()); round++) {
                    if (round == 10) {
                        throw new AssertionError("pod " + to.pod + " does not get the changes of pod " + from.pod);
                    }
                    deliver(to.replica.digest(), to.replica, from.replica);
                }
                to.known.or(from.known);
            }
        }
    }

    private static void deliver(byte[] message, Replica from, Replica to) {
        to.receive(message).replies().forEachRemaining(reply -> deliver(reply, to, from));
    }

    private Optional<Member<J>> peerOf(Member<J> member) {
        return reachedBy(member).stream().filter(peer -> peer != member).findFirst();
    }

    private void note(String fault) {
        faults.add(fault);
        lastFault = millis;
    }

    /** Returns a number for a write that a process has just made. */
    int wroteAt(Member<J> member) {
        member.known.set(writes);
        return writes++;
    }

    /** Returns the running processes on the side of a process, including that one. */
    List<Member<J>> reachedBy(Member<J> member) {
        return members.stream()
                .filter(other -> (other.pod == cutOff) == (member.pod == cutOff))
                .toList();
    }

    List<Member<J>> members() {
        return List.copyOf(members);
    }

    Member<J> anyMember() {
        return members.get(random.nextInt(PODS));
    }

    /** Returns the true time. */
    Instant now() {
        return ORIGIN.plusMillis(millis);
    }

    /** Returns the time since the last fault began, or the last partition ended. */
    Duration sinceLastFault() {
        return Duration.ofMillis(millis - lastFault);
    }

    /** Returns how many processes have started. */
    int starts() {
        return starts;
    }

    /** Returns the kinds of faults that have occurred. */
    Set<String> faults() {
        return Set.copyOf(faults);
    }

    /**
     * Returns the bytes of the largest export, which has all that a snapshot of a storage has. During a partition each pod has only a
     * part of the data, so the export of both sides together counts too.
     */
    long storedBytes(Path scratchFile) {
        ReplicaBuilder builder = Replica.builder("both-sides").time(this::now).random(new Random(0));
        try (Replica bothSides = job.configure(builder.ticker(() -> 0)).open()) {
            long largest = 0;
            for (Member<J> member : members) {
                largest = Math.max(largest, exportedBytes(member.replica, scratchFile));
                if (cutOff >= 0) {
                    bothSides.importFrom(scratchFile);
                }
            }
            return Math.max(largest, exportedBytes(bothSides, scratchFile));
        }
    }

    private static long exportedBytes(Replica replica, Path file) {
        replica.exportTo(file);
        return file.toFile().length();
    }
}
