// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.past.Restoring;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.upload.PushJoin;
import org.crdt4j.replica.upload.Repeating;
import org.crdt4j.replica.upload.Withdrawing;

/**
 * Takes back events of a client that no server has stored. Each such push gets a replacement with the same event numbers and without content.
 * The client appends the replacements to its log, and reads that log as if they stood in the place of the originals. Thread-safe.
 */
@InternalApi
public final class Withdrawal {

    /**
     * What is withdrawn for one refusal.
     *
     * @param events the refused events, and those that depend on them
     * @param pushes their messages, in the order in which they were made
     */
    @InternalApi
    public record Group(CausalContext events, List<byte[]> pushes) {}

    /**
     * What is withdrawn.
     *
     * @param groups one for each refusal; it is empty if its events were withdrawn before
     */
    @InternalApi
    public record Plan(List<Group> groups, List<byte[]> replacements) {}

    /**
     * The messages of a log in two parts.
     *
     * @param confirmed those that a server has
     * @param unsent the other pushes, in the order in which they were made
     */
    @InternalApi
    public record Parts(List<byte[]> confirmed, List<byte[]> unsent) {}

    /**
     * A change or a transaction that a server lacks.
     *
     * @param objects the names of the application's objects that it changes
     * @param bytes the size of its content
     * @param isTooLarge whether it has a value that no upload can take
     * @param buildsOn the replicas whose events it may refer to in objects with repetitions. A server needs those events first
     */
    @InternalApi
    public record Change(
            CausalContext events, Set<String> objects, long bytes, boolean isTooLarge, Set<ReplicaId> buildsOn) {}

    /**
     * Withdrawn changes as the only push of a new identity, which can be uploaded at any later time. It is stored with the withdrawal.
     *
     * @param withdrawn the events that it repeats
     * @param from the events that a server needs before it
     * @param to that version with its own events
     */
    @InternalApi
    @SuppressWarnings("ArrayRecordComponent") // the array is neither copied nor compared
    public record Repetition(CausalContext withdrawn, VersionVector from, VersionVector to, byte[] push) {

        /** Returns the new identity. */
        public ReplicaId identity() {
            return CausalContext.of(to).minus(CausalContext.of(from)).origin(0);
        }
    }

    private final Replica replica;
    private final Withdrawing withdrawing;

    private Withdrawal(Replica replica) {
        this.replica = replica;
        withdrawing = new Withdrawing(replica.state().codec(), replica.knownTypes());
    }

    /** Returns the instance for a replica. It has no state, and need not be kept. */
    public static Withdrawal of(Replica replica) {
        return new Withdrawal(replica);
    }

    /**
     * Finds the pushes of some events, and the later ones that depend on them. No change of the replica may come between this call and
     * {@link #apply}.
     *
     * @param log all messages of the replica, with earlier replacements in their places
     * @param unsent the events that no server has stored
     * @param refused sets of unsent events
     * @param areSentLater whether their changes are to be {@linkplain #repeat repeated}
     * @return empty if the log has some of the unsent events only as a part of a state
     */
    public Optional<Plan> plan(
            List<byte[]> log, CausalContext unsent, List<CausalContext> refused, boolean areSentLater) {
        return withdrawing
                .plan(log, unsent, refused, areSentLater)
                .map(plan -> new Plan(
                        IntStream.range(0, refused.size())
                                .mapToObj(index -> new Group(
                                        plan.events().get(index), plan.groups().get(index)))
                                .toList(),
                        plan.replacements()));
    }

    /**
     * Returns the changes that a server lacks, in their order; none if some are known only as a state.
     *
     * @param maxBytes the size of the largest value that the server takes
     * @param repeated the names of the objects that have repetitions which the server lacks
     * @param stored as for {@link ReplicaLog#upload}
     */
    public List<Change> unsent(VersionVector seen, int maxBytes, Set<String> repeated, Supplier<List<byte[]>> stored) {
        return ReplicaLog.of(replica)
                .atomically(() -> pushesBeyond(seen, stored).stream()
                        .map(push -> changeOf(push, maxBytes, repeated))
                        .toList());
    }

    private List<Message.AnyPush> pushesBeyond(VersionVector seen, Supplier<List<byte[]>> stored) {
        ReplicaState state = replica.state();
        return seen.covers(state.version())
                ? List.of()
                : replica.uploads().knownPushes(state.received().complete(seen), stored);
    }

    private Change changeOf(Message.AnyPush push, int maxBytes, Set<String> repeated) {
        Set<String> objects = new HashSet<>();
        Set<ReplicaId> buildsOn = new HashSet<>();
        long bytes = 0;
        for (Message.Part part : push.parts()) {
            objects.add(part.row().name());
            bytes += part.row().content().length;
            if (repeated.contains(part.row().name())) {
                buildsOn.addAll(withdrawing
                        .originsIn(part.row())
                        .orElseGet(() -> new HashSet<>(replica.version().origins())));
            }
        }
        objects.remove(Withdrawing.EMPTY_NAME);
        CausalContext events = CausalContext.ofInterval(push.origin(), push.first(), push.last());
        return new Change(events, objects, bytes, withdrawing.hasValueAbove(push, maxBytes), buildsOn);
    }

