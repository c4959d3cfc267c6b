// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.platform.Clocks;
import org.crdt4j.replica.initial.InitialEvents;
import org.crdt4j.replica.initial.InitialIds;
import org.crdt4j.replica.initial.InitialIds.Kind;
import org.crdt4j.replica.initial.Rebase;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.past.Restoring;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.upload.PushJoin;
import org.crdt4j.replica.upload.Uploads;
import org.jspecify.annotations.Nullable;

/** What crdt-spaces needs to give each object of a replica its initial content once. The replica must have no storage. Thread-safe. */
@InternalApi
public final class InitialContent {

    /** The event that an object is to get. Its identity is one of {@linkplain #isContent content} unless the object exists already. */
    @InternalApi
    @SuppressWarnings("ArrayRecordComponent") // the array is neither copied nor compared
    public record Event(ReplicaId identity, byte[] message) {}

    private final Replica replica;
    private final ReplicaState state;
    private final ReplicaLog log;
    private final InitialEvents events;

    private InitialContent(Replica replica) {
        this.replica = replica;
        state = replica.state();
        log = replica.log();
        events = new InitialEvents(state.codec());
    }

    /** Returns the initial content of a replica. It has no state, and need not be kept. */
    public static InitialContent of(Replica replica) {
        return new InitialContent(replica);
    }

    /** Returns whether an identity is one of those that initial content uses. No replica runs under one, and any writer may pass them on. */
    public static boolean isInitial(ReplicaId identity) {
        return InitialIds.isInitial(identity);
    }

    /** Returns whether the event of an identity adds initial content. */
    public static boolean isContent(ReplicaId identity) {
        return InitialIds.is(Kind.CONTENT, identity);
    }

    /** Returns a number that the initial identities of one object share. */
    public static long objectOf(ReplicaId identity) {
        return InitialIds.objectOf(identity);
    }

    /** Returns the {@linkplain #objectOf numbers} of the objects that have been initialised in a version. */
    public static Set<Long> objectsOf(VersionVector version) {
        Set<Long> objects = new HashSet<>();
        version.origins().stream().filter(InitialIds::isInitial).forEach(origin -> objects.add(objectOf(origin)));
        return objects;
    }

    /** Returns the identity that has the rights of bounded counters which no process has taken yet. */
    public static ReplicaId unclaimedRights() {
        return InitialIds.SHARED;
    }

    /**
     * Runs the application's code on empty objects, and returns the events for those that have not been initialised here. Changes nothing.
     *
     * @param drafts supplies the settings of a replica with the same codec and types
     * @throws IllegalArgumentException if a type cannot have initial content, or if two runs of the code differ in a way that would double it
     */
    public List<Event> prepare(
            Supplier<ReplicaBuilder> drafts, Consumer<? super Transaction> content, boolean isClient) {
        Set<Long> done = objectsOf(replica.version());
        Map<String, Message.Push> pushes = draft(drafts.get(), content, done, isClient);
        if (pushes.values().stream().anyMatch(push -> isContent(push.origin()))) {
            Map<String, Message.Push> again = draft(drafts.get(), content, done, isClient);
            pushes.forEach((name, push) -> {
                Message.Push other = again.get(name);
                if (other == null
                        || (isClient
                                && isContent(other.origin())
                                && !other.origin().equals(push.origin()))) {
                    throw new IllegalArgumentException("the initial content of '" + name + "' differs from one run to"
                            + " the next: use fixed names, ids and times in place of random or present ones");
                }
            });
        }
        return pushes.values().stream()
                .map(push -> new Event(push.origin(), encode(push)))
                .toList();
    }

    private Map<String, Message.Push> draft(
            ReplicaBuilder settings, Consumer<? super Transaction> content, Set<Long> done, boolean isClient) {
        Map<String, Message.Push> pushes = new TreeMap<>();
        try (Replica draft = settings.id(InitialIds.SHARED).time(Clocks.EPOCH).open()) {
            draft.update(content);
            for (ObjectEntry<?, ?, ?> entry : draft.log()
                    .atomically(() -> draft.state().objects().startingWith("").toList())) {
                if (ObjectNames.isInternal(entry.name())) {
                    continue;
                }
                replica.objects.know(entry.type());
                Message.Push skipped = events.skipped(entry);
                if (done.contains(objectOf(skipped.origin()))) {
                    continue;
                }
                if (!exists(entry.name())) {
                    events.content(entry, isClient).ifPresent(push -> pushes.put(entry.name(), push));
                } else if (entry.type() instanceof CausalType<?, ?, ?> && find(skipped.row()) != null) {
                    pushes.put(entry.name(), skipped); // objects without dots are never dropped, and need no record
                }
            }
        }
        return pushes;
    }

    private boolean exists(String object) {
        return log.atomically(() -> state.objects().find(object).isPresent());
    }

    private @Nullable ObjectEntry<?, ?, ?> find(Message.Row row) {
        return log.atomically(() -> state.objects().find(row.name(), row.type()).orElse(null));
    }

