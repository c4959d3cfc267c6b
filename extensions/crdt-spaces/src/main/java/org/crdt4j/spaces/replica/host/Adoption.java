// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.Rights;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.platform.Exact;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.spaces.replica.initial.InitialEvents;
import org.crdt4j.spaces.replica.initial.InitialIds;
import org.crdt4j.spaces.replica.initial.ReplicaIdChange;
import org.crdt4j.spaces.replica.upload.EmptyEvents;
import org.crdt4j.spaces.replica.upload.PushJoin;
import org.jspecify.annotations.Nullable;

/**
 * Makes the log of a replica that has never had a server the queue of a device. No entry is left out, so each keeps its numbers and its
 * content, and only gets a replica ID of the device.
 */
@InternalApi
public final class Adoption {

    private static final int MAX_ATTEMPTS = 1 << 20;

    private final Replica source;
    private final Replica target;
    private final Codec codec;
    private final List<byte[]> log = new ArrayList<>();
    private final Map<Long, ReplicaId> before = new HashMap<>();
    private final Map<Long, ReplicaId> after = new HashMap<>();

    private Adoption(Replica source, Replica target) {
        this.source = source;
        this.target = target;
        codec = source.parts().state().codec().plain();
    }

    /**
     * Returns a log with other replica IDs. No other thread may use the replicas.
     *
     * @param source has read the messages
     * @param target an empty replica, which reads the result
     * @param writers the replica IDs that are replaced
     * @param replicaIds supplies a random new replica ID each time
     * @param initial the messages of the initial content that was written to the source
     * @throws org.crdt4j.error.CrdtException if an object cannot be read
     */
    public static List<byte[]> renamed(
            List<byte[]> messages,
            Replica source,
            Replica target,
            Set<ReplicaId> writers,
            Supplier<ReplicaId> replicaIds,
            List<byte[]> initial) {
        Adoption adoption = new Adoption(source, target);
        adoption.choose(messages, writers, replicaIds);
        ReplicaIdChange change = new ReplicaIdChange(adoption.codec, adoption::successorOf);
        for (byte[] message : messages) {
            adoption.withoutInternalObjects(message, writers)
                    .forEach(each ->
                            adoption.add(change.apply(each, source.parts().knownTypes())));
        }
        ReplicaHost.of(target).atomically(() -> {
            initial.forEach(content -> adoption.repeatDeletion(content, replicaIds));
            adoption.after.values().forEach(adoption::finish);
            return true;
        });
        return adoption.log;
    }

    private void add(byte[] message) {
        ReplicaHost.of(target).log().replay(List.of(message));
        log.add(message);
    }

    /* A server keeps its own notes, such as those of expiry, and takes none from a client. */
    private List<byte[]> withoutInternalObjects(byte[] message, Set<ReplicaId> writers) {
        List<byte[]> messages = new ArrayList<>();
        for (Message.AnyPush push :
                PushJoin.pushesIn(source.parts().state().codec().decode(MessageFormat.INSTANCE, message))) {
            List<Message.Part> parts = push.parts().stream()
                    .filter(part -> !writers.contains(push.origin())
                            || !ObjectNames.isInternal(part.row().name()))
                    .toList();
            messages.add(encode(parts.size() == push.parts().size() ? push : EmptyEvents.keeping(push, parts, codec)));
        }
        return messages.isEmpty() ? List.of(message) : messages;
    }

    /* Each new replica ID takes the place of the old one in the order of all replica IDs that the log names. */
    private void choose(List<byte[]> messages, Set<ReplicaId> writers, Supplier<ReplicaId> replicaIds) {
        NavigableSet<Long> named = new TreeSet<>(Long::compareUnsigned);
        ReplicaIdChange collecting = new ReplicaIdChange(codec, replicaId -> {
            named.add(replicaId.id());
            return replicaId;
        });
        messages.forEach(message -> collecting.apply(message, source.parts().knownTypes()));
        for (ReplicaId writer : new TreeSet<>(writers)) {
            Long low = named.lower(writer.id());
            Long high = named.higher(writer.id());
            named.remove(writer.id());
            ReplicaId next = replicaIds.get();
            for (int attempt = 0; !isBetween(low, next.id(), high); attempt++) {
                if (attempt == MAX_ATTEMPTS) {
                    throw new IllegalStateException("no replica ID can take the place of " + writer);
                }
                next = replicaIds.get();
            }
            named.add(next.id());
            before.put(writer.id(), writer);
            after.put(writer.id(), next);
        }
    }

    private static boolean isBetween(@Nullable Long low, long id, @Nullable Long high) {
        return (low == null || Long.compareUnsigned(low, id) < 0)
                && (high == null || Long.compareUnsigned(id, high) < 0);
    }

    private ReplicaId successorOf(ReplicaId replicaId) {
        ReplicaId from = before.get(replicaId.id());
        ReplicaId to = after.get(replicaId.id());
        return from == null || to == null ? replicaId : ReplicaIdChange.moved(replicaId, from, to);
    }

    /*
     * The source may have deleted initial content and dropped its object. The server may have the same content, and has to hear of that. The
     * deletion is a change of the user, which a rule may refuse, so it gets a replica ID of the device.
     */
    private void repeatDeletion(byte[] message, Supplier<ReplicaId> replicaIds) {
        Message.Push content = (Message.Push) codec.decode(MessageFormat.INSTANCE, message);
        CrdtType<?, ?, ?> type = source.parts().knownTypes().find(content.row().type());
        boolean isKept = target.parts()
                .state()
                .objects()
                .find(content.row().name(), type.name())
                .filter(entry -> entry.clock().contiguous(content.origin()) > 0)
                .isPresent();
        boolean isInEffect = target.version().get(content.origin()) > 0
                && !InitialContent.isWithdrawnIn(target.version(), content.origin());
        if (!isKept && isInEffect && type instanceof CausalType<?, ?, ?>) {
            add(encode(new InitialEvents(codec).removal(type, content, replicaIds.get())));
        }
    }

    /* No replica runs under the replica ID again, so it gives up its rights. Its last event has to be on an object that is uploaded, or the
     * server would never have all its events. */
    private void finish(ReplicaId writer) {
        boolean endsOnAnObject = false;
        for (ObjectEntry<?, ?, ?> entry :
                target.parts().state().objects().startingWith("").toList()) {
            if (entry.isReadable() && entry.crdt() instanceof BoundedCounter live) {
                BoundedCounter own = new BoundedCounter(InitialEvents.context(writer, 0));
                own.join(live.state());
                Rights transfer = own.transfer(Exact.toLong(own.ownRights()), InitialIds.SHARED);
                if (!transfer.isBottom()) {
                    byte[] delta = codec.encode(BoundedCounter.type().format(), transfer);
                    append(
                            writer,
                            entry.clock().contiguous(writer),
                            Message.Row.ofDelta(entry.name(), BoundedCounter.type(), delta));
                }
            }
            endsOnAnObject |= !ObjectNames.isInternal(entry.name())
                    && entry.clock().contiguous(writer) == target.version().get(writer);
        }
        if (!endsOnAnObject) {
            append(writer, target.version().get(writer), EmptyEvents.row(codec));
        }
    }

    private void append(ReplicaId writer, long previous, Message.Row row) {
        long last = target.version().get(writer);
        add(encode(new Message.Push(writer, last + 1, last + 1, previous, row)));
    }

    private byte[] encode(Message.AnyPush push) {
        return codec.encode(MessageFormat.INSTANCE, push);
    }
}
