// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.types;

import java.util.function.BiConsumer;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.document.Document;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.sequence.EarlierVersions;
import org.crdt4j.sequence.RichText;

/**
 * Finds what an object keeps of content that is no longer visible: the keys and elements in tombstones, writes that have lost, and the marks of
 * removed text.
 */
public final class Traces {

    /** Stands in the row of a type without traces. The marks of a reset counter have to stay, or a concurrent increment would bring the old count back. */
    static final BiConsumer<Object, MutableCausalContext> NONE = (live, traces) -> {};

    private Traces() {}

    /** Returns the delta that removes the traces from an object. It is the bottom if there are none. */
    public static <S extends DotStore<S>> Causal<S> removal(CausalCrdt<S, ?> live, S bottom) {
        return new Causal<>(bottom, collect(live, new MutableCausalContext()).snapshot());
    }

    private static MutableCausalContext collect(Object live, MutableCausalContext traces) {
        TypeRows.of(live).traces().accept(live, traces);
        return traces;
    }

    static void hiddenDots(CausalCrdt<?, ?> live, MutableCausalContext traces) {
        MutableCausalContext visible = new MutableCausalContext();
        live.forEachVisibleDot(visible::add);
        traces.addAll(CausalContext.of(live.frozenStore()).minus(visible.snapshot()));
    }

    static void hiddenMarks(RichText text, MutableCausalContext traces) {
        traces.addAll(EarlierVersions.hiddenMarks(text));
    }

    static void inChildren(ObservedRemoveMap<Object, ?, ?, ?> map, MutableCausalContext traces) {
        map.keys().forEach(key -> map.read(key, child -> collect(child, traces)));
    }

    static void inFields(Document document, MutableCausalContext traces) {
        document.keys().forEach(field -> collect(document.field(field).orElseThrow(), traces));
    }
}
