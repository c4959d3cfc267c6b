// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.initial;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.types.Restoring;
import org.crdt4j.spaces.replica.initial.InitialIds.Kind;

/** Makes the events of initial content. Their times are at the start of 1970, so every write of a user is later. Thread-safe. */
public final class InitialEvents {

    private final Codec codec;

    public InitialEvents(Codec codec) {
        this.codec = codec.plain();
    }

    /**
     * Returns the event that gives an object the content of a draft; empty if the draft has none.
     *
     * @param draft an object that {@link InitialIds#SHARED} has written
     * @throws IllegalArgumentException if the type cannot have initial content here
     */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> Optional<Message.Push> content(
            ObjectEntry<T, D, C> draft, boolean isClient) {
        T written = draft.crdt();
        if (written instanceof CausalCrdt<?, ?>) {
            if (!Restoring.supports(written)) {
                throw refusal(draft, "at all: write it with update(...) in one place");
            }
            byte[] content = copy(draft, InitialIds.SHARED).row().content();
            Message.Push push = copy(draft, replicaId(Kind.CONTENT, draft, content));
            return codec.decode(draft.type().format(), content).isBottom() ? Optional.empty() : Optional.of(push);
        } else if (isClient && (draft.operations().isPresent() || written instanceof BoundedCounter)) {
            throw refusal(draft, "at a client: initialise it at the server");
        }
        byte[] state = codec.encode(draft.type().format(), written.state());
        ReplicaId replicaId = replicaId(Kind.CONTENT, draft, state);
        if (draft.operations().isEmpty()) {
            return Optional.of(push(replicaId, 1, draft, state));
        }
        byte[] renamed = new ReplicaIdChange(
                        codec, origin -> ReplicaIdChange.moved(origin, InitialIds.SHARED, replicaId))
                .apply(draft.type().format(), state);
        return Optional.of(push(replicaId, draft.clock().contiguous(InitialIds.SHARED), draft, renamed));
    }

    private static IllegalArgumentException refusal(ObjectEntry<?, ?, ?> draft, String advice) {
        return new IllegalArgumentException(
                "'" + draft.name() + "' (" + draft.type().name() + ") cannot have initial content " + advice);
    }

    /* The content is written again from its value, so that the dots do not depend on the order in which the application has iterated. */
    private <T extends Crdt<D, C>, D extends Delta<D>, C> Message.Push copy(
            ObjectEntry<T, D, C> draft, ReplicaId replicaId) {
        ReplicaContext context = context(replicaId, 0);
        T copy = draft.type().create(context);
        try {
            Restoring.restore(copy, draft.crdt());
        } catch (Restoring.Impossible nested) {
            throw refusal(draft, "at all: write it with update(...) in one place");
        }
        return push(
                replicaId,
                context.context().max(replicaId),
                draft,
                codec.encode(draft.type().format(), copy.state()));
    }

    /** Returns the event that records that an object had content before it was initialised. */
    public <D extends Delta<D>> Message.Push skipped(ObjectEntry<?, D, ?> object) {
        byte[] nothing = codec.encode(object.type().format(), object.type().bottom());
        return push(replicaId(Kind.SKIPPED, object, new byte[0]), 1, object, nothing);
    }

    /** Returns the event that removes all content of an initial event, whose type has dots. It is the same at every replica. */
    public Message.Push withdrawal(CrdtType<?, ?, ?> type, Message.Push content) {
        return removal(type, content, InitialIds.withdrawalOf(content.origin()));
    }

    /** Like {@link #withdrawal}, as the first event of any replica ID. */
    @SuppressWarnings("unchecked") // the delta of an object has the class that its type names
    public <T extends Crdt<D, C>, D extends Delta<D>, C> Message.Push removal(
            CrdtType<T, D, C> type, Message.Push content, ReplicaId replicaId) {
        ReplicaContext context = context(replicaId, 0);
        T copy = type.create(context);
        copy.join(codec.decode(type.format(), content.row().content()));
        byte[] removal = codec.encode(type.format(), (D) ((CausalCrdt<?, ?>) copy).removeAll());
        long last = Math.max(1, context.context().max(replicaId));
        return new Message.Push(
                replicaId, 1, last, 0, Message.Row.ofDelta(content.row().name(), type, removal));
    }

    private static ReplicaId replicaId(Kind kind, ObjectEntry<?, ?, ?> object, byte[] content) {
        return InitialIds.of(kind, object.name(), object.type().name(), content);
    }

    private static Message.Push push(ReplicaId replicaId, long last, ObjectEntry<?, ?, ?> object, byte[] content) {
        return new Message.Push(
                replicaId, 1, Math.max(1, last), 0, Message.Row.ofDelta(object.name(), object.type(), content));
    }

    /** Returns the context of an object outside of any replica, whose clock stands still. */
    public static ReplicaContext context(ReplicaId replicaId, long seconds) {
        return ReplicaContext.of(
                replicaId, new HybridClock(Clock.fixed(Instant.ofEpochSecond(seconds), ZoneOffset.UTC)), () -> 0);
    }
}
