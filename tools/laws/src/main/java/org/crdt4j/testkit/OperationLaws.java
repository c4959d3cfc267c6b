// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.op.PureLog;
import org.crdt4j.op.PureOperationLog;
import org.jspecify.annotations.Nullable;

/**
 * The laws of operation-based types and of their delivery, checked on random histories. Immutable.
 *
 * <ul>
 * <li><b>Equivalence</b>: the same history gives the same value whether operations are applied, deltas are joined, or whole states are
 * joined: at every replica, after every delivery, and with deltas in any order as soon as the same events are visible.
 * <li><b>States represent their operations</b>: joining the states of two replicas gives the same value as applying all their operations,
 * also after a state was encoded and decoded.
 * <li><b>Compaction is invisible</b>: it changes neither the value nor the effect of later operations.
 * <li><b>Concurrent effects commute</b>: every order of a history that respects causality gives the same value.
 * <li><b>Causal delivery, exactly once</b>: no operation takes effect twice, or before one that its author had seen.
 * <li><b>Gaps are reported</b>: {@code missing()} names exactly the operations that pending ones wait for, and once these are resent
 * nothing is pending.
 * <li><b>Convergence</b>: after enough retransmissions, all replicas have all operations and the same value.
 * </ul>
 *
 * <p>Histories have 3 to 5 replicas, a network that loses, repeats and reorders, buffers of different sizes, and restarts during the run.
 * The clocks of all replicas agree and advance with each operation, so that both flavours use the same timestamps.
 *
 * @param <T> the live objects of the state-based flavour
 * @param <D> their deltas
 * @param <C> their change reports
 * @param <A> the actions, as the subject describes them
 * @param <X> the live objects of the operation-based flavour
 * @param <O> their operations
 * @param <S> their states
 */
