// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.internal.Tentative;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;

/** The common behaviour of all causal types, tested with some of them. */
class CausalCrdtTest {

    private final AddWinsSet<String> set = new AddWinsSet<>(surroundings(1));

    private static ReplicaContext surroundings(long replica) {
        return ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.EPOCH));
    }

    private static Set<String> elements(Causal<DotMap<String, DotSet>> delta) {
        AddWinsSet<String> fresh = new AddWinsSet<>(surroundings(9));
        fresh.join(delta);
        return fresh.value();
    }

    private static List<String> visibleDots(CausalCrdt<?, ?> object) {
        List<String> dots = new ArrayList<>();
        object.forEachVisibleDot((origin, counter) -> dots.add(origin + ":" + counter));
        return dots;
    }

    @Test
    void innerDelta_isPartOfTheOuterOne() {
        AtomicReference<Causal<DotMap<String, DotSet>>> inner = new AtomicReference<>();
        Causal<DotMap<String, DotSet>> outer = set.inOneDelta(() -> {
            set.add("before");
            inner.set(set.inOneDelta(() -> set.add("inside")));
            set.add("after");
        });
        assertEquals(Set.of("inside"), elements(inner.get()));
        assertEquals(Set.of("before", "inside", "after"), elements(outer));
        assertEquals(set.state(), outer.join(inner.get()));
    }

    @Test
    void innerDeltaOfNothing_addsNothingToTheOuterOne() {
        assertTrue(set.inOneDelta(() -> set.inOneDelta(() -> {})).isBottom());
        assertEquals(Set.of("x"), elements(set.inOneDelta(() -> {
            set.add("x");
            set.inOneDelta(() -> {});
        })));
    }

    @Test
    void whatWasDoneBeforeAFailure_isInTheOuterDelta() {
        Runnable fails = () -> {
            set.add("done");
            throw new UnsupportedOperationException();
        };
        Causal<DotMap<String, DotSet>> outer = set.inOneDelta(() -> {
            assertThrows(UnsupportedOperationException.class, () -> set.inOneDelta(fails));
            set.add("after");
        });
        assertEquals(Set.of("done", "after"), elements(outer));
        Runnable failsAtOnce = () -> {
            throw new UnsupportedOperationException();
        };
        assertTrue(set.inOneDelta(
                        () -> assertThrows(UnsupportedOperationException.class, () -> set.inOneDelta(failsAtOnce)))
                .isBottom());
    }

    @Test
    void object_isEmptyWhileNothingIsInIt() {
        assertTrue(set.isEmpty());
        set.add("x");
        assertFalse(set.isEmpty());
        set.remove("x");
        assertTrue(set.isEmpty());
    }

    @Test
    void visibleDots_areThoseOfTheStore() {
        set.add("x");
        set.add("y");
        set.remove("x");
        assertEquals(List.of("1:2"), visibleDots(set));
    }

    @Test
    void visibleDotsOfLastWriters_areThoseOfKeysWithAValue() {
        LastWriterWinsMap<String, String> map = new LastWriterWinsMap<>(surroundings(1));
        map.put("kept", "v");
        map.put("gone", "v");
        map.remove("gone");
        assertEquals(List.of("1:1"), visibleDots(map));
        assertFalse(map.isEmpty());
        map.remove("kept");
        assertEquals(List.of(), visibleDots(map));
        assertTrue(map.isEmpty());
    }

    @Test
    void join_isReportedOnceItIsComplete() {
        EnableWinsFlag here = new EnableWinsFlag(surroundings(1));
        EnableWinsFlag there = new EnableWinsFlag(surroundings(2));
        List<String> reports = new ArrayList<>();
        here.observe(change -> reports.add(change.before() + " to " + change.after() + ", now " + here.value()));
        assertTrue(here.join(there.enable()));
        assertEquals(List.of("false to true, now true"), reports);
        assertFalse(here.join(there.state()));
        assertTrue(here.join(there.disable()), "a removal brings no new dots");
        assertEquals(List.of("false to true, now true", "true to false, now false"), reports);
    }

    @Test
    void edits_areMadeInPlace_untilTheStateIsHandedOut() {
        set.add("x");
        DotMap<String, DotSet> store = set.store();
        set.add("y");
        assertSame(store, set.store());
        assertSame(store, set.state().store());
        set.add("z");
        assertNotSame(store, set.store());
        assertEquals(2, store.size());
    }

    @Test
    void types_sayTheirName() {
        assertEquals("add-wins-set", AddWinsSet.type().toString());
    }

    @Test
    void compaction_forgetsStableRemovalsOnly() {
        LastWriterWinsMap<String, String> map = new LastWriterWinsMap<>(surroundings(1));
        map.put("kept", "v");
        map.remove("gone");
        map.compact(VersionVector.of(ReplicaId.of(1), 1));
        assertEquals(Set.of("kept", "gone"), map.store().keys());
        map.compact(VersionVector.of(ReplicaId.of(1), 2));
        assertEquals(Set.of("kept"), map.store().keys());
    }

    @Test
    void joinWithinAnUpdateOfAReplica_isRefused() {
        Causal<DotMap<String, DotSet>> foreign = new AddWinsSet<String>(surroundings(2)).add("x");
        set.add("own"); // The set now owns its store, so a join could take the shortcut for one event.
        Ownership.markAsOwned(set);

        set.inOneDelta(() -> {
            assertThrows(IllegalStateException.class, () -> set.join(foreign));
            assertThrows(IllegalStateException.class, () -> set.join(foreign, foreign.context()));
        });

        assertEquals(Set.of("own"), set.value());
    }

    @Test
    void joinWithWhatTheSenderSaw_saysWhetherOneAddWasNew() {
        AddWinsSet<String> sender = new AddWinsSet<>(surroundings(2));
        set.add("own");
        Causal<DotMap<String, DotSet>> add = sender.add("x");

        assertTrue(set.join(add, add.context()));
        assertFalse(set.join(add, add.context()));

        assertEquals(Set.of("own", "x"), set.value());
    }

    @Test
    void join_passesOnARequestForMending_onlyWithinAReplica() {
        Probe plain = new Probe(surroundings(1));
        Probe hosted = new Probe(new Hosted(new MutableCausalContext(), false));

        plain.join(Probe.DELTA);
        hosted.join(Probe.DELTA);

        assertFalse(plain.takeMendingRequest());
        assertTrue(hosted.takeMendingRequest());
    }

    @Test
    void join_tellsTheStoreWhetherTheReplicaHasForgottenTombstones() {
        for (boolean hasForgotten : List.of(false, true)) {
            Probe probe = new Probe(new Hosted(new MutableCausalContext(), hasForgotten));

            probe.join(Probe.DELTA);

            assertEquals(hasForgotten, probe.scopes.get(0).hasForgotten());
        }
    }

    @Test
    void joinState_tellsTheStoreWhatTheSenderSaw_andWhetherTheStateIsWhole() {
        Probe probe = new Probe(new Hosted(new MutableCausalContext(), false));

        probe.joinState(Probe.DELTA, VersionVector.of(ReplicaId.of(3), 1), true);

        JoinScope scope = probe.scopes.get(0);
        assertTrue(scope.isOfWholeState());
        assertTrue(Objects.requireNonNull(scope.stateSeen()).covers(ReplicaId.of(3), 1));
    }

    /** The context of an object in a replica. */
    private record Hosted(MutableCausalContext context, boolean hasForgotten) implements ReplicaContext, Tentative {

        @Override
        public ReplicaId replica() {
            return ReplicaId.of(1);
        }

        @Override
        public HybridTimestamp nextTimestamp(HybridTimestamp seen) {
            return seen.next();
        }

        @Override
        public void onRollback(Runnable action) {}
    }

    /** A type that keeps the scope of each join, and requests mending in it. */
    private static final class Probe extends CausalCrdt<DotSet, String> {

        static final Causal<DotSet> DELTA =
                new Causal<>(DotSet.of(ReplicaId.of(2), 1), CausalContext.of(ReplicaId.of(2), 1));

        final List<JoinScope> scopes = new ArrayList<>();

        Probe(ReplicaContext context) {
            super(context, DotSet.empty());
        }

        @Override
        protected DotSet join(DotSet mine, DotSet theirs, JoinScope scope) {
            scopes.add(scope);
            scope.requestMending();
            return super.join(mine, theirs, scope);
        }

        @Override
        public DotSet value() {
            return store();
        }

        @Override
        public String change(DotSet before, DotSet after) {
            return "changed";
        }
    }

    @Test
    void mergeOfDifferentChangesUnderOneIdentity_isRefused() {
        AddWinsSet<String> twin = new AddWinsSet<>(surroundings(1));
        set.add("x");
        twin.add("y");

        assertThrows(DuplicateReplicaException.class, () -> set.merge(twin));

        assertEquals(Set.of("x"), set.value());
    }
}
