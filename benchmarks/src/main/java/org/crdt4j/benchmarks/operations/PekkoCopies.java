// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.operations;

import com.typesafe.config.ConfigFactory;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.typed.ReplicaId;
import org.apache.pekko.persistence.typed.crdt.Counter;
import org.apache.pekko.persistence.typed.crdt.ORSet;
import org.apache.pekko.persistence.typed.internal.ReplicatedEventMetadata;
import org.apache.pekko.persistence.typed.internal.VersionVector;
import org.apache.pekko.persistence.typed.serialization.ReplicatedEventSourcingSerializer;

/**
 * Two copies of a type of Pekko's replicated event sourcing. A message has the event and the metadata that Pekko stores with it, both from
 * Pekko's serializer. The actor and the journal, which order the events and drop duplicates, are not measured.
 */
final class PekkoCopies<T, O> implements Copies {
    private static final ReplicaId SENDER = ReplicaId.apply("r0");
    private static final ReplicaId RECEIVER = ReplicaId.apply("r1");

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Encoded(String manifest, byte[] bytes) {}

    private record Message(Encoded event, Encoded metadata) {}

    private final ActorSystem system = ActorSystem.create(
            "operations",
            ConfigFactory.parseString(
                            "pekko.loglevel=OFF, pekko.stdout-loglevel=OFF, pekko.actor.provider=local, pekko.library-extensions=[]")
                    .withFallback(ConfigFactory.load()));
    private final ReplicatedEventSourcingSerializer serializer =
            new ReplicatedEventSourcingSerializer((ExtendedActorSystem) system);
    private final BiFunction<T, String, O> prepare;
    private final BiFunction<T, O, T> apply;
    private final Function<T, Object> read;
    private T sender;
    private T receiver;
    private VersionVector version = VersionVector.empty();
    private long sent;
    private long lastReceived;

    private PekkoCopies(
            Function<ReplicaId, T> empty,
            BiFunction<T, String, O> prepare,
            BiFunction<T, O, T> apply,
            Function<T, Object> read) {
        sender = empty.apply(SENDER);
        receiver = empty.apply(RECEIVER);
        this.prepare = prepare;
        this.apply = apply;
        this.read = read;
    }

    static Copies counter() {
        return new PekkoCopies<Counter, Counter.Updated>(
                replica -> Counter.empty(),
                (counter, key) -> new Counter.Updated(1),
                Counter::applyOperation,
                counter -> counter.value().toLong());
    }

    static Copies set() {
        return new PekkoCopies<ORSet<String>, ORSet.DeltaOp>(
                ORSet::create, ORSet::add, ORSet::applyOperation, ORSet::getElements);
    }

    @Override
    public Object update(String key) {
        O operation = prepare.apply(sender, key);
        sender = apply.apply(sender, operation);
        return operation;
    }

    @Override
    public Object send(String key) {
        sent++;
        version = version.updated(SENDER.id(), sent);
        return new Message(encode(update(key)), encode(new ReplicatedEventMetadata(SENDER, sent, version, false)));
    }

    @Override
    @SuppressWarnings("unchecked") // The event is one that send has encoded.
    public void receive(Object message) {
        Message parts = (Message) message;
        lastReceived++;
        if (((ReplicatedEventMetadata) decode(parts.metadata())).originSequenceNr() != lastReceived) {
            throw new IllegalStateException("an event is out of order");
        }
        receiver = apply.apply(receiver, (O) decode(parts.event()));
    }

    private Encoded encode(Object value) {
        return new Encoded(serializer.manifest(value), serializer.toBinary(value));
    }

    private Object decode(Encoded encoded) {
        return serializer.fromBinary(encoded.bytes(), encoded.manifest());
    }

    @Override
    public int length(Object message) {
        Message parts = (Message) message;
        return parts.event().bytes().length + parts.metadata().bytes().length;
    }

    @Override
    public Object received() {
        return read.apply(receiver);
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
