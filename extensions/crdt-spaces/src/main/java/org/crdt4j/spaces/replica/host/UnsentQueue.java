// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.spaces.replica.initial.InitialIds;
import org.crdt4j.spaces.replica.queue.Entry;
import org.crdt4j.spaces.replica.queue.JoinedWork;
import org.crdt4j.spaces.replica.queue.QueueLog;
import org.crdt4j.spaces.replica.queue.Reissued;
import org.crdt4j.spaces.replica.queue.Reissuer;
import org.crdt4j.spaces.replica.queue.Verdicts;
import org.crdt4j.spaces.replica.upload.PushJoin;
import org.crdt4j.spaces.replica.upload.Uploads;

/** The unsent transactions of a device's replica, as its log has them. The package {@code queue} explains them. Thread-safe. */
@InternalApi
@SuppressWarnings("exports") // only crdt-spaces calls it, and the package queue is exported to that module
public final class UnsentQueue {

    /**
     * The log of a device.
     *
     * @param messages all messages of the replica, as they were written
     * @param replacements all pushes that take the places of some of them
     * @param settings of a replica that can read them
     */
    @InternalApi
    public record Log(List<byte[]> messages, List<byte[]> replacements, ReplicaBuilder settings) {}

    /**
     * The messages of a log in two parts.
     *
     * @param confirmed those that a server has
     * @param unsent the other pushes, in the order in which they were made
     */
    @InternalApi
    public record Parts(List<byte[]> confirmed, List<byte[]> unsent) {}

    private final ReplicaHost host;
    private final Replica replica;
    private final ReplicaState state;
    private final QueueLog messages;

    UnsentQueue(ReplicaHost host) {
        this.host = host;
        replica = host.replica;
        state = host.parts.state();
        messages = new QueueLog(state.codec(), host.parts.knownTypes());
    }

    /**
     * Returns the entries that a server lacks, in their order; none if some are known only as a state.
     *
     * @param maxBytes the size of the largest value that the server takes
     * @param watched selects the objects for which it has to be known what the entries build on
     * @param stored as for {@link Sending#upload}
     */
    public List<Entry> entries(
            VersionVector seen, int maxBytes, Predicate<String> watched, Supplier<List<byte[]>> stored) {
        return host.atomically(() -> {
            List<ReplicaId> all = state.version().origins().stream()
                    .filter(origin -> !InitialIds.isInitial(origin))
                    .toList();
            List<Message.AnyPush> pushes = seen.covers(state.version())
                    ? List.of()
                    : new Uploads(host.parts).knownPushes(state.received().complete(seen), stored);
            return pushes.stream()
                    .map(push -> messages.entryOf(push, maxBytes, watched, all))
                    .toList();
        });
    }

    /** Returns what a device needs for changes that it has, or sends, only as a state. */
    public UnsentState asState() {
        return new UnsentState(host, this, messages);
    }

    /** Returns the events of the entries in some messages. Takes no lock. */
    public CausalContext eventsOf(List<byte[]> some) {
        MutableCausalContext events = new MutableCausalContext();
        some.forEach(bytes -> PushJoin.pushesIn(messages.decode(bytes))
                .forEach(push -> events.addInterval(push.origin(), push.first(), push.last())));
        return events.snapshot();
    }

    /** Returns the names of the objects that have changes beyond a version. */
    public Set<String> changedSince(VersionVector seen) {
        return host.atomically(() -> {
            Set<String> names = new HashSet<>();
            state.objects().changedSince(seen).forEach(entry -> names.add(entry.name()));
            return names;
        });
    }

    /* Other devices may have the same initial content, so it is never issued again. */
    private Optional<QueueLog.Parts> divide(Log log, VersionVector confirmed) {
        List<Message> all = messages.read(log.messages, log.replacements);
        Map<ReplicaId, Long> initial = new HashMap<>();
        replica.version().forEach(initial::put);
        all.forEach(message ->
                PushJoin.pushesIn(message).forEach(push -> initial.merge(push.origin(), push.last(), Math::max)));
        initial.keySet().removeIf(origin -> !InitialIds.isInitial(origin));
        return messages.divide(all, confirmed.join(VersionVector.copyOf(initial)));
    }

