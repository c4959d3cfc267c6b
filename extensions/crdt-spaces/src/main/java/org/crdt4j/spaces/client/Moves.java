// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.spaces.replica.queue.Reissued.Move;

/** Finds where a step has moved some entries. */
final class Moves {

    private final NavigableMap<Dot, Move> byFirstEvent = new TreeMap<>();

    Moves(List<Move> moves) {
        moves.forEach(move ->
                byFirstEvent.put(new Dot(move.from().origin(0), move.from().intervals(0)[0]), move));
    }

    /** Returns the moves of the entries with some events. */
    List<Move> of(CausalContext entries) {
        List<Move> found = new ArrayList<>();
        entries.forEachInterval((origin, first, last) -> found.addAll(byFirstEvent
                .subMap(new Dot(origin, first), true, new Dot(origin, last), true)
                .values()));
        return found;
    }

    /** Returns the events that some entries have before or after the step. */
    CausalContext withNewEvents(CausalContext entries) {
        return of(entries).stream().map(Move::to).reduce(entries, CausalContext::join);
    }
}
