// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.unreadable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;

/** What a peer needs before it can apply the kept events of one object. Each event is examined once. Not thread-safe. */
final class Prerequisites {

    private static final WireFormat<CausalContext> CONTEXT = WireFormat.context();

    private record Key(String name, String type) {}

    private final String name;

    /* the clock that the object has at a peer which has applied all kept messages */
    private final MutableCausalContext brought = new MutableCausalContext();

    /* the events of other replicas that the kept events replace or remove */
    private final MutableCausalContext needed = new MutableCausalContext();
    private final List<Message.AnyPush> unexamined = new ArrayList<>(0);

    /* the other objects that the kept events change, with their latest parts */
    private final Map<Key, VersionVector> others = new HashMap<>(0);

    Prerequisites(String name, List<Message> messages) {
        this.name = name;
        messages.forEach(this::add);
    }

    void add(Message message) {
        if (message instanceof Message.Rows rows) {
            rows.rows().get(0).clock().forEach(brought::fill);
        } else if (message instanceof Message.AnyPush event) {
            unexamined.add(event);
            for (Message.Part part : event.parts()) {
                if (part.row().name().equals(name)) {
                    brought.fill(event.origin(), part.last());
                } else {
                    others.merge(
                            new Key(part.row().name(), part.row().type()),
                            VersionVector.of(event.origin(), part.last()),
                            VersionVector::join);
                }
            }
        }
    }

    /** Passes on the names of the other objects that the kept events change. */
    void forEachOther(Consumer<String> action) {
        others.keySet().forEach(other -> action.accept(other.name()));
    }

    /**
     * Whether a peer that has nothing can apply all kept events, with only what this replica can send it.
     *
     * @param isCausal whether the type is known to be causal; see {@link #leadingContext}
     */
    boolean areMet(ReplicaState state, boolean isCausal) {
        for (Message.AnyPush event : unexamined) {
            for (Message.Part part : event.parts()) {
                if (part.row().name().equals(name)) {
                    need(leadingContext(part.row().content(), state.codec()), event.origin());
                }
            }
        }
        unexamined.clear();
        return needed.snapshot().origins().stream()
                        .filter(origin -> isCausal || state.received().max(origin) > 0)
                        .allMatch(origin -> brought.contiguous(origin) >= needed.contiguous(origin))
                && others.entrySet().stream()
                        .allMatch(other -> sentOf(other.getKey(), state).covers(other.getValue()));
    }

    private void need(CausalContext context, ReplicaId author) {
        for (ReplicaId origin : context.origins()) {
            if (!origin.equals(author)) {
                needed.fill(origin, context.max(origin));
            }
        }
    }

    private static VersionVector sentOf(Key object, ReplicaState state) {
        ObjectEntry<?, ?, ?> entry = state.objects().peek(object.name(), object.type());
        if (entry instanceof UnreadableEntry kept) {
            return kept.messages().prerequisites().brought.vector();
        }
        return entry == null ? VersionVector.empty() : entry.clock().vector();
    }

    /**
     * Returns the context with which the delta of a causal type starts, whatever follows. Other contents rarely parse as a context of known
     * replicas; if one does, the event arrives again with a whole row.
     */
    static CausalContext leadingContext(byte[] content, Codec codec) {
        CausalContext[] context = {CausalContext.empty()};
        WireFormat<Boolean> beginning = new WireFormat<>() {
            @Override
            public void write(Boolean value, WireOutput out) {}

            @Override
            public Boolean read(WireInput in) {
                context[0] = CONTEXT.read(in);
                return true;
            }
        };
        try {
            codec.decode(beginning, content);
        } catch (CrdtException rest) {
            // bytes are left over, or this is not a context
        }
        return context[0];
    }
}
