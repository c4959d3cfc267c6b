// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import java.util.random.RandomGenerator;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.op.OperationLog;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.SimulatedHistory.Draft;
import org.crdt4j.replica.SimulatedHistory.Effect;

/**
 * An operation-based type in a simulation. The time of an effect is its generation, and only the latest generation counts. Each event leaves
 * a mark, since even a removal tells its generation.
 */
abstract class SimulatedOperations<T extends OpCrdt<O, S, C>, O, S extends Delta<S>, C>
        extends SimulatedKind<OperationObject<T, O, S, C>, OperationLog<O, S>, C> {

    private enum Mark {
        OPERATION,
        DELETION
    }

    SimulatedOperations(OpType<T, O, S> type) {
        super(OperationObject.of(type));
    }

    /** Prepares one random operation, and notes what it means; new effects get the generation as their time. */
    abstract O prepare(T object, Draft draft, RandomGenerator random, HybridTimestamp generation);

    /** The value of the effects of one generation. */
    abstract Object valueOf(List<Effect> effects);

    static boolean isContent(Effect effect) {
        return !(effect.value instanceof Mark);
    }

    private static HybridTimestamp generation(List<Effect> effects) {
        return effects.stream()
                .map(effect -> effect.time)
                .max(HybridTimestamp::compareTo)
                .orElse(HybridTimestamp.ZERO);
    }

    @Override
    final void mutate(OperationObject<T, O, S, C> live, Draft draft, RandomGenerator random, HybridTimestamp now) {
        if (random.nextInt(16) == 0) {
            noteDeletion(draft);
            live.delete();
            return;
        }
        HybridTimestamp generation = generation(draft.live());
        live.update(object -> prepare(object, draft, random, generation));
        draft.bear("", Mark.OPERATION, generation);
    }

    @Override
    final void noteDeletion(Draft draft) {
        HybridTimestamp generation = generation(draft.live());
        if (draft.live().stream()
                .anyMatch(effect -> effect.value == Mark.OPERATION && effect.time.equals(generation))) {
            draft.bear("", Mark.DELETION, generation.next());
        }
    }

    @Override
    final Object expected(List<Effect> effects) {
        HybridTimestamp generation = generation(effects);
        return valueOf(effects.stream()
                .filter(effect -> isContent(effect) && effect.time.equals(generation))
                .toList());
    }

    @Override
    final boolean isSettled(Replica replica, String name) {
        return in(replica, name).read(live -> live.pending() == 0);
    }
}
