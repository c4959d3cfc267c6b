// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.document.RecordedOrder;
import org.crdt4j.forms.PlainTypes.ByOperations;
import org.crdt4j.forms.PlainTypes.ByStates;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.op.EventWindow;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpReplica;
import org.crdt4j.op.PureOperationLog;
import org.crdt4j.tree.MovableTree;

/** An instance to serialize, and the check of what comes back. A seed gives the same samples in every process. */
record Sample(String name, Object instance, Consumer<Object> check) {

    static List<Sample> all(long seed) {
        List<Sample> samples = new ArrayList<>();
        PlainTypes.stateBased(RecordedOrder::write).forEach(subject -> addStates(subject, seed, samples));
        PlainTypes.operationBased().forEach(subject -> addOperations(subject, seed, samples));
        Dot dot = new Dot(new ReplicaId(-1, 2), 3);
        List.of(
                        dot,
                        dot.replica(),
                        CausalContext.of(dot),
                        PlainTypes.clock().next(),
                        new EventWindow.State(1_000, Map.of(new Product(1), 5L)))
                .forEach(value -> samples.add(equal("value", value)));
        samples.add(waitingReplica());
        addOutline(samples);
        return samples;
    }

    /* The tree has positions in its log and before it. */
    private static void addOutline(List<Sample> samples) {
        var author = new OpReplica<>(MovableTree.<Product, String>type().create(), ReplicaId.of(1), PlainTypes.clock());
        author.update(tree -> tree.addTop(new Product(1)));
        samples.add(equal(
                "outline",
                author.update(tree -> tree.addAfter(new Product(2), new Product(1), "b"))
                        .operation()));
        author.object().compact(author.delivered());
        samples.add(equal("outline", author.update(tree -> tree.moveToTop(new Product(2), 0))));
        samples.add(new Sample("outline", author.object(), read -> {
            assertEquals(author.object(), read);
            assertEquals(List.of(new Product(2), new Product(1)), ((MovableTree<?, ?>) read).tops());
        }));
    }

    private static Sample waitingReplica() {
        var author = new OpReplica<>(OpPnCounter.type().create(), ReplicaId.of(1), PlainTypes.clock());
        var waiting = new OpReplica<>(OpPnCounter.type());
        byte[] first = waiting.encode(author.update(OpPnCounter::increment));
        waiting.receive(author.update(OpPnCounter::increment));
        return new Sample("replica with a codec", waiting, read -> {
            OpReplica<?, ?> copy = (OpReplica<?, ?>) read;
            copy.receiveEncoded(first);
            assertEquals(2L, copy.object().value());
        });
    }

    private static Sample equal(String name, Object instance) {
        return new Sample(name, instance, read -> {
            assertEquals(instance, read);
            assertEquals(read, instance);
        });
    }

    @SuppressWarnings("unchecked")
    private static <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void addStates(
            ByStates<T, D, C> subject, long seed, List<Sample> samples) {
        CrdtType<T, D, C> type = subject.type();
        Random random = new Random(seed);
        T object = type.create(PlainTypes.context(1));
        T peer = type.create(PlainTypes.context(2));
        samples.add(equal(type.name(), object.fork()));
        List<D> deltas = subject.change(object, random);
        deltas.add(deltas.stream().reduce(type.bottom(), (left, right) -> left.join(right)));
        subject.change(peer, random);
        deltas.addAll(List.of(object.merge(peer).deltaSince(peer.version()), object.state(), type.bottom()));
        deltas.forEach(delta -> samples.add(equal(type.name(), delta)));
        samples.add(equal(type.name(), object.version()));

        Function<List<D>, T> continued = received -> {
            T next = type.create(PlainTypes.context(3));
            received.forEach(next::join);
            subject.change(next, new Random(seed));
            next.checkInvariants();
            return next;
        };
        samples.add(new Sample(
                type.name(), deltas, read -> assertEquals(continued.apply(deltas), continued.apply((List<D>) read))));
        samples.add(new Sample(type.name(), object, read -> {
            T copy = (T) read;
            assertEquals(object, copy);
            assertEquals(object.value(), storedValue(copy));
            subject.change(copy, new Random(seed));
            copy.checkInvariants();
            assertEquals(3 * peer.replicaIdCount(), copy.replicaIdCount(), "the copy has an identity of its own");
            assertEquals(copy.value(), object.fork().merge(copy).value());
        }));
    }

    /* The samples were written in 1970, so a loaded expiring map has its entries but shows none. */
    static Object storedValue(Crdt<?, ?> loaded) {
        return loaded instanceof ExpiringMap<?, ?> map ? map.reportedValue() : loaded.value();
    }

    @SuppressWarnings("unchecked")
    private static <T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> void addOperations(
            ByOperations<T, O, S> subject, long seed, List<Sample> samples) {
        String name = subject.type().name();
        T object = subject.type().create();
        OpReplica<T, O> replica = new OpReplica<>(object, ReplicaId.of(1), PlainTypes.clock());
        int next = 1 + new Random(seed).nextInt(9);
        for (int count : List.of(1, subject.changes().size(), 1, 1)) {
            int number = next++;
            for (BiFunction<T, Integer, O> change : subject.changes().subList(0, count)) {
                Tagged<O> tagged = replica.update(it -> change.apply(it, number));
                samples.add(equal(name, tagged));
                if (!(object instanceof PureOperationLog<?, ?>)) { // its operations are the application's own values
                    samples.add(equal(name, tagged.operation()));
                }
            }
        }
        samples.add(equal(name, object.state()));
        samples.add(equal(name, replica.save()));
        samples.add(new Sample("replica of " + name, replica, read -> {
            OpReplica<T, O> copy = (OpReplica<T, O>) read;
            assertEquals(object.state(), copy.object().state());
            Tagged<O> made = copy.update(it -> subject.changes().get(0).apply(it, 99));
            assertEquals(replica.delivered(), made.dependencies(), "the copy has an identity of its own");
        }));
        samples.add(new Sample(name, object, read -> {
            T copy = (T) read;
            copy.checkInvariants();
            assertNotSame(object, copy);
            assertEquals(object.state(), copy.state());
            assertEquals(object.value(), copy.value());
        }));
    }
}
