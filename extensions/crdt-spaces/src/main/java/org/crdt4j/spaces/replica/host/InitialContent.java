// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.platform.Clocks;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.Transaction;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.spaces.replica.initial.InitialEvents;
import org.crdt4j.spaces.replica.initial.InitialIds;
import org.crdt4j.spaces.replica.initial.InitialIds.Kind;
import org.crdt4j.spaces.replica.queue.StateEntry;
import org.crdt4j.spaces.replica.upload.PushJoin;
import org.crdt4j.spaces.replica.upload.Uploads;
import org.jspecify.annotations.Nullable;

/** Gives each object of a replica its initial content once. Thread-safe. */
@InternalApi
public final class InitialContent {

    /** The event that an object is to get. Its replica ID is one of {@linkplain #isContent content} unless the object exists already. */
    @InternalApi
    @SuppressWarnings("ArrayRecordComponent") // the array is neither copied nor compared
    public record Event(ReplicaId replicaId, byte[] message) {}

    private final ReplicaHost host;
    private final Replica replica;
    private final ReplicaState state;
    private final InitialEvents events;

    InitialContent(ReplicaHost host) {
        this.host = host;
        replica = host.replica;
        state = host.parts.state();
        events = new InitialEvents(state.codec());
    }

    /** Returns whether a replica ID is one of those that initial content uses. No replica runs under one, and any writer may pass them on. */
    public static boolean isInitial(ReplicaId replicaId) {
        return InitialIds.isInitial(replicaId);
    }

    /** Returns whether the event of a replica ID adds initial content. */
    public static boolean isContent(ReplicaId replicaId) {
        return InitialIds.is(Kind.CONTENT, replicaId);
    }

    /** Returns a number that the initial replica IDs of one object share. */
    public static long objectOf(ReplicaId replicaId) {
        return InitialIds.objectOf(replicaId);
    }

    /** Returns whether a version has the event that removes the initial content of a replica ID again. */
    public static boolean isWithdrawnIn(VersionVector version, ReplicaId content) {
        return version.get(InitialIds.withdrawalOf(content)) > 0;
    }

    /** Returns the {@linkplain #objectOf numbers} of the objects that have been initialised in a version. */
    public static Set<Long> objectsOf(VersionVector version) {
        Set<Long> objects = new HashSet<>();
        version.origins().stream().filter(InitialIds::isInitial).forEach(origin -> objects.add(objectOf(origin)));
        return objects;
    }

    /** Returns the replica ID that has the rights of bounded counters which no process has taken yet. */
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
                boolean differs = other == null
                        ? !exists(name) // or the object has arrived between the two runs
                        : isClient
                                && isContent(other.origin())
                                && !other.origin().equals(push.origin());
                if (differs) {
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
        /* The clock of a draft stands still, but it accepts the same given times as this replica. */
        settings.maxSkew(
                Duration.ofMillis(state.settings().clock().latestAcceptable().millis()));
        try (Replica draft =
                settings.parts().id(InitialIds.SHARED).time(Clocks.EPOCH).open()) {
            draft.update(content);
            for (ObjectEntry<?, ?, ?> entry : ReplicaHost.of(draft)
                    .atomically(() ->
                            draft.parts().state().objects().startingWith("").toList())) {
                if (ObjectNames.isInternal(entry.name())) {
                    continue;
                }
                host.parts.know(entry.type());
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
        return host.atomically(() -> state.objects().find(object).isPresent());
    }

    private @Nullable ObjectEntry<?, ?, ?> find(Message.Row row) {
        return host.atomically(
                () -> state.objects().find(row.name(), row.type()).orElse(null));
    }

    /** Applies an event unless its object has been initialised or written meanwhile, and returns whether it did. */
    public boolean add(Event event) {
        return host.atomically(() -> {
            boolean isWritten = isContent(event.replicaId)
                    && host.log().objectsIn(List.of(event.message)).stream().anyMatch(this::exists);
            return !isWritten && complete(event);
        });
    }

    /** Applies an event that another process may have stored, unless its object has been initialised. Returns whether it did. */
    public boolean complete(Event event) {
        return host.atomically(() -> {
            if (objectsOf(state.version()).contains(objectOf(event.replicaId))) {
                return false;
            }
            host.log().replay(List.of(event.message));
            return true;
        });
    }

    /**
     * Returns the initial content in an upload that is new here, with one event for each replica ID. Content that the upload also withdraws is
     * left out. Changes nothing.
     *
     * @throws org.crdt4j.error.CrdtException if the upload cannot be applied
     */
    public List<Event> contentIn(CheckedUpload upload) {
        return contentIn(upload.pushes());
    }

    /** Returns the initial content in work that was set aside, as far as it is still one push for each object. */
    public List<Event> contentInWork(List<byte[]> messages) {
        List<Message.AnyPush> pushes = messages.stream()
                .flatMap(message -> PushJoin.pushesIn(state.codec().decode(MessageFormat.INSTANCE, message)).stream())
                .toList();
        return contentIn(pushes).stream()
                .filter(content ->
                        state.codec().decode(MessageFormat.INSTANCE, content.message()) instanceof Message.Push)
                .toList();
    }

    private List<Event> contentIn(List<Message.AnyPush> all) {
        Map<ReplicaId, List<Message.AnyPush>> pushes = new TreeMap<>();
        all.forEach(push -> pushes.computeIfAbsent(push.origin(), origin -> new ArrayList<>())
                .add(push));
        List<Event> content = new ArrayList<>();
        pushes.forEach((origin, own) -> {
            if (isContent(origin) && !pushes.containsKey(InitialIds.withdrawalOf(origin))) {
                content.add(new Event(origin, Uploads.message(own, state.codec())));
            }
        });
        return content;
    }

    /** Returns the replica IDs of the content here that a server with some version lacks or has withdrawn. */
    public List<ReplicaId> inDoubt(VersionVector server) {
        VersionVector own = replica.version();
        return own.origins().stream()
                .filter(origin -> isContent(origin) && own.get(InitialIds.withdrawalOf(origin)) == 0)
                .filter(origin -> server.get(origin) == 0 || server.get(InitialIds.withdrawalOf(origin)) > 0)
                .toList();
    }

    /**
     * Returns the initial content that was written here for objects which the server had before it got that content. Call it before the answer
     * of the server is applied.
     *
     * @param doubtful the messages of the events that are {@linkplain #inDoubt in doubt}
     * @param isOwn whether a replica ID is one of this device
     */
    public List<byte[]> tooLate(
            List<byte[]> answer, VersionVector server, List<byte[]> doubtful, Predicate<ReplicaId> isOwn) {
        Set<String> arriving = doubtful.isEmpty() ? Set.of() : host.log().objectsIn(answer);
        Set<Long> initialised = doubtful.isEmpty() ? Set.of() : objectsOf(server);
        List<byte[]> late = new ArrayList<>();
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
                            .allMatch(origin -> isOwn.test(origin)
                                    || origin.equals(content.origin())
                                    || isUnsentNote(origin, server))) {
                late.add(message);
            }
        }
        return late;
    }

