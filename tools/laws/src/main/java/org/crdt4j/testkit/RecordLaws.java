// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Policy;
import org.crdt4j.internal.RecordType;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a record or a Kotlin data class works as a document, on random instances and random pairs of concurrent edits. Immutable.
 *
 * <pre>{@code
 * RecordLaws.of(Plan.class).check();
 * }</pre>
 *
 * <p>A {@link LawViolation} has the smallest example that was found, and names one of these laws:
 *
 * <ul>
 * <li>{@code ReadsAsWritten}: a record comes back as it was written, also at another replica.
 * <li>{@code KeepsBothEdits}: concurrent edits of different fields, keys, items or elements both take effect. A component with
 * {@code @MergeAs(Kind.REGISTER)} counts as one field.
 * <li>{@code WholeOrAbsent}: a nested record or an item that is removed beside an edit of it is absent, or has the values
 * of all its registers.
 * <li>{@code AcceptsMerges}: the constructors accept the result of two edits that they accept one by one.
 * <li>{@code WritesReadBack}: a write by class, by form, by path or in JSON either throws and changes nothing, or the next read gives what
 * the constructor makes of the written record. Items and counts that a constructor has hidden may show again. Its example is a history.
 * <li>{@code NoSurprises}: no read or write fails.
 * </ul>
 */
public final class RecordLaws {

    private static final int CASES = 500;

    /* A history of writes costs as much as about so many other cases. */
    private static final int CASES_PER_HISTORY = 5;

    /* the number of rounds in a row without a smaller example, after which the search for one ends */
    private static final int SHRINKING_ROUNDS = 20;

    private final Class<?> type;
    private final Codec codec;
    private final Shapes shapes;

    private RecordLaws(Class<?> type, Codec codec, Shapes shapes) {
        this.type = type;
        this.codec = codec;
        this.shapes = shapes;
    }

    /**
     * Creates a check of a record or a data class, which merges by its annotations.
     *
     * @throws IllegalArgumentException if the class cannot be used as a document
     */
    public static RecordLaws of(Class<?> type) {
        Policy<?> unused = Policy.ofAny(type);
        return new RecordLaws(type, Codec.builder().build(), new Shapes(Map.of()));
    }

    /** Returns this check with the codec of the application, which has its registered classes and their histories. */
    public RecordLaws codec(Codec newCodec) {
        return new RecordLaws(
                type,
                Objects.requireNonNull(newCodec, "codec"),
                new Shapes(shapes.supplied(), newCodec.declaredChanges()));
    }

    /**
     * Returns this check with a source of the values of a class. Supplied records are still edited component by component.
     *
     * @param <V> the values
     * @param values returns a value that depends only on the random numbers that it takes
     */
    public <V> RecordLaws values(Class<V> valueClass, Function<Random, ? extends V> values) {
        return with(List.of(SimpleValues.boxed(valueClass)), values);
    }

    /**
     * Returns this check with a source of the values of one component, which then counts as one field.
     *
     * @param owner the record or data class that has the component, at any depth
     * @param values returns a value that depends only on the random numbers that it takes
     * @throws IllegalArgumentException if there is no such component
     */
    public RecordLaws values(Class<?> owner, String component, Function<Random, ? extends @Nullable Object> values) {
        if (!RecordType.of(owner).names().contains(component)) {
            throw new IllegalArgumentException(owner.getName() + " has no component '" + component + "'");
        }
        return with(List.of(owner, component), values);
    }

    private RecordLaws with(List<?> key, Function<Random, ? extends @Nullable Object> values) {
        Map<List<?>, Function<Random, ? extends @Nullable Object>> all = new HashMap<>(shapes.supplied());
        all.put(key, Objects.requireNonNull(values, "values"));
        return new RecordLaws(type, codec, new Shapes(all, shapes.classes()));
    }

    /**
     * Checks 500 cases, which are the same in each run.
     *
     * @throws LawViolation if a law does not hold
     * @throws IllegalArgumentException if values have to be supplied
     */
    public void check() {
        for (int seed = 0; seed < CASES; seed++) {
            check(seed);
        }
    }

    /**
     * Checks one case, and throws as {@link #check()} does.
     *
     * @param seed determines the case
     */
    public void check(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong()); // Random begins alike for similar seeds
        Shape.OfRecord shape = shapes.of(type);
        Object start = Objects.requireNonNull(shape.random(random, 0));
        List<RecordEdit> edits = new ArrayList<>();
        pick(changesOf(shape, start, random), random).ifPresent(first -> {
            edits.add(first);
            int steps = random.nextInt(first.field().size() + 1); // most faults need two edits that are near each other
            pick(
                            changesOf(shape, start, random).stream()
                                    .filter(edit -> edit.sharedSteps(first) >= steps)
                                    .toList(),
                            random)
                    .ifPresent(edits::add);
        });
        RecordCase found = new RecordCase(start, edits);
        Optional<LawViolation> violation = found.violation(codec);
        if (violation.isPresent()) {
            RecordCase smallest = shrunk(found, violation.get().law(), shape, random);
            throw smallest.violation(codec)
                    .orElse(violation.get())
                    .in(type.getName(), seed, "RecordLaws.of(type)", "smallest example", smallest.transcript());
        }
        if (seed % CASES_PER_HISTORY == 0) {
            WriteHistory<?> history = new WriteHistory<>(type, shape, random);
            try {
                history.run(codec);
            } catch (LawViolation broken) {
                throw broken.in(type.getName(), seed, "RecordLaws.of(type)", "history", history.transcript);
            }
        }
    }

    private static Optional<RecordEdit> pick(List<RecordEdit> edits, Random random) {
        return edits.isEmpty() ? Optional.empty() : Optional.of(edits.get(random.nextInt(edits.size())));
    }

    /* returns random edits that change a record, and that its constructors accept */
    static List<RecordEdit> changesOf(Shape shape, Object record, Random random) {
        String text = Shape.textOf(record);
        return shape.editsOf(record, random, 0).stream()
                .filter(edit -> applied(edit, record)
                        .filter(changed -> !Shape.textOf(changed).equals(text))
                        .isPresent())
                .toList();
    }

    private static Optional<Object> applied(RecordEdit edit, Object record) {
        try {
            return Optional.of(edit.applyTo(record));
        } catch (RecordEdit.Unfit unfit) {
            return Optional.empty();
        }
    }

    /* Drops edits, and makes every random change of the record that shortens its text, as long as the same law is broken. */
    private RecordCase shrunk(RecordCase found, String law, Shape shape, Random random) {
        Predicate<RecordCase> fails = any ->
                any.violation(codec).filter(broken -> broken.law().equals(law)).isPresent();
        RecordCase smallest = found;
        for (RecordEdit edit : found.edits()) {
            RecordCase fewer = new RecordCase(
                    found.start(),
                    smallest.edits().stream()
                            .filter(other -> !other.equals(edit))
                            .toList());
            smallest = fails.test(fewer) ? fewer : smallest;
        }
        for (int idle = 0; idle < SHRINKING_ROUNDS; idle++) {
            for (RecordEdit edit : shape.editsOf(smallest.start(), random, 0)) {
                RecordCase changed =
                        new RecordCase(applied(edit, smallest.start()).orElse(smallest.start()), smallest.edits());
                if (Shape.textOf(changed.start()).length()
                                < Shape.textOf(smallest.start()).length()
                        && fails.test(changed)) {
                    smallest = changed;
                    idle = 0;
                }
            }
        }
        return smallest;
    }
}
