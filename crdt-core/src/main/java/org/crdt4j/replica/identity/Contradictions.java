// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.identity;

import java.util.List;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.counter.Tally;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.RemoveWins;
import org.crdt4j.document.FieldStore;
import org.crdt4j.error.CrdtException;
import org.crdt4j.map.KeyStore;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;

/**
 * Looks in the row of a peer for a proof that it has other changes under the numbers of this replica's {@link UnconfirmedEvents}. A proof
 * can be missed, but is never wrong.
 */
public final class Contradictions {

    private final ReplicaState state;
    private final UnconfirmedEvents unconfirmed;

    public Contradictions(ReplicaState state, UnconfirmedEvents unconfirmed) {
        this.state = state;
        this.unconfirmed = unconfirmed;
    }

    /**
     * Returns whether a row has a proof.
     *
     * @param row a row, or a piece of one
     * @param isWhole whether its clock is that of the object
     */
    public boolean existIn(Message.Row row, boolean isWhole) {
        long last = row.clock().get(state.id());
        if (last < unconfirmed.first()) {
            return false;
        }
        ObjectEntry<?, ?, ?> entry = state.objects().get(row.name());
        if (entry == null || entry.clock().contiguous(state.id()) < last) {
            return true;
        }
        try {
            return (isWhole && !row.leftOut().covers(state.id(), last) && lastEventDiffers(entry, row, last))
                    || (entry instanceof DottedEntry<?, ?, ?> dotted && sharedDotsDiffer(dotted, row));
        } catch (CrdtException unreadable) { // refused and counted when the row is joined
            return false;
        }
    }

    /* compares the peer's last event of this replica on the object with the event that has this number here */
    private boolean lastEventDiffers(ObjectEntry<?, ?, ?> entry, Message.Row row, long last) {
        Message.AnyPush event = state.history().recent().find(state.id(), last);
        if (event == null) {
            return false;
        }
        for (Message.Part part : event.parts()) {
            if (part.row().name().equals(row.name()) && part.last() == last) {
                return deltaDiffers(entry, part.row(), row, CausalContext.of(state.id(), last));
            }
        }
        return true;
    }

    private boolean deltaDiffers(ObjectEntry<?, ?, ?> entry, Message.Row pushed, Message.Row row, DotCover dot) {
        Supplier<Object> delta = () ->
                entry.decodeDelta(pushed, state.codec(), HybridTimestamp.MAX).value();
        Object theirs = content(entry, row);
        if (theirs instanceof Causal<?>) {
            /* events of other replicas can change what is stored under a dot, such as the reset of a counter */
            return entry.clock().vector().covers(row.clock())
                    && differ(
                            () -> store(delta.get()).within(dot), store(theirs).within(dot));
        }
        List<Tally> mine = totals(delta.get());
        List<Tally> others = totals(theirs);
        ReplicaId self = state.id();
        for (int index = 0; index < mine.size(); index++) {
            long total = mine.get(index).get(self);
            if (total > 0 && total != others.get(index).get(self)) {
                return true;
            }
        }
        return false;
    }

    private static List<Tally> totals(Object content) {
        if (content instanceof PnCounter.Tallies both) {
            return List.of(both.ups(), both.downs());
        }
        return content instanceof Tally tally ? List.of(tally) : List.of();
    }

    /* compares what both sides have under the same unconfirmed dots */
    private boolean sharedDotsDiffer(DottedEntry<?, ?, ?> entry, Message.Row row) {
        Message.Row own = entry.row(unconfirmed.without(state.version()), state.codec());
        DotStore<?> theirs = store(content(entry, row));
        CausalContext here = CausalContext.of(store(content(entry, own)));
        CausalContext both = here.minus(here.minus(CausalContext.of(theirs)));
        CausalContext shared = both.minus(both.minus(unconfirmed.numbers()));
        DotStore<?> part = theirs.within(shared);
        return isConstant(part) && differ(() -> store(content(entry, own)).within(shared), part);
    }

    /* whether the content under a dot never changes */
    private static boolean isConstant(DotStore<?> store) {
        if (store instanceof DotMap<?, ?> map) {
            for (int row = 0; row < map.size(); row++) {
                if (!isConstant(map.store(row))) {
                    return false;
                }
            }
            return true;
        } else if (store instanceof KeyStore<?> key) {
            return isConstant(key.child());
        } else if (store instanceof FieldStore field) {
            return isConstant(field.content());
        }
        return store instanceof DotSet || store instanceof DotFun<?> || store instanceof RemoveWins;
    }

    /* Values need not have an equals method, so a difference only counts if two copies of one side are equal. */
    private static boolean differ(Supplier<DotStore<?>> copies, DotStore<?> other) {
        DotStore<?> one = copies.get();
        return isOnlyDots(one) && isOnlyDots(other) && !one.equals(other) && one.equals(copies.get());
    }

    /* each part of a text also has its removals of absent characters */
    private static boolean isOnlyDots(DotStore<?> part) {
        return !CausalContext.of(part).isEmpty() && part.within(DotCover.NONE).isEmpty();
    }

    private Object content(ObjectEntry<?, ?, ?> entry, Message.Row row) {
        return entry.decode(row, state.codec(), HybridTimestamp.MAX).value();
    }

    private static DotStore<?> store(Object content) {
        return ((Causal<?>) content).store();
    }
}
