// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Expiry and reclaims are ordinary changes to the last release, which applies them and passes them on. */
@Tag("slow")
@Tag("thresholds")
final class ExpiryBesideTheReleasesTest {

    private long nanos;

    private Replica today(long id, AnyReplica old) {
        Replica replica = AnyRelease.withId(EveryType.replica("today"), ReplicaId.of(id))
                .ticker(() -> nanos)
                .timeToLive("cart/", Duration.ofDays(1))
                .open();
        old.everything().forEach(replica::receive);
        return replica;
    }

    private static AnyReplica old() {
        AnyReplica old = ReleasedVersion.last().start(AnyReplica.class, ReplicaProgram.class);
        old.open(1);
        old.changeEveryType("eu");
        return old;
    }

    @Test
    void whatHasExpired_isRemovedAtAnOldReplica() {
        AnyReplica old = old();
        old.add("cart/ann", "tea");
        String empty = old.set("cart/nobody");
        assertNotEquals("{}", old.valuesOfEveryType().get("expiring"));
        Replica today = today(2, old);
        today.expire();
        nanos += Duration.ofDays(301).toNanos();
        today.expire();
        today.deltasSince(VersionVector.empty()).forEach(old::receive);
        assertEquals(empty, old.set("cart/ann"));
        assertEquals("{}", old.valuesOfEveryType().get("expiring"));
    }

    @Test
    void concurrentReclaims_passThroughAnOldReplica() {
        AnyReplica old = old();
        Replica eu = today(2, old);
        Replica us = today(3, old);
        ReplicaId gone = eu.boundedCounter("bounded").richest().orElseThrow();
        assertEquals(Map.of("bounded", BigInteger.valueOf(6)), eu.reclaimRights(gone));
        us.reclaimRights(gone);
        eu.boundedCounter("bounded").decrement(2);
        eu.deltasSince(VersionVector.empty()).forEach(old::receive);
        us.deltasSince(VersionVector.empty()).forEach(old::receive);
        assertEquals("4", old.valuesOfEveryType().get("bounded"));
        assertEquals(
                Map.of(eu.id(), BigInteger.valueOf(4), us.id(), BigInteger.ZERO, gone, BigInteger.ZERO),
                today(4, old).boundedCounter("bounded").rights());
    }
}
