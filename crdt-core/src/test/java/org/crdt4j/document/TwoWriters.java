// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;

/** One document at two replicas, which see each other's changes only when they are told to. */
abstract class TwoWriters {

    final Replica dublin = Replica.builder("dublin").id(ReplicaId.of(1)).open();
    final Replica madrid = Replica.builder("madrid").id(ReplicaId.of(2)).open();
    final ReplicatedDocument ann = dublin.document("shared");
    final ReplicatedDocument bob = madrid.document("shared");

    final void exchange() {
        dublin.deltasSince(madrid.version()).forEach(madrid::receive);
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);
    }

    final void bothHave(Record record) {
        ann.write(record);
        exchange();
    }

    final void assertAgreeOn(Record expected) {
        exchange();
        assertEquals(expected, ann.read(expected.getClass()));
        assertEquals(expected, bob.read(expected.getClass()));
    }
}