    /** Applies an event unless its object has been initialised or written meanwhile, and returns whether it did. */
    public boolean add(Event event) {
        return log.atomically(() -> {
            boolean isWritten = isContent(event.identity)
                    && log.objectsIn(List.of(event.message)).stream().anyMatch(this::exists);
            return !isWritten && complete(event);
        });
    }

    /** Applies an event that another process may have stored, unless its object has been initialised. Returns whether it did. */
    public boolean complete(Event event) {
        return log.atomically(() -> {
            if (objectsOf(state.version()).contains(objectOf(event.identity))) {
                return false;
            }
            log.replay(List.of(event.message));
            return true;
        });
    }

    /**
     * Returns the initial content in an upload that is new here, with one event for each identity. Content that the upload also withdraws is
     * left out. Changes nothing.
     *
     * @throws org.crdt4j.error.CrdtException if the upload cannot be applied
     */
    public List<Event> contentIn(byte[] upload, Predicate<ReplicaId> mayWrite) {
        Map<ReplicaId, List<Message.AnyPush>> pushes = new TreeMap<>();
        for (byte[] message : log.check(upload, mayWrite)) {
            for (Message.AnyPush push : PushJoin.pushesIn(state.codec().decode(MessageFormat.INSTANCE, message))) {
                pushes.computeIfAbsent(push.origin(), origin -> new ArrayList<>())
                        .add(push);
            }
        }
        List<Event> content = new ArrayList<>();
        pushes.forEach((origin, own) -> {
            if (isContent(origin) && !pushes.containsKey(InitialIds.withdrawalOf(origin))) {
                content.add(new Event(origin, Uploads.message(own, state.codec())));
            }
        });
        return content;
    }

    /** Returns the identities of the content here that a server with some version lacks or has withdrawn. */
    public List<ReplicaId> inDoubt(VersionVector server) {
        VersionVector own = replica.version();
        return own.origins().stream()
                .filter(origin -> isContent(origin) && own.get(InitialIds.withdrawalOf(origin)) == 0)
                .filter(origin -> server.get(origin) == 0 || server.get(InitialIds.withdrawalOf(origin)) > 0)
                .toList();
    }

    /**
     * Receives the answer of a server. If the server had an object before it got the initial content that was written here, that content is
     * withdrawn, and the changes of the user are repeated on the content of the server. Call it within {@link ReplicaLog#atomically}.
     *
     * @param doubtful the messages of the events that are {@linkplain #inDoubt in doubt}
     * @param isOwn whether an identity is one of this device
     * @param stored gets the messages that are applied here, apart from the answer and from local events
     * @param reception applies the answer
     */
    public void receive(
            List<byte[]> answer,
            VersionVector server,
            List<byte[]> doubtful,
            Predicate<ReplicaId> isOwn,
            Consumer<byte[]> stored,
            Runnable reception) {
        Set<String> arriving = doubtful.isEmpty() ? Set.of() : log.objectsIn(answer);
        Set<Long> initialised = doubtful.isEmpty() ? Set.of() : objectsOf(server);
        List<Runnable> repetitions = new ArrayList<>();
        try {
            for (byte[] message : doubtful) {
                Message.Push content = decode(message);
                ObjectEntry<?, ?, ?> entry = find(content.row());
                boolean hasRival = initialised.contains(objectOf(content.origin()));
                if (entry == null || !(hasRival || arriving.contains(entry.name()))) {
                    continue;
                }
                if (hasRival && entry.operations().isPresent()) {
                    throw new IllegalStateException("the server has other initial content for '" + entry.name()
                            + "', and operation-based objects cannot merge that: call sync().reset(), which returns"
                            + " the content of this device");
                } else if (entry.type() instanceof CausalType<?, ?, ?>
                        && entry.clock().vector().origins().stream()
                                .allMatch(origin -> isOwn.test(origin) || origin.equals(content.origin()))) {
                    withdraw(entry, content, stored, repetitions);
                }
            }
            reception.run();
        } finally {
            repetitions.forEach(Runnable::run);
        }
    }

    /* Content that the user has not changed needs no local event, so a user who may only read has nothing to upload. */
    private <T extends Crdt<D, C>, D extends Delta<D>, C> void withdraw(
            ObjectEntry<T, D, C> entry, Message.Push content, Consumer<byte[]> stored, List<Runnable> repetitions) {
        byte[] withdrawal = encode(events.withdrawal(entry.type(), content));
        if (entry.clock().vector().size() > 1) {
            ReplicatedObject<T, D, C> object = replica.object(entry.name(), entry.type());
            D initial =
                    state.codec().decode(entry.type().format(), content.row().content());
            D edited = object.read(Crdt::state);
            object.delete();
            repetitions.add(() -> {
                T merged = Rebase.merged(entry.type(), initial, edited, object.read(Crdt::state));
                object.update(live -> Restoring.restore(live, merged));
            });
        }
        log.replay(List.of(withdrawal));
        stored.accept(withdrawal);
    }

    private byte[] encode(Message.Push push) {
        return state.codec().plain().encode(MessageFormat.INSTANCE, push);
    }

    private Message.Push decode(byte[] message) {
        return (Message.Push) state.codec().decode(MessageFormat.INSTANCE, message);
    }
}