    /* A device notes that it has skipped an object which its user had changed, and revoked work may bring the content afterwards. */
    private static boolean isUnsentNote(ReplicaId origin, VersionVector server) {
        return InitialIds.is(InitialIds.Kind.SKIPPED, origin) && server.get(origin) == 0;
    }

    /** Returns whether some initial content is merged with the other content of its object, and so never comes {@linkplain #tooLate too late}. */
    public boolean mergesWithOthers(Event content) {
        return host.atomically(() -> {
            ObjectEntry<?, ?, ?> entry = find(decode(content.message()).row());
            return entry != null && entry.operations().isEmpty() && !(entry.type() instanceof CausalType<?, ?, ?>);
        });
    }

    /** Returns the event that removes some initial content again. It is the same at every replica. */
    public byte[] withdrawalOf(byte[] message) {
        Message.Push content = decode(message);
        return encode(
                events.withdrawal(host.parts.knownTypes().find(content.row().type()), content));
    }

    /** Returns the events of the initial content that was withdrawn here and that a server has never had, with those withdrawals. */
    public VersionVector withdrawnUnsent(VersionVector server) {
        VersionVector own = replica.version();
        Map<ReplicaId, Long> last = new TreeMap<>();
        for (ReplicaId origin : own.origins()) {
            ReplicaId withdrawal = InitialIds.withdrawalOf(origin);
            if (isContent(origin) && own.get(withdrawal) > 0 && server.get(origin) == 0) {
                last.put(origin, own.get(origin));
                last.put(withdrawal, own.get(withdrawal));
            }
        }
        return VersionVector.copyOf(last);
    }

    /**
     * Deletes the edits of some initial content, if the log has them only as a part of a state. The result issues them again on what their
     * object has by then, under a new replica ID, and returns the push for that; it is not applied yet.
     */
    public Function<ReplicaId, Optional<byte[]>> takeEditsOf(byte[] message) {
        Message.Push content = decode(message);
        ObjectEntry<?, ?, ?> object = Objects.requireNonNull(find(content.row()));
        Optional<StateEntry> edits = StateEntry.of(object, content, state, host.parts.knownTypes());
        if (edits.isPresent()) {
            replica.object(object.name(), object.type()).delete();
        }
        return replicaId -> edits.flatMap(entry -> entry.issue(state, host.parts.knownTypes(), replicaId))
                .map(push -> Uploads.message(List.of(push), state.codec()));
    }

    private byte[] encode(Message.Push push) {
        return state.codec().plain().encode(MessageFormat.INSTANCE, push);
    }

    private Message.Push decode(byte[] message) {
        return (Message.Push) state.codec().decode(MessageFormat.INSTANCE, message);
    }
}
