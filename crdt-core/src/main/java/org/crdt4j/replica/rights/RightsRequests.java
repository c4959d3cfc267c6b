// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.rights;

import java.math.BigInteger;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.Rights;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.platform.Exact;
import org.crdt4j.replica.store.InternalSet;
import org.crdt4j.replica.store.LocalIdentity;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.store.Received;
import org.crdt4j.replica.upkeep.Upkeep;
import org.crdt4j.replica.write.ReplicaLock;
import org.crdt4j.replica.write.Updates;
import org.crdt4j.set.AddWinsSet;
import org.jspecify.annotations.Nullable;

/** Requests rights of bounded counters from other replicas, and transfers rights on request. */
public final class RightsRequests implements Upkeep {

    /* A request is an element of an internal set, so it spreads like any other change, even through replicas that do not know requests. It
     * names the one replica that should answer, so that the rights are not given twice. That replica transfers what it has, up to the
     * amount, and removes the request. The requester removes unanswered requests and then asks other replicas. An expired request is
     * ignored: its author may have ended, and the rights would be lost. For an identity that was handed over and is unused, the replica
     * that keeps it answers. */

    /** The name of the internal object that holds the requests. */
    public static final String OBJECT = "\u0000rights";

    /** The unused identities that this replica keeps. */
    @FunctionalInterface
    public interface Keeper {
        /** Runs an action that takes rights of an identity, if this replica keeps that identity; returns whether it does. */
        boolean lend(ReplicaId identity, Runnable taking);
    }

    private static final long LONGEST_ROUND_NANOS = 1_000_000_000;
    private static final int MIN_ROUNDS = 4;

    private final LocalIdentity identity;
    private final ObjectStore objects;
    private final Received received;
    private final ReplicaLock replicaLock;
    private final Updates updates;
    private final Clock time;
    private final Keeper keeper;
    private final InternalSet<Request> open;
    private List<Waiter> waiting = Collections.emptyList();

    /* the identity that last answered all requests, and the clock of the set then */
    private @Nullable ReplicaId readAs;
    private VersionVector readAt = VersionVector.empty();

    public RightsRequests(
            LocalIdentity identity,
            ObjectStore objects,
            Received received,
            ReplicaLock replicaLock,
            Updates updates,
            Clock time,
            Keeper keeper) {
        this.identity = identity;
        this.objects = objects;
        this.received = received;
        this.replicaLock = replicaLock;
        this.updates = updates;
        this.time = time;
        this.keeper = keeper;
        this.open = new InternalSet<>(objects, OBJECT, Request::parse);
    }

    private record Waiter(String counter, BigInteger amount, List<Request> requests, CountDownLatch enough) {}

    /* until: the deadline for an answer, in milliseconds by the taker's clock */
    private record Request(ReplicaId giver, ReplicaId taker, long amount, long until, String counter) {

        String toText() {
            return giver + " " + taker + " " + amount + " " + until + " " + counter;
        }

        static Optional<Request> parse(String text) {
            String[] parts = text.split(" ", 5);
            if (parts.length < 5) {
                return Optional.empty();
            }
            ReplicaId giver = InternalSet.replica(parts[0]);
            ReplicaId taker = InternalSet.replica(parts[1]);
            long amount = Long.parseLong(parts[2]);
            Request request = new Request(giver, taker, amount, Long.parseLong(parts[3]), parts[4]);
            return amount > 0 && !giver.equals(taker) ? Optional.of(request) : Optional.empty();
        }
    }

    /** A request of the application, which takes rounds until it has the rights or its time is up. Used by one thread. */
    public static final class Search {
        private final String counter;
        private final BigInteger amount;
        private final long round;
        private final Set<ReplicaId> silent = new HashSet<>();
        private long left;
        private boolean isOver;
        private boolean hasSucceeded;

        public Search(String counter, long amount, Duration timeout) {
            this.counter = counter;
            this.amount = BigInteger.valueOf(amount);
            left = TimeUnit.NANOSECONDS.convert(timeout);
            round = Math.max(1, Math.min(LONGEST_ROUND_NANOS, left / MIN_ROUNDS));
        }

        public boolean isOver() {
            return isOver;
        }

        public boolean hasSucceeded() {
            return hasSucceeded;
        }
    }

    /**
     * Requests the missing rights once, and waits for the answers. Must be called without the lock. If the replica is closed meanwhile, the
     * search can continue at the one that takes its place.
     */
    public void round(Search search) throws InterruptedException {
        long patience = Math.min(search.round, search.left);
        Waiter waiter = replicaLock
                .changing(() -> ask(search.counter, search.amount, patience, search.silent))
                .orElse(null);
        if (waiter != null) {
            boolean enough;
            try {
                enough = waiter.enough.await(patience, TimeUnit.NANOSECONDS);
            } finally {
                withdrawIfOpen(waiter, search.silent);
            }
            search.left -= patience;
            if (!replicaLock.isOpen() || (!enough && search.left > 0)) {
                return;
            }
        }
        search.isOver = true;
        search.hasSucceeded = replicaLock.reading(() -> own(search.counter).compareTo(search.amount) >= 0);
    }

    private void withdrawIfOpen(Waiter waiter, Set<ReplicaId> silent) {
        try {
            replicaLock.changing(() -> withdraw(waiter, silent));
        } catch (IllegalStateException failure) {
            if (replicaLock.isOpen()) {
                throw failure;
            }
        }
    }