public final class OperationLaws<
        T extends Crdt<D, C>, D extends Delta<D>, C, A, X extends OpCrdt<O, S, ?>, O, S extends Delta<S>> {

    static final String NAME = "OperationLaws";
    private static final int MIN_STEPS = 10;

    final Subject<T, D, C, A> subject;
    final OpType<X, O, S> flavour;
    final BiFunction<? super X, ? super A, ? extends O> preparer;
    final List<Companion.Flavour<A, ?, ?, ?>> companions;

    private OperationLaws(
            Subject<T, D, C, A> subject,
            OpType<X, O, S> flavour,
            BiFunction<? super X, ? super A, ? extends O> preparer,
            List<Companion.Flavour<A, ?, ?, ?>> companions) {
        this.subject = Objects.requireNonNull(subject, "subject");
        this.flavour = Objects.requireNonNull(flavour, "flavour");
        this.preparer = Objects.requireNonNull(preparer, "preparer");
        this.companions = companions;
    }

    /**
     * Creates the laws of a type that has both flavours.
     *
     * @param <T> the live objects of the state-based flavour
     * @param <D> their deltas
     * @param <C> their change reports
     * @param <A> the actions
     * @param <X> the live objects of the operation-based flavour
     * @param <O> their operations
     * @param <S> their states
     * @param subject the state-based flavour, and the actions
     * @param flavour the operation-based flavour
     * @param preparer prepares an action on an object of the operation-based flavour, and returns the operation
     */
    public static <T extends Crdt<D, C>, D extends Delta<D>, C, A, X extends OpCrdt<O, S, ?>, O, S extends Delta<S>>
            OperationLaws<T, D, C, A, X, O, S> of(
                    Subject<T, D, C, A> subject,
                    OpType<X, O, S> flavour,
                    BiFunction<? super X, ? super A, ? extends O> preparer) {
        return new OperationLaws<>(subject, flavour, preparer, List.of());
    }

    /**
     * Creates the laws of a user's own operations. They are compared with a reference that stores all operations permanently and evaluates
     * the specification for each value. This checks that compaction is invisible, which depends on the specification.
     *
     * @param <O> the operations
     * @param <V> the values
     * @param generator returns a random operation that makes sense for a value; it must use only the given source of randomness
     */
    public static <O, V> OperationLaws<?, ?, ?, O, PureOperationLog<O, V>, O, PureLog<O>> ofPure(
            OpType<PureOperationLog<O, V>, O, PureLog<O>> type, BiFunction<RandomGenerator, V, O> generator) {
        Subject<WholeHistory<O, V>, WholeHistory.Events<O>, ValueChange<V>, O> subject = Subject.of(
                WholeHistory.of(type),
                (random, history) -> generator.apply(random, history.value()),
                WholeHistory::make,
                history -> {
                    throw new UnsupportedOperationException("the complete history serves as the specification");
                });
        return of(subject, type, (log, operation) -> operation);
    }

    /**
     * Adds another operation-based flavour, such as a {@link PureOperationLog}. On the same histories it must give the same values at every
     * replica after each delivery, and the laws of states, encoding and compaction apply to it too.
     *
     * @param <Y> the live objects of the additional flavour
     * @param <P> their operations
     * @param <R> their states
     * @param further the flavour
     * @param itsPreparer prepares an action on an object of this flavour, and returns the operation
     * @return the laws of all flavours
     */
    public <Y extends OpCrdt<P, R, ?>, P, R extends Delta<R>> OperationLaws<T, D, C, A, X, O, S> and(
            OpType<Y, P, R> further, BiFunction<? super Y, ? super A, ? extends P> itsPreparer) {
        List<Companion.Flavour<A, ?, ?, ?>> more = new ArrayList<>(companions);
        more.add(new Companion.Flavour<A, Y, P, R>(further, itsPreparer));
        return new OperationLaws<>(subject, flavour, preparer, List.copyOf(more));
    }

    /**
     * Sets the codec for operations and states.
     *
     * @param codec a codec with the classes of the values registered; by default the subject's codec is used
     * @return laws with this codec
     */
    public OperationLaws<T, D, C, A, X, O, S> encodedBy(Codec codec) {
        return new OperationLaws<>(subject.encodedBy(codec), flavour, preparer, companions);
    }

    /**
     * Checks many random histories.
     *
     * @param firstSeed the seed of the first history; the others use the following seeds
     * @param histories the number of histories
     * @throws LawViolation if a law does not hold
     */
    public void checkAll(long firstSeed, int histories) {
        for (int index = 0; index < histories; index++) {
            check(firstSeed + index);
        }
    }

    /**
     * Checks one random history.
     *
     * @param seed determines the history
     * @throws LawViolation if a law does not hold, with the shortest history found that violates it
     */
    public void check(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Long> steps = new ArrayList<>();
        for (int left = MIN_STEPS + random.nextInt(MIN_STEPS * 5); left > 0; left--) {
            steps.add(random.nextLong());
        }
        if (violation(seed, steps, new ArrayList<>()) != null) {
            List<String> transcript = new ArrayList<>();
            List<Long> shortest = shortest(seed, steps);
            LawViolation violation = violation(seed, shortest, transcript);
            String scene = "history, " + shortest.size() + " steps, reduced from " + steps.size();
            throw Objects.requireNonNull(violation)
                    .in(
                            "operations of " + subject.type().name(),
                            seed,
                            "OperationLaws.of(subject, ...)",
                            scene,
                            transcript);
        }
    }

    private @Nullable LawViolation violation(long seed, List<Long> steps, List<String> transcript) {
        try {
            new OperationRun<>(this, seed, steps, transcript).run();
            return null;
        } catch (LawViolation violation) {
            return violation;
        } catch (RuntimeException failure) {
            return LawViolation.thrown(failure);
        }
    }

    /* Removes smaller and smaller runs of steps, as long as a law is violated. */
    private List<Long> shortest(long seed, List<Long> steps) {
        List<Long> best = steps;
        for (int chunk = steps.size() / 2; chunk > 0; chunk /= 2) {
            for (int end = best.size(); end > 0; end -= chunk) {
                List<Long> fewer = new ArrayList<>(best);
                fewer.subList(Math.max(0, end - chunk), Math.min(end, fewer.size()))
                        .clear();
                if (violation(seed, fewer, new ArrayList<>()) != null) {
                    best = fewer;
                }
            }
        }
        return best;
    }
}
