// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.listen.ObjectImage;
import org.crdt4j.replica.types.Restoring;

/** One document at two replicas, which see each other's changes only when they are told to. */
abstract class TwoWriters {

    final Replica dublin;
    final Replica madrid;
    final ReplicatedDocument ann;
    final ReplicatedDocument bob;

    TwoWriters() {
        this(Replica::builder);
    }

    /** Gives both replicas one clock that advances with each reading, so that the later of two writes has the later time. */
    TwoWriters(AtomicLong millis) {
        this(name -> Replica.builder(name).time(() -> Instant.ofEpochMilli(millis.incrementAndGet())));
    }

    private TwoWriters(Function<String, ReplicaBuilder> builders) {
        dublin = builders.apply("dublin").parts().id(ReplicaId.of(1)).open();
        madrid = builders.apply("madrid").parts().id(ReplicaId.of(2)).open();
        ann = dublin.document("shared");
        bob = madrid.document("shared");
    }

    final void exchange() {
        dublin.deltasSince(madrid.version()).forEach(madrid::receive);
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);
    }

    final void bothHave(Record record) {
        ann.write(record);
        exchange();
    }

    /** Gives the documents the values that they have at an earlier replica. */
    static void restore(Replica replica, Replica earlier) {
        ObjectImage.differing(replica.parts().images(), earlier.parts().images())
                .forEach((is, was) -> replica.update(
                        tx -> tx.object(is.name(), is.type()).update(live -> Restoring.restore(live, was.live()))));
    }

    final void assertAgreeOn(Record expected) {
        exchange();
        assertEquals(expected, ann.read(expected.getClass()));
        assertEquals(expected, bob.read(expected.getClass()));
    }
}