    /**
     * Goes back to the state of the server, and issues the entries again. It changes nothing: the caller stores the result, and lets the
     * replica {@linkplain #follow follow} it before any other change.
     *
     * @param replicaIds supplies unused replica IDs of the device
     * @return empty if the log has some unsent events only as a part of a state, or if an entry cannot be held back
     */
    public <R> Optional<Reissued<R>> reissue(
            Log log, VersionVector confirmed, Verdicts<R> verdicts, Supplier<ReplicaId> replicaIds) {
        return host.atomically(() -> divide(log, confirmed).flatMap(parts -> {
            Set<String> objects = new HashSet<>();
            parts.unsent()
                    .forEach(push ->
                            push.parts().forEach(part -> objects.add(part.row().name())));
            try (Replica atServer = read(objects, parts.confirmed(), log.settings)) {
                checkIsWhole(atServer.version(), parts.unsent());
                return ReplicaHost.of(atServer)
                        .atomically(
                                () -> new Reissuer<>(messages, atServer.parts().state(), state, verdicts, replicaIds)
                                        .issue(parts.unsent()));
            }
        }));
    }

    /**
     * Returns replacements for the entries with times that the server would refuse, in which these have the present time. It changes nothing.
     * There are none if the log has some unsent events only as a part of a state.
     *
     * @param isOwn tells the replica IDs of the device
     */
    public List<byte[]> withPresentTimes(Log log, VersionVector confirmed, Predicate<ReplicaId> isOwn) {
        return host.atomically(() -> {
            List<Message.AnyPush> own = divide(log, confirmed).stream()
                    .flatMap(parts -> parts.unsent().stream())
                    .filter(push -> isOwn.test(push.origin()))
                    .toList();
            return messages.encode(new Uploads(host.parts).withPresentTimes(own, confirmed));
        });
    }

    /** Returns whether work that a step has set aside can be {@linkplain #joined joined} with other work. */
    public boolean canJoin(List<byte[]> work) {
        return JoinedWork.canJoin(messages, work);
    }

    /** Returns the messages that show consecutive parts of work as one. The replica has to be empty, and is not changed. */
    public List<byte[]> joined(List<List<byte[]>> parts) {
        return host.atomically(() -> {
            JoinedWork work = new JoinedWork(messages, state);
            List<byte[]> all = new ArrayList<>();
            parts.forEach(part -> all.addAll(work.next(part)));
            return all;
        });
    }

    private void checkIsWhole(VersionVector read, List<Message.AnyPush> unsent) {
        Map<ReplicaId, Long> last = new HashMap<>();
        unsent.forEach(push -> last.merge(push.origin(), push.last(), Math::max));
        if (!replica.version().covers(VersionVector.copyOf(last))) {
            throw new IllegalStateException("'" + replica.name() + "' has not read all of its log yet");
        } else if (!read.join(VersionVector.copyOf(last)).covers(replica.version())) {
            throw new IllegalStateException("the log of '" + replica.name() + "' lacks some of its changes");
        }
    }

    /* returns a new replica with all events of some messages, but only with some of their objects */
    Replica read(Set<String> objects, List<Message> log, ReplicaBuilder settings) {
        Replica copy = settings.open();
        objects.forEach(name -> state.objects().named(name).stream()
                .filter(ObjectEntry::isReadable)
                .forEach(entry -> copy.parts().know(entry.type())));
        messages.only(objects, log).forEach(ReplicaHost.of(copy).log()::replayOne);
        return copy;
    }

    /**
     * Gives the objects of some replacements the content that they have in the log. Listeners hear the difference, and undo histories end. If
     * it throws, nothing is changed.
     *
     * @param selected the replacements that the replica does not reflect yet; the log has them
     */
    public void follow(Log log, List<byte[]> selected) {
        host.atomically(() -> {
            Set<String> objects = messages.objectsOf(log.messages, log.replacements, selected);
            try (Replica copy = read(objects, messages.read(log.messages, log.replacements), log.settings)) {
                if (!copy.version().covers(replica.version())) {
                    throw new IllegalStateException("the log of '" + replica.name() + "' lacks some of its changes");
                }
                host.parts.rewind(objects, copy.parts().state().objects());
            }
            return true;
        });
    }

    /** Divides a log at the version of a server. Returns nothing if it has some unsent events only as a part of a state. Takes no lock. */
    public Optional<Parts> divide(List<byte[]> log, VersionVector confirmed) {
        return messages.divide(messages.read(log, List.of()), confirmed)
                .map(parts -> new Parts(messages.encodePlainly(parts.confirmed()), messages.encode(parts.unsent())));
    }

    /** Returns a function that puts into messages, in the place of each push, the last of some replacements that has its numbers. */
    public UnaryOperator<List<byte[]>> replacing(List<byte[]> replacements) {
        return replacements.isEmpty() ? UnaryOperator.identity() : messages.replacing(replacements);
    }
}
