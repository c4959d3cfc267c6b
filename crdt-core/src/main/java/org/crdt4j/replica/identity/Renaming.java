// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.identity;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.CountStore;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.counter.Rights;
import org.crdt4j.counter.Tally;
import org.crdt4j.crdt.LatticeValue;
import org.crdt4j.crdt.RemoveWins;
import org.crdt4j.document.FieldStore;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.flag.GrowOnlyFlag;
import org.crdt4j.log.LogStore;
import org.crdt4j.map.KeyStore;
import org.crdt4j.replica.store.RetirementTable;
import org.crdt4j.sequence.Item;
import org.crdt4j.sequence.SequenceStore;
import org.crdt4j.set.Elements;
import org.crdt4j.set.TwoPhaseSet;
import org.crdt4j.sketch.Marks;
import org.jspecify.annotations.Nullable;

/**
 * Moves the later events of a replica to another identity. They keep their numbers, and every object keeps its value.
 *
 * @param first the first event that moves
 * @param next the new identity
 * @param includesTexts whether the elements of sets are texts of the library, whose words may be versions
 */
record Renaming(Dot first, ReplicaId next, boolean includesTexts) {

    /** Thrown for content that cannot be renamed, because it refers to events in a way that is not known here. */
    static final class Unsupported extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unsupported() {
            super("content that cannot be renamed", null, false, false);
        }
    }

    /** Returns the renaming for an internal object. */
    Renaming withTexts() {
        return new Renaming(first, next, true);
    }

    /**
     * Returns the renamed content of an object.
     *
     * @param content its store, or its state if it has no dots
     * @param before the same before the first renamed event, null if that is unknown
     */
    @SuppressWarnings("unchecked") // each branch returns the class that it was given
    <S> S of(S content, @Nullable Object before) {
        return (S) (content instanceof DotStore<?> store ? store(store, before) : state(content, before));
    }

    private Object state(Object content, @Nullable Object before) {
        if (content instanceof Tally now && before instanceof Tally earlier) {
            return totals(now, earlier);
        } else if (content instanceof PnCounter.Tallies now && before instanceof PnCounter.Tallies earlier) {
            return new PnCounter.Tallies(totals(now.ups(), earlier.ups()), totals(now.downs(), earlier.downs()));
        } else if (content instanceof Rights now && before instanceof Rights earlier) {
            return now.renamed(earlier, first.replica(), next);
        } else if (content instanceof RetirementTable retirements) {
            return retirements.renamed(first, next);
        } else if (content instanceof Elements<?>
                || content instanceof TwoPhaseSet.Phases<?>
                || content instanceof GrowOnlyFlag.State
                || content instanceof LatticeValue<?>
                || content instanceof Marks) {
            return content; // it names no replica
        }
        throw new Unsupported();
    }

    private Tally totals(Tally now, Tally before) {
        return now.renamed(before, first.replica(), next);
    }

    private DotStore<?> store(DotStore<?> store, @Nullable Object before) {
        if (store instanceof DotSet set) {
            return DotSet.of(set.dots().stream().map(this::dot).toArray(Dot[]::new));
        } else if (store instanceof DotFun<?> values) {
            return values(values);
        } else if (store instanceof DotMap<?, ?> map) {
            return map(map, before);
        } else if (store instanceof CountStore counts) {
            return counts(counts, before instanceof CountStore earlier ? earlier : CountStore.empty());
        } else if (store instanceof RemoveWins marks) {
            return new RemoveWins(of(marks.adds(), null), of(marks.removes(), null));
        } else if (store instanceof KeyStore<?> key) {
            return key(key, before);
        } else if (store instanceof FieldStore field) {
            return new FieldStore(
                    field.kind(), store(field.content(), before instanceof FieldStore was ? was.content() : null));
        } else if (store instanceof LogStore<?> log) {
            return log.renamed(this::dot);
        } else if (store instanceof SequenceStore sequence) {
            return sequence.renamed(first, next);
        }
        store.forEachDot((origin, event) -> {
            if (moves(origin, event)) {
                throw new Unsupported();
            }
        });
        return store;
    }

    private boolean moves(ReplicaId origin, long event) {
        return event >= first.counter() && origin.equals(first.replica());
    }

    private Dot dot(Dot dot) {
        return moves(dot.replica(), dot.counter()) ? new Dot(next, dot.counter()) : dot;
    }

    private <V> DotFun<V> values(DotFun<V> values) {
        Map<Dot, V> renamed = new TreeMap<>();
        for (int index = 0; index < values.size(); index++) {
            Dot dot = dot(values.dot(index));
            if (dot.replica().equals(next) && values.value(index) instanceof Item<?>) {
                throw new Unsupported(); // its key and its place contain dots
            }
            renamed.put(dot, values.value(index));
        }
        return DotFun.of(List.copyOf(renamed.keySet()), List.copyOf(renamed.values()));
    }

    private <K, S extends DotStore<S>> DotMap<K, S> map(DotMap<K, S> map, @Nullable Object before) {
        List<K> keys = new ArrayList<>();
        List<S> stores = new ArrayList<>();
        BiConsumer<K, S> add = (key, store) -> {
            S renamed = of(store, before instanceof DotMap<?, ?> earlier ? earlier.get(key) : null);
            if (!renamed.isEmpty()) {
                keys.add(includesTexts && store instanceof DotSet && !renamed.equals(store) ? element(key) : key);
                stores.add(renamed);
            }
        };
        map.forEach(add);
        if (before instanceof DotMap<?, ?>) {
            @SuppressWarnings("unchecked") // an earlier state of the same store
            DotMap<K, S> earlier = (DotMap<K, S>) before;
            earlier.forEach((key, store) -> {
                if (!map.containsKey(key)) {
                    add.accept(key, store.bottom()); // a removed counter leaves its reset
                }
            });
        }
        return DotMap.of(keys, stores, false);
    }

    @SuppressWarnings("unchecked") // a text stays a text
    private <E> E element(E element) {
        return element instanceof String text
                ? (E) Stream.of(text.split(" ", -1)).map(this::word).collect(Collectors.joining(" "))
                : element;
    }

    /* A version still covers the same events, of which some now have the other identity. */
    private String word(String word) {
        try {
            VersionVector version = VersionVector.parse(word);
            long last = version.get(first.replica());
            return last < first.counter()
                    ? word
                    : CausalContext.of(version.with(next, last))
                            .minus(new CausalContext.Builder()
                                    .add(first.replica(), first.counter(), last)
                                    .build())
                            .vector()
                            .toText();
        } catch (CorruptDataException notAVersion) {
            return word;
        }
    }

    private <S extends DotStore<S>> KeyStore<S> key(KeyStore<S> key, @Nullable Object before) {
        return new KeyStore<>(
                of(key.alive(), null), of(key.child(), before instanceof KeyStore<?> was ? was.child() : null));
    }

    private CountStore counts(CountStore now, CountStore before) {
        CountStore.Entry earlier = before.entries().stream()
                .filter(entry -> entry.origin().equals(first.replica()))
                .findAny()
                .orElse(null);
        /* a replica drops its own entry when it resets it */
        CountStore split =
                earlier == null ? CountStore.empty() : CountStore.of(earlier).removed();
        for (CountStore.Entry entry : now.entries()) {
            split = moves(entry.origin(), entry.event()) ? split(split, entry, earlier) : split.with(entry);
        }
        return split;
    }

    /* The old identity keeps its earlier total, from which the other history has continued. The new one gets what was counted since. */
    private CountStore split(CountStore others, CountStore.Entry now, CountStore.@Nullable Entry earlier) {
        ReplicaId old = now.origin();
        boolean isNew = moves(old, now.birth());
        if (earlier == null && !isNew) {
            throw new Unsupported();
        }
        CountStore split = others;
        long from = now.resetTotal();
        if (earlier != null && !isNew && !moves(old, now.resetEvent())) {
            split = split.with(new CountStore.Entry(
                    old, earlier.birth(), earlier.event(), earlier.total(), now.resetEvent(), now.resetTotal()));
            from = earlier.total();
        }
        long counted = Math.subtractExact(now.total(), from);
        return now.event() == now.resetEvent()
                ? split
                : split.with(new CountStore.Entry(next, now.event(), now.event(), counted, 0, 0));
    }
}
