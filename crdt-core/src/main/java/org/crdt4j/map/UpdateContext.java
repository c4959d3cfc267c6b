// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.DeclaredChanges;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.RightsRule;
import org.crdt4j.internal.RollbackActions;
import org.crdt4j.internal.Tentative;

/** The context of a child during one update: that of its map, and what to roll back if the update fails. */
final class UpdateContext extends RollbackActions implements ReplicaContext {

    private final ReplicaContext root;

    UpdateContext(ReplicaContext ofMap) {
        root = ofMap instanceof UpdateContext outer ? outer.root : ofMap;
    }

    @Override
    public int moves() {
        return root instanceof Tentative outer ? outer.moves() : 0;
    }

    @Override
    public ReplicaId replica() {
        return root.replica();
    }

    @Override
    public MutableCausalContext context() {
        return root.context();
    }

    @Override
    public DotCover seen() {
        return root.seen();
    }

    @Override
    public Dot nextDot() {
        return root.nextDot();
    }

    @Override
    public long nextEvent() {
        return root.nextEvent();
    }

    @Override
    public long nextEvents(int count) {
        return root.nextEvents(count);
    }

    @Override
    public DeclaredChanges declaredChanges() {
        return root.declaredChanges();
    }

    @Override
    public RightsRule rightsRule() {
        return root.rightsRule();
    }

    @Override
    public void admit(Object value) {
        root.admit(value);
    }

    @Override
    public HybridTimestamp nextTimestamp(HybridTimestamp seen) {
        return root.nextTimestamp(seen);
    }

    @Override
    public long nextTime(long seen) {
        return root.nextTime(seen);
    }

    @Override
    public long nextTimeOfRemoval(long seen) {
        return root.nextTimeOfRemoval(seen);
    }

    @Override
    public void noteOwnTime() {
        root.noteOwnTime();
    }

    @Override
    public void noteUnopposedWrite(HybridTimestamp time) {
        root.noteUnopposedWrite(time);
    }

    @Override
    public void noteKeptBytes(long bytes) {
        root.noteKeptBytes(bytes);
    }

    @Override
    public boolean hasExpired() {
        return root.hasExpired();
    }

    @Override
    public boolean hasForgotten() {
        return root.hasForgotten();
    }

    @Override
    public long monotonicNanos() {
        return root.monotonicNanos();
    }
}
