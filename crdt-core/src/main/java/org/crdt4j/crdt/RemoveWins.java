// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Objects;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DeviceEdit;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotContents;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.EditStates;
import org.crdt4j.causality.EventRenaming;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.causality.RepairDots;
import org.crdt4j.causality.Revival;
import org.jspecify.annotations.Nullable;

/**
 * The rule of all types in which removal wins: an element is present if it was added and every remove causally precedes an add. Immutable.
 *
 * @param adds a dot for each add that is not superseded
 * @param removes a dot for each remove that is not superseded, also of an element that was never added
 */
@InternalApi
public record RemoveWins(DotSet adds, DotSet removes) implements DotStore<RemoveWins>, Reissuable<RemoveWins> {

    /* Every event supersedes all events that its author has seen, so the remaining events are concurrent. A remaining remove precedes no
     * add. If only adds remain, every superseded remove precedes one of them. */

    private static final RemoveWins NOTHING = new RemoveWins(DotSet.empty(), DotSet.empty());

    /** Refuses null. */
    public RemoveWins {
        Objects.requireNonNull(adds, "adds");
        Objects.requireNonNull(removes, "removes");
    }

    /** Returns the store of an element that was neither added nor removed. */
    public static RemoveWins nothing() {
        return NOTHING;
    }

    /** Returns the store of an element with a single add. */
    public static RemoveWins added(Dot dot) {
        return new RemoveWins(DotSet.of(dot), DotSet.empty());
    }

    /** Returns the store of an element with a single remove. */
    public static RemoveWins removed(Dot dot) {
        return new RemoveWins(DotSet.empty(), DotSet.of(dot));
    }

    /**
     * Returns whether the element is present.
     *
     * @return whether it was added and no remove remains
     */
    public boolean isThere() {
        return removes.isEmpty() && !adds.isEmpty();
    }

    @Override
    public boolean isEmpty() {
        return adds.isEmpty() && removes.isEmpty();
    }

    @Override
    public RemoveWins bottom() {
        return NOTHING;
    }

    @Override
    public RemoveWins self() {
        return this;
    }

    @Override
    public void forEachDot(DotConsumer action) {
        adds.forEachDot(action);
        removes.forEachDot(action);
    }

    @InternalApi
    @Override
    public void describeTo(DotContents contents) {
        contents.addUnder("adds", adds);
        contents.addUnder("removes", removes);
    }

    @Override
    public RemoveWins join(RemoveWins other, JoinScope scope) {
        return with(adds.join(other.adds, scope), removes.join(other.removes, scope));
    }

    @Override
    public RemoveWins since(DotCover seen) {
        return with(adds.since(seen), removes.since(seen));
    }

    private RemoveWins with(DotSet newAdds, DotSet newRemoves) {
        return newAdds == adds && newRemoves == removes ? this : new RemoveWins(newAdds, newRemoves);
    }

    /** The element is present if it is present on either side. */
    @Override
    public RemoveWins united(RemoveWins other, RepairDots events) {
        if (equals(other) || !(isThere() || other.isThere())) {
            return NOTHING;
        }
        events.replace(this);
        events.replace(other);
        return added(events.next());
    }

    @Override
    public RemoveWins reissued(EditStates<RemoveWins> at, DeviceEdit edit) {
        edit.supersede(this, at);
        if (isEmpty() && at.after().adds.isEmpty()) {
            edit.clears(() -> CausalContext.of(at.present().adds));
        } else if (adds.isEmpty() && at.after().adds.isEmpty()) {
            edit.takes(() -> CausalContext.of(at.present().adds));
        }
        if (adds.isEmpty() && edit.hadOnlyHeldBack(at)) {
            return NOTHING;
        }
        return new RemoveWins(adds.added(at.after().adds, edit), removes.added(at.after().removes, edit));
    }

    @InternalApi
    @Override
    public RemoveWins renamedBy(EventRenaming renaming, @Nullable RemoveWins before) {
        return new RemoveWins(adds.renamedBy(renaming, null), removes.renamedBy(renaming, null));
    }

    @Override
    public RemoveWins revived(RemoveWins earlier, Revival revival, RepairDots events) {
        return new RemoveWins(
                adds.revived(earlier.adds, revival, events), removes.revived(earlier.removes, revival, events));
    }

    /** Returns the format of the stores. */
    public static WireFormat<RemoveWins> format() {
        WireFormat<DotSet> dots = WireFormat.dotSet();
        return new WireFormat<>() {
            @Override
            public void write(RemoveWins store, WireOutput out) {
                dots.write(store.adds, out);
                dots.write(store.removes, out);
            }

            @Override
            public RemoveWins read(WireInput in) {
                return new RemoveWins(dots.read(in), dots.read(in));
            }
        };
    }
}
