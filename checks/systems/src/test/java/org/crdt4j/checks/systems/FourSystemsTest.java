// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.systems;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.crdt4j.house.Scale;
import org.crdt4j.systems.Application;
import org.crdt4j.systems.Forum;
import org.crdt4j.systems.Payments;
import org.crdt4j.systems.Rides;
import org.crdt4j.systems.Warehouse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rides, payments, a feed and a stock as services on a {@link Cluster}, with kills, partitions, wrong clocks, outages of the consumers and repeated events.
 *
 * <p>The reads, listeners and actions of each node are compared with a ledger of the events that this node must have. The gate runs
 * ten days of the rides and of the stock, and the stage {@code benchmarks} ten days of each system and a year of all four.
 */
final class FourSystemsTest {

    /* A killed node continues under a new incarnation, which stays in the versions of all objects, whatever their type. */
    private static final int BYTES_OF_A_KILL = 130;
    private static final int KILLS_AFTER_THE_MONTH = 68;

    @TempDir
    private Path directories;

    @Test
    @Tag("slow")
    void rides_showTheLatestPositionOfEachActiveDriver() throws InterruptedException {
        runBriefly(new Rides());
    }

    @Test
    @Tag("long")
    void payments_areShippedOrRefunded() throws InterruptedException {
        runBriefly(new Payments());
    }

    @Test
    @Tag("long")
    void feed_showsEachPostOnceAndInOrder() throws InterruptedException {
        runBriefly(new Forum());
    }

    @Test
    @Tag("slow")
    void stock_shipsExactlyTheServedOrders_andNamesTheOversoldOnes() throws InterruptedException {
        runBriefly(new Warehouse());
    }

    private void runBriefly(Application application) throws InterruptedException {
        try (Cluster cluster = new Cluster(directories, application)) {
            cluster.run(10, Scale.isFull() ? 1 : 7);
            cluster.finish();
            cluster.deleteAndGoOn();
        }
    }

    @Test
    @Tag("long")
    void afterAYear_allAreRight_andTakeTheHeapAndDiskOfAMonth() throws InterruptedException {
        System.setProperty("jol.magicFieldOffset", "true");
        System.setProperty("jol.skipDynamicAttach", "true");
        System.setProperty("jol.skipHotspotSAAttach", "true");
        try (Cluster cluster = new Cluster(directories, new Rides(), new Payments(), new Forum(), new Warehouse())) {
            cluster.run(30, 7);
            Node.Size month = cluster.measure();
            System.out.println("after a month: " + month);
            cluster.run(340, 127);
            Node.Size year = cluster.measure();
            System.out.println("after a year: " + year);
            cluster.finish();
            assertTrue(year.heap() <= 1.2 * month.heap(), month + ", " + year);
            assertTrue(
                    year.snapshot() <= 1.2 * month.snapshot() + KILLS_AFTER_THE_MONTH * BYTES_OF_A_KILL,
                    month + ", " + year);
            assertTrue(year.disk() <= 1.2 * month.disk(), month + ", " + year);
        }
    }
}
