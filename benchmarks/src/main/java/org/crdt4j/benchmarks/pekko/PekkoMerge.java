// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.pekko;

import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.crdt4j.benchmarks.subject.Divergence;

/** Decodes the state of a peer with Pekko's serializer, and merges it into a copy of the local state. */
public final class PekkoMerge implements AutoCloseable {

    private final PekkoSetWire wire;
    private final byte[] bytes;
    private final ToIntFunction<Object> merge;

    private PekkoMerge(Object theirs, ToIntFunction<Object> merge) {
        this.wire = new PekkoSetWire(theirs);
        this.bytes = wire.encode();
        this.merge = merge;
    }

    /** Prepares the merge of two {@code ORSet}s. */
    public static PekkoMerge ofSets(Divergence keys) {
        PekkoSet mine = new PekkoSet(0);
        UnaryOperator<PekkoSet> fork = first -> {
            PekkoSet second = new PekkoSet(1);
            second.join(first.state());
            return second;
        };
        return new PekkoMerge(
                keys.play(mine, fork, PekkoSet::add, PekkoSet::remove).state(), received -> {
                    PekkoSet copy = mine.copy();
                    copy.join(received);
                    return copy.size();
                });
    }

    /** Prepares the merge of two {@code LWWMap}s. */
    public static PekkoMerge ofMaps(Divergence keys) {
        PekkoMap mine = new PekkoMap(0);
        UnaryOperator<PekkoMap> fork = first -> {
            PekkoMap second = new PekkoMap(1);
            second.join(first.state());
            return second;
        };
        BiConsumer<PekkoMap, String> put = (map, key) -> map.put(key, key);
        return new PekkoMerge(keys.play(mine, fork, put, put).state(), received -> {
            PekkoMap copy = mine.copy();
            copy.join(received);
            return copy.size();
        });
    }

    /** Returns the size of the merged state. */
    public int decodeAndMerge() {
        return merge.applyAsInt(wire.decode(bytes));
    }

    @Override
    public void close() {
        wire.close();
    }
}
