// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A {@link Shop} refuses no sale, sells nothing twice, and stays as small as it was after its first days.
 *
 * <p>Three live nodes without disks have sixteen selling threads each, a deployment on each simulated day and a kill in each week.
 */
@Tag("slow")
@Timeout(value = 3600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("scale-10")
final class ShopClusterTest {
    private static final int WEEK = 7;

    /** The numbers of events get more digits, which takes less room than one more identity. */
    private static final int FURTHER_DIGITS = 9;

    /** One more identity in four whole receipts. A write varies by less, with its numbers and with whether its pod has adopted an identity. */
    private static final int IDENTITY_IN_RECEIPTS = 4 * 20;

    @Test
    @Tag("long")
    void sixDays() throws Exception {
        run(3, 6);
    }

    @Test
    @Tag("long")
    void year() throws Exception {
        run(WEEK, 365);
    }

    private static void run(int firstDays, int days) throws Exception {
        long seed = Long.getLong("crdt4j.seed", 1);
        System.out.println("The shop runs with the seed " + seed);
        try (Shop shop = new Shop(seed)) {
            Shop.Sizes early = runDays(shop, firstDays);
            Shop.Sizes late = runDays(shop, days - firstDays);
            String sizes = early + " after " + firstDays + " days, and " + late + " after " + days + " days";
            System.out.println(sizes);
            assertTrue(late.token() <= early.token() + FURTHER_DIGITS, sizes);
            assertTrue(late.digest() <= early.digest() + FURTHER_DIGITS, sizes);
            assertTrue(late.confirmedWrite() < early.confirmedWrite() + IDENTITY_IN_RECEIPTS, sizes);
        }
    }

    private static Shop.Sizes runDays(Shop shop, int days) throws Exception {
        for (int day = 0; day < days; day++) {
            shop.runDay(day % WEEK == 1);
        }
        return shop.sizes();
    }
}
