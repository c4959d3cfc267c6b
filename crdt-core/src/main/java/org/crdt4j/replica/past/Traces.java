// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.past;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.document.Document;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.write.Updates;
import org.crdt4j.sequence.EarlierVersions;
import org.crdt4j.sequence.RichText;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;

/**
 * Finds what an object keeps of content that is no longer visible: the keys and elements in tombstones, writes that have lost, and the marks of
 * removed text.
 */
public final class Traces {

    private Traces() {}

    /** Removes the traces from an object by an event, if it has any. The caller must hold the replica's lock. */
    public static <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> void remove(
            DottedEntry<T, S, C> entry, Updates updates) {
        MutableCausalContext traces = new MutableCausalContext();
        entry.hold(live -> collect(live, traces));
        Causal<S> removal = new Causal<>(entry.causalType().bottomStore(), traces.snapshot());
        if (!removal.isBottom()) {
            updates.updateSmall(entry, live -> {
                live.join(removal);
                return removal;
            });
        }
    }

    /* The marks of a reset counter have to stay: without them, a concurrent increment would bring the old count back. */
    private static MutableCausalContext collect(CausalCrdt<?, ?> live, MutableCausalContext traces) {
        if (live instanceof LastWriterWinsMap<?, ?>
                || live instanceof LastWriterWinsSet<?>
                || live instanceof LastWriterWinsRegister<?>
                || live instanceof RemoveWinsSet<?>) {
            MutableCausalContext visible = new MutableCausalContext();
            live.forEachVisibleDot(visible::add);
            traces.addAll(CausalContext.of(live.frozenStore()).minus(visible.snapshot()));
        } else if (live instanceof RichText text) {
            traces.addAll(EarlierVersions.hiddenMarks(text));
        } else if (live instanceof ObservedRemoveMap<?, ?, ?, ?> map) {
            map.keys().forEach(key -> map.read(key, child -> collect(child, traces)));
        } else if (live instanceof Document document) {
            document.keys().forEach(field -> collect(document.field(field).orElseThrow(), traces));
        }
        return traces;
    }
}
