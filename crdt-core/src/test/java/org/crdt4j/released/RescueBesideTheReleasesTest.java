// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A concurrent change keeps an object, whichever of the replicas are of the last release. */
@Tag("slow")
@Tag("thresholds")
final class RescueBesideTheReleasesTest {

    private static final long START = 1_800_000_000_000L;
    private static final long LATER = START + Duration.ofDays(2).toMillis();

    private static AnyShop open(boolean isOld, int number, long millis, List<byte[]> stored) {
        return open(
                isOld ? ReleasedVersion.last().start(AnyShop.class, ShopProgram.class) : new ShopProgram(),
                number,
                millis,
                stored);
    }

    private static AnyShop openOn030(int number) {
        return open(ReleasedVersion.V0_3_0.start(AnyShop.class, ShopProgram.class), number, START, List.of());
    }

    private static AnyShop open(AnyShop shop, int number, long millis, List<byte[]> stored) {
        shop.open(number, millis, stored);
        return shop;
    }

    private static void send(AnyShop from, AnyShop to) {
        from.everything().forEach(to::receive);
    }

    private static void assertEndsWithEverythingOnce(AnyShop... shops) {
        for (int round = 0; round < 3; round++) {
            List.of(shops)
                    .forEach(from ->
                            List.of(shops).stream().filter(to -> to != from).forEach(to -> send(from, to)));
        }
        List.of(shops).forEach(shop -> assertEquals("[eggs, milk, tea] 103", shop.cart()));
    }

    private static void race(AnyShop ann, AnyShop bob, AnyShop cyd) {
        ann.buy("milk", 100);
        send(ann, bob);
        send(ann, cyd);
        bob.buy("eggs", 1);
        cyd.buy("tea", 2);
        ann.expireAt(LATER);
    }

    @ParameterizedTest
    @CsvSource({
        "true,false,false",
        "false,true,false",
        "false,false,true",
        "true,true,false",
        "true,false,true",
        "false,true,true"
    })
    void twoWriters_keepTheContentOnce(boolean isAnnOld, boolean isBobOld, boolean isCydOld) {
        for (boolean actAtOnce : List.of(true, false)) {
            AnyShop ann = open(isAnnOld, 1, START, List.of());
            AnyShop bob = open(isBobOld, 2, START, List.of());
            AnyShop cyd = open(isCydOld, 3, START, List.of());
            race(ann, bob, cyd);
            send(ann, bob);
            send(actAtOnce ? ann : bob, cyd);
            assertEndsWithEverythingOnce(ann, bob, cyd);
        }
    }

    /** Once a replica has dropped an object of a peer, its notes refer to a version. */
    @Test
    void noteThatRefersToAVersion_isUnderstoodByAnOldWriter() {
        AnyShop ann = open(false, 1, START, storageThatHasDroppedAnObject());
        AnyShop bob = ReleasedVersion.last().start(AnyShop.class, ShopProgram.class);
        bob.open(2, START, List.of());
        AnyShop cyd = open(false, 3, START, List.of());
        race(ann, bob, cyd);
        send(ann, bob);
        assertEquals("[eggs, milk] 101", bob.cart());
        assertEndsWithEverythingOnce(ann, bob, cyd);
    }

    private static List<byte[]> storageThatHasDroppedAnObject() {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica shop = AnyRelease.withId(Replica.builder("shop 1"), ReplicaId.of(1))
                        .storage(storage)
                        .retention(Duration.ZERO)
                        .time(() -> Instant.ofEpochMilli(START))
                        .open();
                Replica guest = AnyRelease.withId(Replica.builder("guest"), ReplicaId.of(4))
                        .time(() -> Instant.ofEpochMilli(START))
                        .open()) {
            guest.set("cart/guest").add("rum");
            guest.set("cart/guest").delete();
            guest.deltasSince(shop.version()).forEach(shop::receive);
            shop.digest();
            assertEquals(1, shop.stats().collected());
            shop.checkpoint();
        }
        return List.of(storage.loadSnapshot().orElseThrow());
    }

    @Test
    @Tag("older")
    void storagesFromTheMiddleOfAnExpiry_open() {
        AnyShop ann = openOn030(1);
        AnyShop bob = openOn030(2);
        AnyShop cyd = openOn030(3);
        race(ann, bob, cyd);
        send(ann, bob);
        assertEndsWithEverythingOnce(
                open(false, 1, LATER, ann.stored()),
                open(false, 2, LATER, bob.stored()),
                open(false, 3, LATER, cyd.stored()));
    }
}
