// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotStore;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;

/**
 * Checks that published objects never change: neither deltas and states, whatever they are joined with later, nor values. For causal
 * types, also checks that {@link CausalCrdt#forEachChangedDot} leads from the visible dots of one snapshot to those of the next.
 *
 * @param <T> the live objects
 * @param <D> their deltas
 * @param <C> their change reports
 * @param <O> their operations
 */
public final class SnapshotLaws<T extends Crdt<D, C>, D extends Delta<D>, C, O> implements Law<T, D, C, O> {

    private static final String NAME = "SnapshotLaws";
    private static final int EVERY = 4;

    @SuppressWarnings("ArrayRecordComponent") // never compared as a whole
    private record Snapshot<D>(D delta, byte[] bytes) {}

    private record Seen(Object value, String text) {}

    private record Counted(DotStore<?> store, Map<String, Integer> dots) {}

    private final Map<Integer, Counted> counted = new HashMap<>();
    private final Map<Integer, Snapshot<D>> snapshots = new HashMap<>();
    private final Map<Integer, Seen> values = new HashMap<>();
    private int steps;

    /** Creates the laws for one history. */
    public SnapshotLaws() {}

    @Override
    public void stepped(Simulation<T, D, C, O> run) {
        run.forEachParcel((name, delta) -> {
            if (!snapshots.containsKey(name)) {
                snapshots.put(name, new Snapshot<>(delta, bytes(run, delta)));
            }
        });
        if (run.isTimeToLook() && steps++ % EVERY == 0) {
            for (Member<T, D, C> member : run.members()) {
                Object value = member.object().value();
                values.put(steps * run.members().size() + member.index(), new Seen(value, value.toString()));
                if (member.object() instanceof CausalCrdt<?, ?> causal) {
                    checkChangedDots(member.index(), causal);
                }
            }
        }
    }

    @SuppressWarnings("unchecked") // all members have one type
    private <S extends DotStore<S>> void checkChangedDots(int member, CausalCrdt<S, ?> object) {
        S now = object.frozenStore();
        Map<String, Integer> visible = new HashMap<>();
        object.forEachVisibleDot(adding(visible, 1));
        Counted before = counted.put(member, new Counted(now, visible));
        if (before != null) {
            object.forEachChangedDot((S) before.store, now, adding(before.dots, -1), adding(before.dots, 1));
            if (!before.dots.equals(visible)) {
                throw new LawViolation(
                        NAME, "the changed dots of r" + member + " add up to its visible dots", visible, before.dots);
            }
        }
    }

    /* not as Dot objects, since a text passes on hashes of its runs */
    private static DotConsumer adding(Map<String, Integer> dots, int times) {
        return (origin, counter) ->
                dots.merge(origin + ":" + counter, times, (one, two) -> one + two == 0 ? null : one + two);
    }

    private static <D extends Delta<D>> byte[] bytes(Simulation<?, D, ?, ?> run, D delta) {
        return run.subject().codec().encode(run.subject().type(), delta);
    }

    @Override
    public void ended(Simulation<T, D, C, O> run) {
        snapshots.forEach((name, snapshot) -> {
            byte[] now = bytes(run, snapshot.delta);
            if (!Arrays.equals(snapshot.bytes, now)) {
                HexFormat hex = HexFormat.of();
                throw new LawViolation(
                        NAME,
                        "parcel " + name + " does not change, but is now " + snapshot.delta,
                        hex.formatHex(snapshot.bytes),
                        hex.formatHex(now));
            }
        });
        for (Seen seen : values.values()) {
            if (!seen.text.equals(seen.value.toString())) {
                throw new LawViolation(NAME, "a value does not change after it was returned", seen.text, seen.value);
            }
        }
    }
}
