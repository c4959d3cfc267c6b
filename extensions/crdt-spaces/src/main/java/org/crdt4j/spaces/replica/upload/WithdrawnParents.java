// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.LogEntry;
import org.crdt4j.log.LogStore;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.types.NestedStores;

/**
 * Keeps the posts of an upload from waiting for an event of the same upload that is no post. Used for one upload, under the replica's lock.
 *
 * <p>A client of release 0.4.0 replaces a refused post with an empty event, and the next post still names that event as its parent. A log does
 * not wait for a parent that its replica has received already. But it would wait for one that arrives in the same push, and so would its copy
 * in a {@link Trial}. The post would then be hidden from the rule and from the server, and visible at each client that downloads the state. So
 * such a parent is added to the context of the delta, which tells every receiver that it was removed.
 */
final class WithdrawnParents {

    private final ReplicaState state;
    private final Function<ReplicaId, Long> reached;
    private final UploadDeltas deltas;

    /* the posts in the parts so far */
    private final MutableCausalContext posts = new MutableCausalContext();

    WithdrawnParents(ReplicaState state, Function<ReplicaId, Long> reached, UploadDeltas deltas) {
        this.state = state;
        this.reached = reached;
        this.deltas = deltas;
    }

    /** Returns the row of the next checked part, in which such parents are removed. */
    Message.Row removedIn(ObjectEntry<?, ?, ?> entry, ReplicaId author, Message.Part part) {
        ObjectDelta<?, ?, ?> delta = deltas.of(part.row());
        if (delta.delta instanceof Causal<?> causal) {
            List<Dot> parents = new ArrayList<>();
            NestedStores.forEachLeaf(causal.store(), leaf -> visit(leaf, parents));
            parents.removeIf(parent -> posts.covers(parent) || !isInUpload(parent, author, part));
            if (!parents.isEmpty() && !causal.context().covers(contextOf(parents))) {
                Message.Row row = delta.with(removing(causal, parents)).encode(state.codec());
                var unused = deltas.deltaOf(entry, row, author, part.last());
                return row;
            }
        }
        return Message.Row.ofDelta(part.row().name(), entry.type(), part.row().content());
    }

    private void visit(DotStore<?> store, List<Dot> parents) {
        if (store instanceof LogStore<?> log) {
            for (LogEntry<?> post : log.entries()) {
                posts.add(post.dot().replica(), post.dot().counter());
                parents.addAll(post.parents().dots());
            }
        }
    }

    private boolean isInUpload(Dot event, ReplicaId author, Message.Part part) {
        ReplicaId origin = event.replica();
        return event.counter() > state.received().contiguous(origin)
                && event.counter() <= (origin.equals(author) ? part.last() : reached.apply(origin));
    }

    private static <S extends DotStore<S>> Causal<S> removing(Causal<S> delta, List<Dot> parents) {
        return new Causal<>(delta.store(), delta.context().join(contextOf(parents)));
    }

    private static CausalContext contextOf(List<Dot> dots) {
        return CausalContext.of(dots.toArray(new Dot[0]));
    }
}
