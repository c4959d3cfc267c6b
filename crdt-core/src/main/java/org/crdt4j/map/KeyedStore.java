// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DeviceEdit;
import org.crdt4j.causality.DeviceRetiming;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotContents;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.EditStates;
import org.crdt4j.causality.EventRenaming;
import org.crdt4j.causality.Forgotten;
import org.crdt4j.causality.Inventory;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.causality.RepairDots;
import org.crdt4j.causality.Revival;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.jspecify.annotations.Nullable;

/**
 * The content of a key in an observed-remove map: the dots that keep the key present, and the store of the child. Immutable, except that
 * the child's store may be edited in place by its owner.
 *
 * @param <S> the store of the child
 * @param alive a dot for each update that is neither superseded nor removed; the key is present as long as there is one, or as the child
 * has content that was not removed
 * @param child the store of the child; it may be empty while the key is present, and may hold the remainder of a removal while the key is
 * absent
 */
@InternalApi
public record KeyedStore<S extends DotStore<S>>(DotSet alive, S child)
        implements DotStore<KeyedStore<S>>, Reissuable<KeyedStore<S>>, Reissuable.Wrapper {

    @Override
    public boolean isEmpty() {
        return alive.isEmpty() && child.isEmpty();
    }

    @Override
    public KeyedStore<S> bottom() {
        return new KeyedStore<>(DotSet.empty(), child.bottom());
    }

    @Override
    public KeyedStore<S> self() {
        return this;
    }

    @Override
    public void forEachDot(DotConsumer action) {
        alive.forEachDot(action);
        child.forEachDot(action);
    }

    @InternalApi
    @Override
    public void describeTo(DotContents contents) {
        alive.describeTo(contents);
        child.describeTo(contents);
    }

    @Override
    public KeyedStore<S> join(KeyedStore<S> other, JoinScope scope) {
        DotSet joinedAlive = alive.join(other.alive, scope);
        S joinedChild = child.join(other.child, scope);
        boolean isTheirs = joinedChild != child && joinedChild == other.child && joinedAlive == other.alive;
        return isTheirs ? other : with(joinedAlive, joinedChild);
    }

    private KeyedStore<S> with(DotSet newAlive, S newChild) {
        return newAlive == alive && newChild == child ? this : new KeyedStore<>(newAlive, newChild);
    }

    @Override
    public KeyedStore<S> since(DotCover seen) {
        return with(alive.since(seen), child.since(seen));
    }

    @Override
    public KeyedStore<S> within(DotCover window) {
        return with(alive.within(window), child.within(window));
    }

    @Override
    public KeyedStore<S> removed() {
        return with(DotSet.empty(), child.removed());
    }

    @InternalApi
    @Override
    public KeyedStore<S> placeholders() {
        return with(DotSet.empty(), child.placeholders());
    }

    @Override
    public KeyedStore<S> removal() {
        return with(DotSet.empty(), child.removal());
    }

    @Override
    public KeyedStore<S> united(KeyedStore<S> other, RepairDots events) {
        return with(alive.united(other.alive, events), child.united(other.child, events));
    }

    @InternalApi
    @Override
    public void listIn(Inventory inventory) {
        alive.listIn(inventory);
        child.listIn(inventory);
    }

    /**
     * An edit that is held back leaves the dot of an existing key alone. A change below a key may replace that dot, so all later changes of a
     * child would otherwise refer to an edit of only one of its parts.
     *
     * <p>An edit of a nested document has no dot for its key. It gets one if it is to be read alone, or if it brings initial content with it.
     */
    @Override
    public KeyedStore<S> reissued(EditStates<KeyedStore<S>> at, DeviceEdit edit) {
        S content = edit.of(child, at.map(KeyedStore::child));
        if (edit.purpose() == DeviceEdit.Purpose.SET_ASIDE && !alive.isEmpty() && !KeyRole.WRITTEN.isIn(this)) {
            boolean isChanged = KeyRole.ADDED_LATER.isIn(this) || edit.hasNew(child);
            return new KeyedStore<>(
                    isChanged && at.present().alive.isEmpty() ? DotSet.of(edit.addUnnamed()) : DotSet.empty(), content);
        }
        if (at.present().isEmpty() && KeyRole.NEEDED.isIn(this)) {
            at.before().child.forEachDot((origin, event) -> edit.needs(new Dot(origin, event)));
        }
        if (alive.isEmpty() && at.present().isEmpty() && edit.hasNew(child)) {
            if (edit.purpose() == DeviceEdit.Purpose.SET_ASIDE) {
                return new KeyedStore<>(DotSet.of(edit.addUnnamed()), content);
            } else if (edit.hasDefaults(at.before().alive)) {
                DotSet initial = at.after().alive;
                return new KeyedStore<>(
                        edit.withDefaults(initial, new EditStates<>(DotSet.empty(), DotSet.empty(), initial)), content);
            }
        }
        if (edit.purpose() != DeviceEdit.Purpose.HOLD_BACK || alive.isEmpty()) {
            return new KeyedStore<>(alive.reissued(at.map(KeyedStore::alive), edit), content);
        }
        boolean isCreated =
                at.present().alive.isEmpty() && edit.keeps(!at.after().alive.isEmpty());
        return new KeyedStore<>(isCreated ? alive.added(alive, edit) : DotSet.empty(), content);
    }

    @InternalApi
    @Override
    public KeyedStore<S> renamedBy(EventRenaming renaming, @Nullable KeyedStore<S> before) {
        return with(alive.renamedBy(renaming, null), renaming.of(child, before == null ? null : before.child));
    }

    @Override
    public boolean isField() {
        return Reissuable.isField(child);
    }

    /** An edit of a nested document does not name the addition of its key. */
    @InternalApi
    @Override
    public boolean hasUnnamedNeeds() {
        return (alive.isEmpty() && !child.isEmpty()) || KeyRole.isMarked(this) || Reissuable.hasUnnamedNeeds(child);
    }

    @Override
    public KeyedStore<S> revived(KeyedStore<S> earlier, Revival revival, RepairDots events) {
        return with(alive.revived(earlier.alive, revival, events), child.revived(earlier.child, revival, events));
    }

    @Override
    public KeyedStore<S> retimed(DeviceRetiming writes) {
        return with(DotSet.empty(), child.retimed(writes));
    }

    @InternalApi
    @Override
    public boolean needsForgotten(KeyedStore<S> present, DotCover seen, Forgotten forgotten) {
        return child.needsForgotten(present.child, seen, forgotten);
    }

    /**
     * Returns the format of these stores.
     *
     * @param <S> the store of the child
     * @param child how the store of the child is written
     */
    public static <S extends DotStore<S>> WireFormat<KeyedStore<S>> format(WireFormat<S> child) {
        WireFormat<DotSet> alive = WireFormat.dotSet();
        return new WireFormat<>() {
            @Override
            public void write(KeyedStore<S> store, WireOutput out) {
                alive.write(store.alive, out);
                child.write(store.child, out);
            }

            @Override
            public KeyedStore<S> read(WireInput in) {
                return new KeyedStore<>(alive.read(in), child.read(in));
            }
        };
    }
}
