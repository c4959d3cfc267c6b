// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.internal.Collisions;
import org.jspecify.annotations.Nullable;

/** Writes and reads the ids of nodes. */
final class Ids {

    private Ids() {}

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the application chooses the class of its ids
    static <N> N read(WireInput in) {
        return (N) in.readKey();
    }

    static void writeOptional(@Nullable Object id, WireOutput out) {
        out.writeCount(id == null ? 0 : 1);
        if (id != null) {
            out.writeKey(id);
        }
    }

    @SuppressWarnings("TypeParameterUnusedInFormals")
    static <N> @Nullable N readOptional(WireInput in) {
        return in.readFlag() ? read(in) : null;
    }

    static void writeAll(List<?> ids, WireOutput out) {
        out.writeSize(ids.size());
        ids.forEach(out::writeKey);
    }

    static <N> List<N> readAll(WireInput in) {
        List<N> ids = new ArrayList<>();
        for (int left = in.readSize(); left > 0; left--) {
            ids.add(read(in));
        }
        checkDistinct(ids);
        return List.copyOf(ids);
    }

    static <N> void checkDistinct(List<N> ids) {
        Collisions.check(ids);
        if (new HashSet<>(ids).size() < ids.size()) {
            throw WireInput.corrupt("a tree with one node in two places");
        }
    }
}
