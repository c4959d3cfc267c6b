// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upload;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.log.LogStore;
import org.crdt4j.op.OperationLog;
import org.crdt4j.op.OperationObject;
import org.crdt4j.op.SequenceOperations;
import org.crdt4j.platform.Exact;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.past.Restoring;

/** Makes the delta with which a new identity repeats the withdrawn changes of one object. Used once. */
final class RepeatedDelta<T extends Crdt<D, C>, D extends Delta<D>, C> {

    private final CrdtType<T, D, C> type;
    private final ReplicaContext author;
    private final D earlier;
    private final T copy;
    private final T wanted;

    /**
     * Takes the state of the object without the changes.
     *
     * @param author gives the new events their numbers
     * @param other a context for a second copy of the object, which makes no events
     */
    RepeatedDelta(CrdtType<T, D, C> type, D earlier, ReplicaContext author, ReplicaContext other) {
        this.type = type;
        this.earlier = earlier;
        this.author = author;
        copy = type.create(author);
        copy.join(earlier);
        wanted = type.create(other);
    }

    /**
     * Returns the delta for an object with dots. It has only what the present state still has of the withdrawn events.
     *
     * @param givenUp events whose content is left out
     * @throws Restoring.Impossible if the type cannot be given a value by new changes
     */
    D ofState(D present, CausalContext withdrawn, CausalContext givenUp) {
        DotStore<?> before = ((Causal<?>) earlier).store();
        /* An array is equal only to itself. So both copies must share the values that they have in common, or these would be written again. */
        DotStore<?> shared = before.within(CausalContext.of(before).minus(withdrawn));
        wanted.join(causal(shared, CausalContext.of(shared)));
        wanted.join(present);
        wanted.join(causal(before.bottom(), givenUp));
        if (((Causal<?>) wanted.state()).store() instanceof LogStore<?> log) {
            return ofLog(log, CausalContext.of(before), withdrawn);
        }
        Causal<?> delta = PresenceDots.leftAlone((Causal<?>) restoring(), before);
        return causal(delta.store(), delta.context());
    }

    /* The entries keep their times and their parents. */
    private D ofLog(LogStore<?> log, CausalContext before, CausalContext withdrawn) {
        LogStore<?> added = log.within(withdrawn);
        Map<Dot, Dot> names = new HashMap<>();
        added.entries().stream().sorted().forEach(entry -> names.put(entry.dot(), author.nextDot()));
        LogStore<?> renamed = added.renamed(dot -> names.getOrDefault(dot, dot));
        CausalContext removed = before.minus(CausalContext.of(log));
        return causal(renamed, removed.join(CausalContext.of(renamed)));
    }

    /**
     * Returns the delta for an object without dots.
     *
     * @param rows the withdrawn deltas
     * @param isWhole whether none of the withdrawn deltas was given up
     * @throws Restoring.Impossible if the deltas are tied to the identity that has made them
     */
    D ofDeltas(List<Message.Row> rows, CausalContext withdrawn, boolean isWhole, Codec codec) {
        ObjectDelta<T, D, C> joined = ObjectDelta.ofAll(rows, type, codec);
        wanted.join(earlier);
        boolean hasEffect = wanted.join(joined.delta);
        if (joined.delta instanceof OperationLog<?, ?> log) {
            return ofOperations(log, isWhole, codec);
        } else if (!hasEffect) {
            return type.bottom();
        } else if (Restoring.supports(copy)) {
            return restoring();
        } else if (copy instanceof GrowOnlyCounter counter) {
            long amount = Exact.toLong(((GrowOnlyCounter) wanted).bigValue().subtract(counter.bigValue()));
            return copy.inOneDelta(() -> counter.increment(amount));
        } else if (Collections.disjoint(
                withdrawn.origins(),
                EventWatch.originsIn(type.format(), joined.encode(codec).content(), codec))) {
            return joined.delta;
        }
        throw new Restoring.Impossible();
    }

    /* The operations of texts, lists and editors' documents name their elements by the identity of their author. */
    @SuppressWarnings("unchecked") // the log is a delta of this type
    private D ofOperations(OperationLog<?, ?> log, boolean isWhole, Codec codec) {
        OperationObject<?, ?, ?, ?> object = (OperationObject<?, ?, ?, ?>) copy;
        boolean hasEventsOfALog = log.operations().stream()
                .anyMatch(each ->
                        !each.event().replica().equals(each.operation().dot().replica()));
        if (object.object() instanceof SequenceOperations<?, ?> || Restoring.supports(object) || hasEventsOfALog) {
            throw new Restoring.Impossible();
        } else if (log.generation() < object.generation()) {
            return type.bottom(); // another replica has deleted the object
        }
        if (log.generation() > object.generation()) {
            object.begin(log.generation());
        }
        Map<Dot, Dot> names = new HashMap<>();
        log.operations()
                .forEach(each -> names.put(each.operation().dot(), new Dot(author.replica(), names.size() + 1L)));
        /* Operations may name earlier ones. A range of dots cannot be renamed, and their author will use their numbers again. */
        List<ReplicaId> authors = log.contents().origins();
        D withoutDependencies = (D) log.reissued(() -> new Dot(author.replica(), 1), VersionVector.empty());
        D unused = renamed(withoutDependencies, names, authors, codec);
        D delta = renamed((D) log.reissued(author::nextDot, object.delivered()), names, List.of(), codec);
        copy.join(delta);
        if (object.pending() > 0 || (isWhole && !copy.value().equals(wanted.value()))) {
            throw new Restoring.Impossible();
        }
        return delta;
    }

    private D renamed(D delta, Map<Dot, Dot> names, List<ReplicaId> onlyInDots, Codec codec) {
        Consumer<ReplicaId> origins = origin -> {
            if (onlyInDots.contains(origin)) {
                throw new Restoring.Impossible();
            }
        };
        try {
            return codec.decode(
                    new EventWatch<>(
                            type.format(), (origin, event) -> {}, origins, dot -> names.getOrDefault(dot, dot)),
                    codec.plain().encode(type.format(), delta));
        } catch (CorruptDataException outOfOrder) {
            throw new Restoring.Impossible();
        }
    }

    private D restoring() {
        return copy.inOneDelta(() -> Restoring.restore(copy, wanted));
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the store is one of this type
    private D causal(DotStore<?> store, CausalContext context) {
        return store.isEmpty() && context.isEmpty() ? type.bottom() : (D) new Causal(store, context);
    }
}
