// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.pekko;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.ddata.protobuf.ReplicatedDataSerializer;
import org.crdt4j.benchmarks.subject.WireSubject;

/** An {@link ORSet}, encoded with Pekko's own protobuf serializer, which always compresses sets with gzip. */
public final class PekkoSetWire implements WireSubject {

    private final ActorSystem system = ActorSystem.create(
            PekkoNodes.SYSTEM,
            ConfigFactory.parseString("pekko.loglevel=OFF, pekko.stdout-loglevel=OFF, pekko.actor.provider=local")
                    .withFallback(ConfigFactory.load()));
    private final ReplicatedDataSerializer serializer = new ReplicatedDataSerializer((ExtendedActorSystem) system);
    private final SelfUniqueAddress node = PekkoNodes.node(0);
    private final Object set;
    private final String manifest;

    /** Creates an encoder of a state of a Pekko set. */
    public PekkoSetWire(Object state) {
        this.set = state;
        this.manifest = serializer.manifest(set);
    }

    /** Returns an encoder of a set that one node has filled. */
    public static PekkoSetWire of(List<String> elements) {
        PekkoSet filled = new PekkoSet(0);
        elements.forEach(filled::add);
        return new PekkoSetWire(filled.state());
    }

    /** Decodes a set, adds an element at that node, and encodes the set. */
    @SuppressWarnings("unchecked") // decode() reads sets of strings only
    public byte[] withElement(byte[] bytes, String element) {
        return serializer.toBinary(((ORSet<String>) decode(bytes)).add(node, element));
    }

    @Override
    public byte[] encode() {
        return serializer.toBinary(set);
    }

    @Override
    public Object decode(byte[] bytes) {
        return serializer.fromBinary(bytes, manifest);
    }

    @Override
    public int size(Object decoded) {
        return ((ORSet<?>) decoded).size();
    }

    @Override
    @SuppressWarnings("unchecked") // decode() reads sets of strings only
    public boolean contains(Object decoded, String element) {
        return ((ORSet<String>) decoded).contains(element);
    }

    /** Stops the actor system that the serializer needs. */
    @Override
    public void close() {
        system.terminate();
    }
}
