// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Base class of the types without dots whose state is an immutable value: the join of all deltas, local and received.
 *
 * @param <D> its deltas; {@code join} must return the object it is called on if the other delta adds nothing
 * @param <C> its change reports
 */
public abstract class LatticeCrdt<D extends Delta<D>, C> extends DotlessCrdt<D, C> {

    private final D bottom;
    private D state;

    /**
     * Creates an empty live object.
     *
     * @param bottom the empty delta
     */
    protected LatticeCrdt(D bottom) {
        this.bottom = Objects.requireNonNull(bottom, "bottom");
        this.state = bottom;
    }

    @Override
    public final D state() {
        return state;
    }

    /**
     * Joins the delta of a local mutator into the state.
     *
     * @param delta the delta
     * @return the same delta, even if this replica already had all of it: others may not have it
     */
    protected final D commit(D delta) {
        join(delta);
        return collect(delta);
    }

    @Override
    public final boolean join(D delta) {
        D before = state;
        D joined = before.join(delta);
        if (joined == before) {
            return false;
        }
        state = joined;
        grown();
        if (hasObserver()) {
            notifyObserver(change(before, joined));
        }
        return true;
    }

    /** Called when the state has grown, before the change is reported, for types that derive data from the state. */
    protected void grown() {}

    /**
     * Returns the difference between two states.
     *
     * @param before the state before
     * @param after the state after
     * @return the visible change, null if there is none
     */
    protected abstract @Nullable C change(D before, D after);

    @Override
    protected final Crdt<D, ?> newEmpty() {
        return new LatticeCrdt<D, C>(bottom) {
            @Override
            public Object value() {
                return state();
            }

            @Override
            protected @Nullable C change(D before, D after) {
                return null;
            }

            @Override
            public void checkInvariants() {}
        };
    }
}
