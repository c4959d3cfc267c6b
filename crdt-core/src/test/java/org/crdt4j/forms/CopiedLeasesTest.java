// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.map.ExpiredKeys;
import org.crdt4j.map.ExpiringMap;
import org.junit.jupiter.api.Test;

/** A copy of a plain expiring map does not renew its entries. */
class CopiedLeasesTest {

    private static final Codec CODEC = Codec.standard();

    private Duration passed = Duration.ZERO;

    private ExpiringMap<String, String> mapAt(long replicaId, Instant start) {
        return new ExpiringMap<>(ReplicaContext.of(
                ReplicaId.of(replicaId),
                new HybridClock(() -> start.plus(passed)),
                () -> replicaId * 1_000_000_000_000L + passed.toNanos()));
    }

    @Test
    void storedEntries_ageByTheWallClock() {
        var map = mapAt(1, Instant.now().minus(Duration.ofDays(2)));
        map.put("ended", "a", Duration.ofDays(1));
        map.put("running", "b", Duration.ofDays(3));
        byte[] saved = CODEC.save(map);
        var column = CODEC.column(map.crdtType(), "eu");
        var merged = new ExpiringMap<String, String>();
        CODEC.mergeInto(merged, saved);
        for (Object each : List.of(
                CODEC.load(map.crdtType(), saved),
                CODEC.load(map.crdtType(), saved).fork(),
                merged,
                column.read(saved),
                Host.named("java").copy().apply(map),
                Host.named("kryo").copy().apply(map))) {
            var copy = (ExpiringMap<?, ?>) each;
            assertEquals(Set.of("ended"), ExpiredKeys.of(copy));
            assertEquals(Map.of("running", "b"), copy.value());
            copy.checkInvariants();
        }
        assertEquals(Map.of("running", "b"), column.read(saved).value());
        assertEquals(
                1,
                CODEC.load(map.crdtType(), column.update(saved, ExpiringMap::removeExpired))
                        .size());
    }

    @Test
    void forkAndMerge_continueTheLeases() {
        var map = mapAt(1, Instant.EPOCH);
        map.put("ended", "a", Duration.ofSeconds(1));
        map.put("running", "b", Duration.ofSeconds(10));
        passed = Duration.ofSeconds(6);
        map.expire();
        var copies = List.of(map.fork(), mapAt(2, Instant.ofEpochSecond(9_000)).merge(map), map.merge(map));
        copies.forEach(copy -> assertEquals(Map.of("running", "b"), copy.value()));
        passed = Duration.ofMillis(9_999);
        copies.forEach(copy -> assertEquals(Set.of(), ExpiredKeys.of(copy)));
        passed = Duration.ofSeconds(10);
        copies.forEach(copy -> assertEquals(Set.of("running"), ExpiredKeys.of(copy)));
        copies.forEach(ExpiringMap::checkInvariants);
    }

    @Test
    void mapInUse_toleratesASendersClock_butNoOldBytes() {
        var sender = mapAt(1, Instant.EPOCH);
        var receiver = mapAt(2, Instant.ofEpochSecond(30));
        receiver.put("own", "a", Duration.ofDays(1));
        sender.put("old", "b", Duration.ofSeconds(5));
        passed = Duration.ofMinutes(5);
        sender.join(mapAt(3, Instant.EPOCH).put("new", "c", Duration.ofSeconds(5))); // a put would remove the old entry
        CODEC.mergeInto(receiver, CODEC.save(sender));
        assertEquals(Set.of("old"), ExpiredKeys.of(receiver));
        assertFalse(CODEC.mergeInto(receiver, CODEC.save(sender)));
        assertEquals(Set.of("own", "new"), receiver.value().keySet());
    }
}
