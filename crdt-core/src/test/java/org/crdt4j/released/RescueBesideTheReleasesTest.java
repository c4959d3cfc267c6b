// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A concurrent change keeps an object, whichever of the replicas are of version 0.3.0. */
@Tag("slow")
final class RescueBesideTheReleasesTest {

    private static final long START = 1_800_000_000_000L;
    private static final long LATER = START + Duration.ofDays(2).toMillis();

    private static AnyShop open(boolean isOld, int number, long millis, List<byte[]> stored) {
        AnyShop shop = isOld ? ReleasedVersion.V0_3_0.start(AnyShop.class, ShopProgram.class) : new ShopProgram();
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

    /** Two writers of version 0.3.0 that act at once are left out: they double the text, and no other replica can know that. */
    @ParameterizedTest
    @CsvSource({"true,false,false", "false,true,false", "false,false,true", "true,true,false", "true,false,true"})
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

    @Test
    void storagesFromTheMiddleOfAnExpiry_open() {
        AnyShop ann = open(true, 1, START, List.of());
        AnyShop bob = open(true, 2, START, List.of());
        AnyShop cyd = open(true, 3, START, List.of());
        race(ann, bob, cyd);
        send(ann, bob);
        assertEndsWithEverythingOnce(
                open(false, 1, LATER, ann.stored()),
                open(false, 2, LATER, bob.stored()),
                open(false, 3, LATER, cyd.stored()));
    }
}