    /** Returns the names of the objects that have changes beyond a version. */
    public Set<String> changedSince(VersionVector seen) {
        return ReplicaLog.of(replica).atomically(() -> {
            Set<String> names = new HashSet<>();
            replica.state().objects().changedSince(seen).forEach(entry -> names.add(entry.name()));
            return names;
        });
    }

    /**
     * Returns the push that the identity of a {@link Repetition} has in the log now; empty if it is known only as a part of a state.
     *
     * @param stored as for {@link ReplicaLog#upload}
     */
    public Optional<byte[]> pushOf(ReplicaId identity, Supplier<List<byte[]>> stored) {
        return ReplicaLog.of(replica).atomically(() -> {
            Map<ReplicaId, Long> others = new HashMap<>();
            replica.version().forEach(others::put);
            others.remove(identity);
            List<Message.AnyPush> pushes = pushesBeyond(VersionVector.copyOf(others), stored);
            return pushes.size() == 1
                    ? Optional.of(replica.state().codec().plain().encode(MessageFormat.INSTANCE, pushes.get(0)))
                    : Optional.empty();
        });
    }

    /** Whether the push of a {@link Repetition} has a value above some size. Takes no lock. */
    public boolean hasValueAbove(byte[] push, int maxBytes) {
        return pushesIn(push).anyMatch(each -> withdrawing.hasValueAbove(each, maxBytes));
    }

    /** Whether the push of a {@link Repetition} was withdrawn in its turn. Takes no lock. */
    public boolean isReplacement(byte[] push) {
        return pushesIn(push).allMatch(withdrawing::isReplacement);
    }

    private Stream<Message.AnyPush> pushesIn(byte[] message) {
        return PushJoin.pushesIn(replica.state().codec().decode(MessageFormat.INSTANCE, message)).stream();
    }

    /**
     * Makes the changes of a plan again, one repetition for each object or for those that transactions connect. Changes nothing.
     *
     * @param givenUp events of the plan that are not repeated
     * @param log all messages of the replica, with earlier replacements in their places
     * @param empty a new replica with the same settings, into which the log is read
     * @param identities supplies unused identities
     * @return empty if a type cannot repeat its changes
     */
    public Optional<List<Repetition>> repeat(
            Plan plan, CausalContext givenUp, List<byte[]> log, Replica empty, Supplier<ReplicaId> identities) {
        return ReplicaLog.of(replica).atomically(() -> {
            replay(log, plan.replacements(), empty);
            if (!replica.version().covers(empty.version())) {
                throw new IllegalStateException("'" + replica.name() + "' has not read all of its log yet");
            }
            List<byte[]> pushes = plan.groups().stream()
                    .flatMap(group -> group.pushes().stream())
                    .toList();
            try {
                return Optional.of(new Repeating(replica.state(), empty.state(), givenUp)
                        .repeat(pushes, identities).stream()
                                .map(each -> new Repetition(each.withdrawn(), each.from(), each.to(), each.push()))
                                .toList());
            } catch (Restoring.Impossible | LimitExceededException cannotBeRepeated) {
                return Optional.empty();
            }
        });
    }

    /** Divides a log at the version of a server. Returns nothing if it has some unsent events only as a part of a state. Takes no lock. */
    public Optional<Parts> divide(List<byte[]> log, VersionVector confirmed) {
        List<byte[]> others = new ArrayList<>();
        return withdrawing.separate(log, confirmed, others).map(unsent -> new Parts(others, unsent));
    }

    /** Returns a function that puts into messages, in the place of each push, the last of some replacements that has its numbers. */
    public UnaryOperator<List<byte[]>> replacing(List<byte[]> replacements) {
        return replacements.isEmpty() ? UnaryOperator.identity() : withdrawing.replacing(replacements);
    }

    /** Returns pushes in a form that a replica applies although it lacks the other events between them. */
    public List<byte[]> alone(List<byte[]> pushes) {
        return withdrawing.alone(pushes);
    }

    /**
     * Gives the objects of withdrawn pushes the content that they have without these. Listeners hear the difference, and undo histories end. If
     * it throws, nothing is changed.
     *
     * @param log all messages of the replica, as they were written
     * @param replacements all replacements so far
     * @param empty a new replica with the same settings, into which the log is read
     */
    public void apply(List<byte[]> log, List<byte[]> replacements, Replica empty) {
        ReplicaLog.of(replica).atomically(() -> {
            Set<String> names = replay(log, replacements, empty);
            replica.objects.rewind(replica.state(), names, empty.state().objects());
            return true;
        });
    }

    /* returns the names of the objects that the replacements concern */
    private Set<String> replay(List<byte[]> log, List<byte[]> replacements, Replica empty) {
        Set<String> names = withdrawing.objectsOf(log, replacements);
        names.forEach(name -> replica.state().objects().named(name).stream()
                .filter(ObjectEntry::isReadable)
                .forEach(entry -> empty.objects.know(entry.type())));
        replacing(replacements).apply(log).forEach(ReplicaLog.of(empty)::replayOne);
        if (!empty.version().covers(replica.version())) {
            throw new IllegalStateException("the log of '" + replica.name() + "' lacks some of its changes");
        }
        return names;
    }
}
