// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upload;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotStore;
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
 * from their values without these changes to their values with them. Its event is concurrent with all that follows the withdrawal.
 *
 * <p>Used under the lock of the replica. It changes no object.
 */
public final class Repeating {

    /** The changes of one object, or of several that transactions have changed together. */
    @SuppressWarnings("ArrayRecordComponent") // the arrays are neither copied nor compared
    public record Result(CausalContext withdrawn, VersionVector from, VersionVector to, byte[] opening, byte[] push) {}

    private static final class Group {
        final Set<Effect.Key> objects = new LinkedHashSet<>();
        final MutableCausalContext events = new MutableCausalContext();
    }

    private final ReplicaState with;
    private final ReplicaState without;
    private final Codec codec;

    /** Takes a replica with the changes, and one that has the same events without their content. */
    public Repeating(ReplicaState with, ReplicaState without) {
        this.with = with;
        this.without = without;
        codec = with.codec();
    }

    /**
     * Repeats the changes of some pushes. Those that have no effect any more get no result.
     *
     * @param identities supplies an unused identity for each result
     * @throws Restoring.Impossible if a type cannot be given a value by new changes
     */
    public List<Result> repeat(List<byte[]> pushes, Supplier<ReplicaId> identities) {
        List<Result> results = new ArrayList<>();
        for (Group group : groupsOf(pushes)) {
            ReplicaId identity = identities.get();
            CausalContext withdrawn = group.events.snapshot();
            VersionVector from = VersionVector.empty().with(identity, 1);
            List<Message.Part> parts = new ArrayList<>();
            long last = 1;
            for (Effect.Key key : group.objects) {
                ObjectEntry<?, ?, ?> earlier = without.objects().get(key.name(), key.type());
                from = earlier == null ? from : from.join(earlier.clock().vector());
                last = addPart(with.objects().get(key.name(), key.type()), withdrawn, new Dot(identity, last), parts);
            }
            if (!parts.isEmpty()) {
                Message.Push opening = new Message.Push(identity, 1, 1, 0, Withdrawing.emptyRow(codec));
                results.add(new Result(
                        withdrawn,
                        from,
                        from.with(identity, last),
                        Uploads.message(List.of(opening), codec),
                        Uploads.message(List.of(PushJoin.push(identity, 2, parts)), codec)));
            }
        }
        return results;
    }

    private Set<Group> groupsOf(List<byte[]> messages) {
        Map<Effect.Key, Group> byObject = new LinkedHashMap<>();
        for (byte[] message : messages) {
            for (Message.AnyPush push : PushJoin.pushesIn(codec.decode(MessageFormat.INSTANCE, message))) {
                List<Effect.Key> keys = push.parts().stream()
                        .map(part -> Effect.Key.of(part.row()))
                        .toList();
                Group group = byObject.computeIfAbsent(keys.get(0), key -> new Group());
                group.events.addInterval(push.origin(), push.first(), push.last());
                group.objects.addAll(keys);
                for (Effect.Key key : keys) {
                    Group other = byObject.put(key, group);
                    if (other != null && other != group) {
                        group.objects.addAll(other.objects);
                        group.events.addAll(other.events.snapshot());
                        other.objects.forEach(each -> byObject.put(each, group));
                    }
                }
            }
        }
        return new LinkedHashSet<>(byObject.values());
    }

    /* adds the change of one object, whose events follow a given one, and returns the last number that is used */
    private <T extends Crdt<D, C>, D extends Delta<D>, C> long addPart(
            @Nullable ObjectEntry<T, D, C> live, CausalContext withdrawn, Dot previous, List<Message.Part> parts) {
        if (live == null || !live.isReadable() || live.operations().isPresent()) {
            throw new Restoring.Impossible();
        }
        CrdtType<T, D, C> type = live.type();
        ObjectEntry<?, ?, ?> entry = without.objects().get(live.name(), type.name());
        D earlier = entry == null ? type.bottom() : entry.as(type).hold(Crdt::state);
        ReplicaId identity = previous.replica();
        T wanted = type.create(contextOf(identity));
        wanted.join(valuesOf(earlier, withdrawn, type));
        wanted.join(live.hold(Crdt::state));
        ReplicaContext context = contextOf(identity);
        context.context().addInterval(identity, 1, previous.counter());
        T copy = type.create(context);
        copy.join(earlier);
        D delta = copy.inOneDelta(() -> Restoring.restore(copy, wanted));
        if (delta.isBottom()) {
            return previous.counter();
        }
        long last = Math.max(context.context().max(identity), previous.counter() + 1);
        parts.add(new Message.Part(
                1, last, Message.Row.ofDelta(live.name(), type, codec.plain().encode(type.format(), delta))));
        return last;
    }

    private ReplicaContext contextOf(ReplicaId identity) {
        return ReplicaContext.of(identity, with.settings().clock(), () -> 0);
    }

    /* An array is equal only to itself. So both copies must share the values that they have in common, or these would be written again. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the store is a part of the state's store
    private static <D extends Delta<D>> D valuesOf(D state, CausalContext leftOut, CrdtType<?, D, ?> type) {
        if (!(state instanceof Causal<?> causal)) {
            return type.bottom();
        }
        DotStore<?> kept =
                causal.store().within(CausalContext.of(causal.store()).minus(leftOut));
        return (D) new Causal(kept, CausalContext.of(kept));
    }
}
