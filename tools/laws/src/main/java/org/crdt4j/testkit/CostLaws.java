// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.testkit.CostRun.Way;

/**
 * Checks that an operation costs what it changes, and not the size of the object.
 *
 * <p>Each change is made to an object of 500 elements and to one of 8,000: plain, in a transaction, with a listener, with undo, after a
 * snapshot or an iterator, with a digest, at a receiver, and in {@code deltasSince} for a peer that is slightly behind. A type with dots
 * is also checked as a large child of a {@code mapOf}, and as a small child among 500 and 4,000 keys.
 *
 * <p>The law compares allocated bytes and the bytes of messages, so it needs no clock and no idle machine. The large object may take one
 * and a half times as much, plus 2 KiB of allocation and 16 bytes of messages. Costs may be amortised: three changes of thirteen may take
 * more. Work that allocates nothing, such as a linear search, goes unnoticed.
 *
 * <p>The methods that describe the type change this instance and return it.
 *
 * @param <T> the live object, or its handle
 */
public final class CostLaws<T> {

    static final String LAW = "Costs";

    private static final String ADD = "add";
    private static final int SMALL = 500;
    private static final int LARGE = 8_000;

    /* smaller, since these take longer: filling a container, and changes that read everything */
    private static final int MANY_KEYS = 4_000;
    private static final int LARGE_IF_READ_WHOLE = 2_000;

    private static final int ROUNDS = 13;
    private static final int EXPENSIVE_ROUNDS = 3;

    /* has no divisor in common with SMALL / 2, so that its multiples visit each element once */
    private static final int STRIDE = 101;

    private final String name;
    private final ObjIntConsumer<? super T> add;
    private final List<Placement<T>> placements = new ArrayList<>();
    private final Map<String, ObjIntConsumer<? super T>> changes = new LinkedHashMap<>();
    private final Map<String, Consumer<? super T>> queries = new LinkedHashMap<>();
    private Codec codec = Codec.builder().build();
    private boolean readsWhole;

    CostLaws(String name, Placement<T> placement, ObjIntConsumer<? super T> add) {
        this.name = name;
        this.add = Objects.requireNonNull(add, "add");
        placements.add(placement);
    }

    /**
     * Describes a type by how it grows.
     *
     * @param add adds the element with the given number, counted from 0; it fills the object, and is the first change that is checked
     */
    public static <T extends Crdt<D, C>, D extends Delta<D>, C> CostLaws<T> of(
            CrdtType<T, D, C> type, ObjIntConsumer<? super T> add) {
        CostLaws<T> laws = new CostLaws<>(type.name(), Placement.alone(type), add);
        return type instanceof CausalType<?, ?, ?> ? laws.also(inMapOf(type)) : laws;
    }

    /* the compiler cannot capture wildcards that depend on each other */
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static <T> Placement<T> inMapOf(CrdtType<?, ?, ?> type) {
        return Placement.inMapOf((CausalType) type);
    }

    /**
     * Describes a type that is used through a handle, such as an operation-based one.
     *
     * @param type the type that replicas register
     * @param handle gets the handle of a named object from a replica or a transaction
     * @param add adds the element with the given number, counted from 0
     */
    public static <H> CostLaws<H> ofHandle(
            CrdtType<?, ?, ?> type, BiFunction<ReplicaObjects, String, H> handle, ObjIntConsumer<? super H> add) {
        return new CostLaws<>(type.name(), Placement.handle("through its handle", type, handle), add);
    }

    /**
     * Adds a change to check, such as an overwrite or a removal. Changes are checked in the order in which they are added.
     *
     * @param change changes the element with the given number, which is below 250; it gets no number twice
     */
    public CostLaws<T> change(String description, ObjIntConsumer<? super T> change) {
        if (description.equals(ADD)
                || changes.putIfAbsent(description, Objects.requireNonNull(change, "change")) != null) {
            throw new IllegalArgumentException("there is a change \"" + description + "\" already");
        }
        return this;
    }

    /** Adds a query that must be cheap after a change, such as the size. */
    public CostLaws<T> query(String description, Consumer<? super T> query) {
        queries.put(description, Objects.requireNonNull(query, "query"));
        return this;
    }

    /** Sets the codec of the replicas, for elements of classes that have to be registered. */
    public CostLaws<T> encodedBy(Codec newCodec) {
        codec = Objects.requireNonNull(newCodec, "codec");
        return this;
    }

    CostLaws<T> also(Placement<T> placement) {
        placements.add(placement);
        return this;
    }

