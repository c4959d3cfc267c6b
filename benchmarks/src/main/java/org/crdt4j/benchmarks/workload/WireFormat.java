// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import java.util.function.Function;
import org.crdt4j.benchmarks.automerge.AutomergeSetWire;
import org.crdt4j.benchmarks.floor.KryoSetWire;
import org.crdt4j.benchmarks.ours.Crdt4j;
import org.crdt4j.benchmarks.ours.OurSetWire;
import org.crdt4j.benchmarks.pekko.PekkoDistributedData;
import org.crdt4j.benchmarks.pekko.PekkoSetWire;
import org.crdt4j.benchmarks.subject.WireSubject;
import org.crdt4j.codec.Codec;

/** The contenders of W7. */
public enum WireFormat {
    /** This library's codec. */
    OURS(elements -> new OurSetWire(new Crdt4j().filledSet(elements).state(), Codec.standard())),
    /** The same, compressed. */
    COMPRESSED(elements -> new OurSetWire(
            new Crdt4j().filledSet(elements).state(), Codec.standard().compressed())),
    /** A plain set through Kryo. */
    FLOOR(KryoSetWire::new),
    /** Pekko Distributed Data, its own serializer, which compresses. */
    PEKKO(elements ->
            new PekkoSetWire(new PekkoDistributedData().filledSet(elements).state())),
    /** Automerge, where its native library loads. */
    AUTOMERGE(AutomergeSetWire::new);

    private final Function<String[], WireSubject> wire;

    WireFormat(Function<String[], WireSubject> wire) {
        this.wire = wire;
    }

    /** Creates a set of these elements, element i added by replica i mod 3, with its serializer. */
    public WireSubject wire(String[] elements) {
        return wire.apply(elements);
    }
}
