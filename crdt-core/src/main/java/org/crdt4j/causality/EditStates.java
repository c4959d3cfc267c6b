// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.function.Function;
import org.crdt4j.annotation.InternalApi;

/**
 * One place of an object in the three states that are needed to {@linkplain Reissuable issue an edit again}.
 *
 * @param present the state on which the edit is issued now
 * @param before the state with all earlier edits, also those that are left out now
 * @param after that state with the edit. For an edit that is held back it has all later edits too, since those go ahead of it
 */
@InternalApi
public record EditStates<S>(S present, S before, S after) {

    /** Returns a place inside this one. */
    public <Z> EditStates<Z> map(Function<? super S, ? extends Z> part) {
        return new EditStates<>(part.apply(present), part.apply(before), part.apply(after));
    }
}