    /** The job of the writer is to read the whole object, so its allocation may be linear. Messages and receivers get no more. */
    CostLaws<T> readingWhole() {
        readsWhole = true;
        return this;
    }

    /* for other laws over the same types and placements */

    List<Placement<T>> placements() {
        return List.copyOf(placements);
    }

    ObjIntConsumer<? super T> addition() {
        return add;
    }

    List<ObjIntConsumer<? super T>> changes() {
        return List.copyOf(changes.values());
    }

    boolean readsWhole() {
        return readsWhole;
    }

    /**
     * Checks all changes and queries, in all placements and ways.
     *
     * @throws LawViolation with a line for each case whose cost grows with the object
     */
    public void check() {
        List<String> findings = new ArrayList<>();
        for (Placement<T> placement : placements) {
            check(placement, false, findings);
            if (placement.isNested()) {
                check(placement, true, findings);
            }
        }
        if (!findings.isEmpty()) {
            throw new LawViolation(
                    LAW,
                    "an operation on " + name + " costs what it changes",
                    "about the same bytes allocated and sent in a small object and in a large one",
                    "more:\n    " + String.join("\n    ", findings));
        }
    }

    private void check(Placement<T> placement, boolean amongMany, List<String> findings) {
        String where = placement.name() + (amongMany ? " among many" : "") + ", ";
        int size = amongMany ? MANY_KEYS : readsWhole ? LARGE_IF_READ_WHOLE : LARGE;
        try (Sample small = new Sample(placement, SMALL, amongMany);
                Sample large = new Sample(placement, size, amongMany)) {
            Map<String, Function<Sample, Consumer<T>>> all = new LinkedHashMap<>();
            all.put(ADD, Sample::addition);
            changes.forEach((description, change) -> all.put(description, sample -> sample.next(change)));
            List<Way> ways = Stream.of(Way.values())
                    .filter(way -> way != Way.UNDO || small.run.hasUndo())
                    .toList();
            all.forEach((description, change) -> {
                for (Way way : ways) {
                    int factor = readsWhole && way.includesWriter() ? size / SMALL : 1;
                    compare(small, large, factor, sample -> sample.run.measure(way, change.apply(sample)))
                            .ifPresent(costs -> findings.add(where + description + ", " + way + ": " + costs));
                }
            });
            queries.forEach((description, query) -> compare(
                            small, large, 1, sample -> sample.run.measureRead(sample.addition(), query))
                    .ifPresent(costs -> findings.add(where + "add, then " + description + ": " + costs)));
        }
    }

    /* The sizes take turns, so that both run the same compiled code. A mean would fail on one rare copy, a median hide frequent ones. */
    private Optional<String> compare(Sample small, Sample large, int factor, Function<Sample, Cost> measure) {
        int expensive = 0;
        for (int round = 0; round - expensive < ROUNDS - EXPENSIVE_ROUNDS; round++) {
            Cost ofSmall = measure.apply(small);
            Cost ofLarge = measure.apply(large);
            if (ofLarge.exceeds(ofSmall.allocatingTimes(factor)) && ++expensive > EXPENSIVE_ROUNDS) {
                return Optional.of(ofSmall + " -> " + ofLarge);
            }
        }
        return Optional.empty();
    }

    /** An object of one size, filled once for all changes and ways. */
    private final class Sample implements AutoCloseable {
        private final CostRun<T> run;
        private final Map<ObjIntConsumer<? super T>, Integer> made = new HashMap<>();
        private int added;

        Sample(Placement<T> placement, int size, boolean amongMany) {
            run = new CostRun<>(placement, codec);
            int elements = amongMany ? SMALL : size;
            for (int neighbour = 0; amongMany && neighbour < size; neighbour++) {
                run.prepareNeighbour(neighbour, object -> add.accept(object, 0));
            }
            run.prepare(object -> {
                for (int number = 0; number < elements; number++) {
                    add.accept(object, number);
                }
            });
            added = elements;
        }

        Consumer<T> addition() {
            int number = added++;
            return object -> add.accept(object, number);
        }

        /* The same elements at both sizes, so that costs which depend on earlier changes nearby, such as splitting a leaf, are equal. */
        Consumer<T> next(ObjIntConsumer<? super T> change) {
            int number = made.merge(change, 1, Integer::sum) * STRIDE % (SMALL / 2);
            return object -> change.accept(object, number);
        }

        @Override
        public void close() {
            run.close();
        }
    }
}
