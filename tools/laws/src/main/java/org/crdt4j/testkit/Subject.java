// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.jspecify.annotations.Nullable;

/**
 * Describes a type for the laws: the type, the operations to try, and the specification. Immutable.
 *
 * @param <T> its live objects
 * @param <D> its deltas
 * @param <C> its change reports
 * @param <O> its operations, as the tests describe them; preferably a record with a readable {@code toString}
 */
public final class Subject<T extends Crdt<D, C>, D extends Delta<D>, C, O> {

    private final CrdtType<T, D, C> type;
    private final BiFunction<RandomGenerator, T, O> generator;
    private final BiFunction<T, O, D> mutator;
    private final Specification<O> specification;
    private final @Nullable BiPredicate<Event<O>, Event<O>> carried;
    private final @Nullable BiFunction<Object, C, Object> reported;
    private final boolean hearing;
    private final boolean compacting;
    private final Codec codec;

    private Subject(
            CrdtType<T, D, C> type,
            BiFunction<RandomGenerator, T, O> generator,
            BiFunction<T, O, D> mutator,
            Specification<O> specification,
            @Nullable BiPredicate<Event<O>, Event<O>> carried,
            @Nullable BiFunction<Object, C, Object> reported,
            boolean hearing,
            boolean compacting,
            Codec codec) {
        this.type = Objects.requireNonNull(type, "type");
        this.generator = Objects.requireNonNull(generator, "generator");
        this.mutator = Objects.requireNonNull(mutator, "mutator");
        this.specification = Objects.requireNonNull(specification, "specification");
        this.carried = carried;
        this.reported = reported;
        this.hearing = hearing;
        this.compacting = compacting;
        this.codec = Objects.requireNonNull(codec, "codec");
    }

    /**
     * Creates a subject.
     *
     * @param <T> its live objects
     * @param <D> its deltas
     * @param <C> its change reports
     * @param <O> its operations
     * @param generator returns a random operation that makes sense for the current object; it must use only the given source of randomness
     * @param mutator performs an operation on an object, and returns the delta
     * @param specification defines the value
     */
    public static <T extends Crdt<D, C>, D extends Delta<D>, C, O> Subject<T, D, C, O> of(
            CrdtType<T, D, C> type,
            BiFunction<RandomGenerator, T, O> generator,
            BiFunction<T, O, D> mutator,
            Specification<O> specification) {
        return new Subject<>(type, generator, mutator, specification, null, null, false, true, Codec.standard());
    }

    /**
     * Declares that the delta of an event also contains earlier events, as with cumulative counters.
     *
     * @param rule whether the delta of its first argument contains its second, which its author had seen
     * @return a subject with this rule
     */
    public Subject<T, D, C, O> carrying(BiPredicate<Event<O>, Event<O>> rule) {
        Objects.requireNonNull(rule, "rule");
        return new Subject<>(type, generator, mutator, specification, rule, reported, hearing, compacting, codec);
    }

    /**
     * Defines how to apply the reports of {@link Crdt#observe}, so that {@link ChangeLaws} can check them.
     *
     * @param applied returns the value after a report, given the value before; may throw if the report does not fit the value
     * @return a subject with checked reports
     */
    public Subject<T, D, C, O> reporting(BiFunction<Object, C, Object> applied) {
        return new Subject<>(type, generator, mutator, specification, carried, applied, hearing, compacting, codec);
    }

    /**
     * Makes each replica's clock follow the timestamps of joined deltas, as in {@code org.crdt4j.replica}. By default, the clocks are
     * independent.
     *
     * @return a subject with such clocks
     */
    public Subject<T, D, C, O> hearing() {
        return new Subject<>(type, generator, mutator, specification, carried, reported, true, compacting, codec);
    }

    /**
     * Disables compaction.
     *
     * @return a subject without compaction
     */
    public Subject<T, D, C, O> uncompacted() {
        return new Subject<>(type, generator, mutator, specification, carried, reported, hearing, false, codec);
    }

    /** Returns the type. */
    public CrdtType<T, D, C> type() {
        return type;
    }

    O draw(RandomGenerator random, T object) {
        return generator.apply(random, object);
    }

    D apply(T object, O operation) {
        return mutator.apply(object, operation);
    }

    Object specified(History<O> history) {
        return specification.valueOf(history);
    }

    boolean carries(Event<O> event, Event<O> earlier) {
        return carried != null && carried.test(event, earlier);
    }

    /** Returns what to append to the message about a value that differs from the specification. */
    String adviceOnCarrying() {
        return carried != null
                ? ""
                : "\n  Check your join and your expected value first."
                        + " If a delta also contains earlier operations, as the running total of a counter does,"
                        + " declare that with Subject.carrying((event, earlier) -> event.origin().equals(earlier.origin()))."
                        + " If increments and decrements have separate totals, also require that both count in one direction.";
    }

    /**
     * Sets the codec for deltas.
     *
     * @param newCodec a codec with the classes of the values registered; by default the standard codec is used
     * @return a subject with this codec
     */
    public Subject<T, D, C, O> encodedBy(Codec newCodec) {
        return new Subject<>(type, generator, mutator, specification, carried, reported, hearing, compacting, newCodec);
    }

    /** Returns the codec for deltas. */
    public Codec codec() {
        return codec;
    }

    boolean isCompacting() {
        return compacting;
    }

    boolean isHearing() {
        return hearing;
    }

    @Nullable
    BiFunction<Object, C, Object> reported() {
        return reported;
    }
}
