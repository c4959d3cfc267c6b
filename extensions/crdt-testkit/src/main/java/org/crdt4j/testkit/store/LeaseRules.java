// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit.store;

import static org.crdt4j.testkit.store.Trial.LONG;
import static org.crdt4j.testkit.store.Trial.append;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store.Lease;

/** The laws of the pool of replica IDs. */
final class LeaseRules {
    private static final Duration BRIEF = Duration.ofMillis(1);

    private LeaseRules() {}

    static void addTo(Map<String, StoreLaws.Rule> rules) {
        rules.put("AnIdentityHasOneHolder", LeaseRules::anIdentityHasOneHolder);
        rules.put("IdentitiesAreReused", LeaseRules::identitiesAreReused);
        rules.put("OnlyATakeoverFences", LeaseRules::onlyATakeoverFences);
        rules.put("ASuccessorSeesAllCommits", LeaseRules::aSuccessorSeesAllCommits);
    }

    private static void anIdentityHasOneHolder(Trial t) throws Exception {
        t.store.lease(LONG).release();
        Set<Long> taken = ConcurrentHashMap.newKeySet();
        t.together(Collections.nCopies(4, () -> taken.add(t.store.lease(LONG).identity())), () -> {});
        t.equal("leases at the same time differ", 4, taken.size());
        t.equal("the pool has them all", taken, t.store.identities());
        for (long identity : taken) {
            t.holds(
                    "a held replica ID is not given away",
                    t.store.lease(identity, LONG).isEmpty());
        }
        t.holds("an unknown replica ID is not created", t.store.lease(0, LONG).isEmpty());
    }

    private static void identitiesAreReused(Trial t) throws FencedException {
        Lease first = t.store.lease(LONG);
        first.release();
        t.refused("a released lease", FencedException.class, () -> first.append(List.of()));
        Lease second = t.store.lease(BRIEF);
        t.equal("a released replica ID is next", first.identity(), second.identity());
        Lease third = t.await("an expired replica ID is reused", () -> {
            Lease next = t.store.lease(LONG);
            return Optional.of(next).filter(each -> each.identity() == first.identity());
        });
        first.release();
        second.release();
        t.equal("an old release does not end a new lease", Map.of(), third.append(List.of()));
    }

    private static void onlyATakeoverFences(Trial t) throws FencedException {
        Lease paused = t.store.lease(BRIEF);
        Lease later = t.store.lease(BRIEF);
        if (later.identity() == paused.identity()) {
            paused = later;
        } else { // when this has expired, so has the earlier one
            t.await("a lease expires", () -> t.store.lease(later.identity(), LONG));
        }
        Lease holder = paused;
        t.equal(
                "expiry alone fences nobody",
                Set.of("s"),
                holder.append(List.of(append("s", 0, "a"))).keySet());
        Lease successor = t.await("a lease expires", () -> t.store.lease(holder.identity(), LONG));
        for (int attempt = 0; attempt < 2; attempt++) {
            try {
                holder.append(List.of(append("s", 0, "fenced"), append("new", 0, "fenced")));
                t.holds("a takeover fences", false);
            } catch (FencedException fenced) {
                t.holds("a takeover is no restore", !fenced.restored());
            }
        }
        successor.append(List.of(append("s", 0, "b")));
        t.equal("a fenced commit writes nothing", "1=a 2=b", t.read("s", 0) + t.read("new", 0));
    }

    private static void aSuccessorSeesAllCommits(Trial t) throws Exception {
        for (int round = 0; round < 5; round++) {
            String space = "s" + round;
            Lease holder = t.store.lease(BRIEF);
            AtomicLong confirmed = new AtomicLong();
            AtomicLong seen = new AtomicLong();
            Trial.Action write = () -> {
                try {
                    while (confirmed.get() < 10) {
                        holder.append(List.of(append(space, 0, "x")));
                        confirmed.incrementAndGet();
                    }
                } catch (FencedException expected) {
                    t.holds("a takeover is no restore", !expected.restored());
                }
            };
            Trial.Action takeOver = () -> {
                t.await("a lease expires", () -> t.store.lease(holder.identity(), LONG));
                seen.set(t.store.read(space, 0).head().position());
            };
            t.together(List.of(write, takeOver), () -> {});
            t.equal("the first read of a successor has all that was confirmed", confirmed.get(), seen.get());
            t.equal(
                    "nothing comes after it",
                    seen.get(),
                    t.store.read(space, 0).head().position());
        }
    }
}
