// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.past.Restoring;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.jspecify.annotations.Nullable;

/**
 * Makes withdrawn changes again, so that a client can send them later. Their event numbers are used up. So a new identity changes the objects
 * from their values without these changes to their values with them. Each identity makes one push.
 *
 * <p>Used under the lock of the replica. It changes no object.
 */
public final class Repeating {

    /** The changes of one object, or of several that transactions have changed together. */
    @SuppressWarnings("ArrayRecordComponent") // the array is neither copied nor compared
    public record Result(CausalContext withdrawn, VersionVector from, VersionVector to, byte[] push) {}

    private static final class Group {
        final Set<Effect.Key> objects = new LinkedHashSet<>();
        final MutableCausalContext events = new MutableCausalContext();
    }

    private final ReplicaState with;
    private final ReplicaState without;
    private final CausalContext givenUp;
    private final Codec codec;
    private final Map<Effect.Key, List<Message.Row>> rows = new HashMap<>();
    private final Set<Effect.Key> partlyGivenUp = new HashSet<>();

    /**
     * Takes a replica with the changes, and one that has the same events without their content.
     *
     * @param givenUp withdrawn events that are not repeated
     */
    public Repeating(ReplicaState with, ReplicaState without, CausalContext givenUp) {
        this.with = with;
        this.without = without;
        this.givenUp = givenUp;
        codec = with.codec();
    }

    /**
     * Repeats the changes of some pushes. Those that have no effect any more get no result.
     *
     * @param identities supplies an unused identity for each result
     * @throws Restoring.Impossible if a type cannot repeat its changes
     */
    public List<Result> repeat(List<byte[]> pushes, Supplier<ReplicaId> identities) {
        List<Result> results = new ArrayList<>();
        for (Group group : groupsOf(pushes)) {
            ReplicaId identity = identities.get();
            CausalContext withdrawn = group.events.snapshot();
            VersionVector from = VersionVector.empty();
            List<Message.Part> parts = new ArrayList<>();
            long last = 0;
            for (Effect.Key key : group.objects) {
                ObjectEntry<?, ?, ?> earlier = without.objects().get(key.name(), key.type());
                from = earlier == null ? from : from.join(earlier.clock().vector());
                last = addPart(with.objects().get(key.name(), key.type()), withdrawn, identity, last, parts);
            }
            if (!parts.isEmpty()) {
                byte[] push = Uploads.message(List.of(PushJoin.push(identity, 1, parts)), codec);
                results.add(new Result(withdrawn, from, from.with(identity, last), push));
            }
        }
        return results;
    }

    private Set<Group> groupsOf(List<byte[]> messages) {
        Map<Effect.Key, Group> byObject = new LinkedHashMap<>();
        for (byte[] message : messages) {
            for (Message.AnyPush push : PushJoin.pushesIn(codec.decode(MessageFormat.INSTANCE, message))) {
                if (givenUp.covers(push.origin(), push.last())) {
                    push.parts().forEach(part -> partlyGivenUp.add(Effect.Key.of(part.row())));
                } else {
                    add(push, byObject);
                }
            }
        }
        return new LinkedHashSet<>(byObject.values());
    }

    private void add(Message.AnyPush push, Map<Effect.Key, Group> byObject) {
        Group group = byObject.computeIfAbsent(Effect.Key.of(push.parts().get(0).row()), key -> new Group());
        group.events.addInterval(push.origin(), push.first(), push.last());
        for (Message.Part part : push.parts()) {
            Effect.Key key = Effect.Key.of(part.row());
            rows.computeIfAbsent(key, any -> new ArrayList<>()).add(part.row());
            group.objects.add(key);
            Group other = byObject.put(key, group);
            if (other != null && other != group) {
                group.objects.addAll(other.objects);
                group.events.addAll(other.events.snapshot());
                other.objects.forEach(each -> byObject.put(each, group));
            }
        }
    }

    /* adds the change of one object, whose events follow a given number, and returns the last number that is used */
    private <T extends Crdt<D, C>, D extends Delta<D>, C> long addPart(
            @Nullable ObjectEntry<T, D, C> live,
            CausalContext withdrawn,
            ReplicaId identity,
            long previous,
            List<Message.Part> parts) {
        if (live == null || !live.isReadable()) {
            throw new Restoring.Impossible();
        }
        CrdtType<T, D, C> type = live.type();
        Effect.Key key = new Effect.Key(live.name(), type.name());
        ObjectEntry<?, ?, ?> entry = without.objects().get(key.name(), key.type());
        D earlier = entry == null ? type.bottom() : entry.as(type).hold(Crdt::state);
        ReplicaContext context = contextOf(identity);
        if (previous > 0) {
            context.context().addInterval(identity, 1, previous);
        }
        RepeatedDelta<T, D, C> repeated = new RepeatedDelta<>(type, earlier, context, contextOf(identity));
        D delta = earlier instanceof Causal<?>
                ? repeated.ofState(live.hold(Crdt::state), withdrawn, givenUp)
                : repeated.ofDeltas(
                        Objects.requireNonNull(rows.get(key)), withdrawn, !partlyGivenUp.contains(key), codec);
        if (delta.isBottom()) {
            return previous;
        }
        long last = Math.max(context.context().max(identity), previous + 1);
        parts.add(new Message.Part(
                0, last, Message.Row.ofDelta(live.name(), type, codec.plain().encode(type.format(), delta))));
        return last;
    }

    private ReplicaContext contextOf(ReplicaId identity) {
        return ReplicaContext.of(identity, with.settings().clock(), () -> 0);
    }
}