    /* Returns no waiter if this replica has enough rights, or if all replicas together have too few. */
    private Optional<Waiter> ask(String counter, BigInteger amount, long nanos, Set<ReplicaId> silent) {
        for (ReplicaId owner : rights(counter).keySet()) {
            if (own(counter).compareTo(amount) < 0) {
                takeIfKept(owner, counter);
            }
        }
        BigInteger lacking = amount.subtract(own(counter));
        Map<ReplicaId, BigInteger> rights = rights(counter);
        BigInteger all = rights.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
        if (nanos <= 0 || lacking.signum() <= 0 || all.compareTo(amount) < 0) {
            return Optional.empty();
        }
        List<ReplicaId> givers = rights.entrySet().stream()
                .filter(entry ->
                        entry.getValue().signum() > 0 && !entry.getKey().equals(identity.id()))
                .sorted(Map.Entry.<ReplicaId, BigInteger>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
        if (silent.containsAll(givers)) {
            silent.clear();
        }
        long until = time.millis() + TimeUnit.NANOSECONDS.toMillis(nanos);
        List<Request> requests = new ArrayList<>();
        for (ReplicaId giver : givers) {
            BigInteger part = lacking.min(rights.get(giver));
            if (part.signum() > 0 && !silent.contains(giver)) {
                requests.add(new Request(giver, identity.id(), Exact.toLong(part), until, counter));
                lacking = lacking.subtract(part);
            }
        }
        Waiter waiter = new Waiter(counter, amount, requests, new CountDownLatch(1));
        update(set -> requests.forEach(request -> set.add(request.toText())));
        waiting = OnDemand.list(waiting);
        waiting.add(waiter);
        return Optional.of(waiter);
    }

    private boolean withdraw(Waiter waiter, Set<ReplicaId> silent) {
        waiting.removeIf(each -> each == waiter);
        List<Request> unanswered =
                waiter.requests.stream().filter(open.elements()::contains).toList();
        if (!unanswered.isEmpty()) {
            unanswered.forEach(request -> silent.add(request.giver));
            update(set -> unanswered.forEach(request -> set.remove(request.toText())));
        }
        return unanswered.isEmpty();
    }

    /** Answers the requests that a message has brought, and wakes the threads that now have enough rights. */
    @Override
    public void afterMessage() {
        answerAll();
        for (Waiter waiter : waiting) {
            waiter.requests.replaceAll(this::forThisIncarnation);
            if (own(waiter.counter).compareTo(waiter.amount) >= 0) {
                waiter.enough.countDown();
            }
        }
    }

    /* The repair after a restore changes the identity. No replica could use the rights that the old one got. */
    private Request forThisIncarnation(Request request) {
        ReplicaId id = identity.id();
        if (request.taker.equals(id)
                || request.taker.id() != id.id()
                || !open.elements().contains(request)) {
            return request;
        }
        Request renewed = new Request(request.giver, id, request.amount, request.until, request.counter);
        update(set -> {
            set.remove(request.toText());
            set.add(renewed.toText());
        });
        return renewed;
    }

    /** Answers the requests that arrived before this replica took its identity. */
    @Override
    public void beforeDigest() {
        answerAll();
    }

    private void answerAll() {
        if (!open.clock().equals(readAt) || (readAs != null && !readAs.equals(identity.id()))) {
            open.elements().forEach(this::answer);
            readAs = identity.id();
            readAt = open.clock();
        }
    }

    private void answer(Request request) {
        boolean isLate = time.millis() - HybridClock.DEFAULT_MAX_SKEW.toMillis() > request.until;
        if (isLate
                || received.isRetired(request.taker)
                || !(request.giver.equals(identity.id()) || takeIfKept(request.giver, request.counter))) {
            return;
        }
        BigInteger given = own(request.counter).min(BigInteger.valueOf(request.amount));
        if (given.signum() <= 0 || request.taker.equals(identity.id())) {
            return;
        }
        counter(request.counter)
                .ifPresent(entry -> updates.update(entry, crdt -> crdt.transfer(Exact.toLong(given), request.taker)));
        update(set -> set.remove(request.toText()));
    }

    /* Takes all rights that an unused identity has in one counter, since no other replica can use them meanwhile. */
    private boolean takeIfKept(ReplicaId unused, String counter) {
        return keeper.lend(
                unused, () -> counter(counter).ifPresent(entry -> updates.update(entry, crdt -> crdt.inherit(unused))));
    }

    private Map<ReplicaId, BigInteger> rights(String counter) {
        return counter(counter).map(entry -> entry.hold(BoundedCounter::rights)).orElse(Map.of());
    }

    private BigInteger own(String counter) {
        return counter(counter)
                .map(entry -> entry.hold(BoundedCounter::ownRights))
                .orElse(BigInteger.ZERO);
    }

    private Optional<ObjectEntry<BoundedCounter, Rights, ValueChange<BigInteger>>> counter(String name) {
        return objects.find(name, BoundedCounter.type().name())
                .filter(entry -> entry.type().equals(BoundedCounter.type()))
                .map(entry -> entry.as(BoundedCounter.type()));
    }

    private void update(Consumer<AddWinsSet<String>> mutators) {
        updates.update(open.entry(AddWinsSet.<String>type()), mutators);
    }
}
